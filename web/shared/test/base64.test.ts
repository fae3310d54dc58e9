import { expect, test } from "vitest";
import { fromBase64, toBase64, toBase64url } from "../src/base64.js";

test.each([0, 1, 2, 3, 256, 8191, 8192, 8193, 200_000])(
  "%i bytes are encoded as Node does it, and decoded",
  (length) => {
    const bytes = Buffer.from(Uint8Array.from({ length }, (_, at) => 255 - at));
    const texts = [toBase64(bytes), toBase64url(bytes)];
    expect(texts).toEqual([bytes.toString("base64"), bytes.toString("base64url")]);
    for (const text of texts) expect(bytes.equals(fromBase64(text))).toBe(true);
  },
);

test.each(["A", "AA%A", "A=AA", "ÅÅÅÅ"])("“%s” is refused", (text) => {
  expect(() => fromBase64(text)).toThrow();
});

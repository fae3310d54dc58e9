import { expect, test } from "vitest";
import { decode, encode, MAX_CODE_LENGTH, MAX_INFLATED_BYTES } from "../src/link.js";

test("a script comes back from its code as it was", async () => {
  const savedRun = JSON.stringify({
    version: 1,
    actions: [{ do: "put", key: "__proto__", value: "é 🐋 — ".repeat(200) }],
  });
  const code = await encode(savedRun);
  expect(code).toMatch(/^[A-Za-z0-9_-]+$/);
  expect(code.length).toBeLessThan(savedRun.length);
  expect(await decode(code)).toBe(savedRun);
});

test("damaged codes are told from good ones, in a sentence", async () => {
  const code = await encode('{"version":1}');
  for (const bad of ["", "%%%", "a b", `${code.slice(0, -4)}`, "AAAA", `x${code}`]) {
    await expect(decode(bad)).rejects.toThrow(/damaged/);
  }
});

test("a code longer than any link is refused before it is unpacked", async () => {
  await expect(decode("A".repeat(MAX_CODE_LENGTH + 1))).rejects.toThrow(/longer/);
});

test("a small code that inflates without end is stopped", async () => {
  const zeros = new Blob([new Uint8Array(20_000_000)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const packed = new Uint8Array(await new Response(zeros).arrayBuffer());
  const bomb = btoa(String.fromCharCode(...packed))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
  expect(bomb.length).toBeLessThan(MAX_CODE_LENGTH);
  await expect(decode(bomb)).rejects.toThrow(/larger/);
});

test("a run that would not fit is refused with what to do instead", async () => {
  const noise = Array.from({ length: 90_000 }, (_, i) => ((i * 2654435761) >>> 7).toString(36)).join("");
  await expect(encode(noise)).rejects.toThrow(/file/);
});

test("no link is made that would be refused where it is opened", async () => {
  await expect(encode(`"${"a".repeat(MAX_INFLATED_BYTES)}"`)).rejects.toThrow(/file/);
});

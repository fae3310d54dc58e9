import { describe, expect, test } from "vitest";
import { decodeFile, decodeLossy, NotText } from "../src/decode.js";

const raw = (bytes: string) => Buffer.from(bytes, "latin1");
const wide = (text: string) => Buffer.from(text, "utf16le");
const tar = (signature: string) => raw(`${"a.txt".padEnd(257, "\0")}${signature}`);

function refusal(bytes: Uint8Array, named?: string): NotText {
  try {
    decodeFile(bytes, named);
  } catch (error) {
    if (error instanceof NotText) return error;
  }
  throw new Error("the bytes were not refused");
}

test.each([undefined, "windows-1251", "utf-16le"])("UTF-8 and marked UTF-16 stay right under the name %s", (named) => {
  const text = "é 東京 😀\ufffd\r\n";
  const marked = `\ufeff${text}`;
  for (const bytes of [Buffer.from(text), Buffer.from(marked), wide(marked), wide(marked).swap16()])
    expect(decodeFile(bytes, named).text).toBe(text);
});

test.each([
  ["windows-1252", "£5 €\n", raw("\xa35 \x80\n")],
  ["windows-1251", "мир и мир\n", raw("\xec\xe8\xf0 \xe8 \xec\xe8\xf0\n")],
  ["koi8-r", "мир\n", raw("\xcd\xc9\xd2\n")],
  ["shift_jis", "東京\n", raw("\x93\x8c\x8b\x9e\n")],
  ["gb18030", "北京\n", raw("\xb1\xb1\xbe\xa9\n")],
  ["utf-16le", "ab\n", wide("ab\n")],
  ["utf-16be", "ab\n", wide("ab\n").swap16()],
])("a text in %s is read only if that is named", (encoding, text, bytes) => {
  expect(refusal(bytes).hint?.first).toBe(bytes.includes(0) ? "utf-16le" : "windows-1252");
  expect(decodeFile(bytes, encoding)).toEqual({ text, encoding });
});

test("ISO-2022-JP is read if it is named, although its bytes are ASCII", () => {
  expect(decodeFile(raw("\x1b$BEl5~\x1b(B"), "iso-2022-jp").text).toBe("東京");
  expect(decodeFile(Buffer.from("東京"), "iso-2022-jp").text).toBe("東京");
});

describe("a refusal", () => {
  test.each([
    ["a\n\xef\xbf\xbd\ncaf\xe9\nb", undefined, "Line 3 is not UTF-8.", true],
    ["a\n\x93", "shift_jis", "Line 2 is not UTF-8, and the file is not shift_jis either.", true],
    ["a\nb\0\0\0\n", "windows-1252", "Line 2 has zero bytes", false],
    ["a\0b\0", "windows-1252", "UTF-16 without a byte order mark", true],
    ["\xef\xbb\xbfa\n\xe9", "windows-1252", "Line 2 is damaged", false],
    ["\xff\xfea\0b", undefined, "damaged or cut off", false],
    ["\xfe\xff\xd8\x3d\0a", undefined, "damaged or cut off", false],
  ])("of %j under the name %s says: %s", (bytes, named, message, hasHint) => {
    const error = refusal(raw(bytes), named);
    expect(error.message).toContain(message);
    expect(error.hint !== undefined).toBe(hasHint);
  });

  test("has a sample from where the text stops being ASCII", () => {
    const sampleOf = (bytes: string) => Buffer.from(refusal(raw(bytes)).hint?.sample ?? []).toString("latin1");
    expect(sampleOf(`${"plain\n".repeat(9_000)}caf\xc3\xa9\ncaf\xe9`)).toBe("caf\xc3\xa9\ncaf\xe9");
    expect(sampleOf(`${"a".repeat(9_000)}\xe9`)).toMatch(/^a{24}\xe9$/);
  });

  test.each([
    ["a tar archive", tar("ustar\x0000")],
    ["a tar archive", tar("ustar  \0")],
    ["bzip2", raw("BZh11AY&SY\xe9")],
    ["a PDF document", raw("%PDF-1.4\n")],
  ])("names %s, whatever the encoding", (what, bytes) => {
    expect(refusal(bytes, "windows-1252")).toMatchObject({ message: expect.stringContaining(what), hint: undefined });
    expect(() => decodeLossy(bytes)).toThrow(what);
  });
});

test("a lossy text keeps all that is ASCII", () => {
  expect(decodeLossy(raw("Zo\xeb,link\0\n"))).toBe("Zo\ufffd,link\ufffd\n");
  expect(decodeLossy(wide("\ufeffZoë,link"))).toBe("Zoë,link");
});

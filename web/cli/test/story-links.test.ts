// Finding links in a mail takes work in proportion to its length.

import { inflateRawSync } from "node:zlib";
import { decode, encode } from "@splitbrain/shared/link.js";
import { beforeEach, expect, test, vi } from "vitest";
import { linksIn } from "../src/commands/story-links.js";

vi.mock("@splitbrain/shared/link.js", { spy: true });
vi.mock("node:zlib", { spy: true });
beforeEach(() => void vi.clearAllMocks());

const runOf = (actions: number) =>
  JSON.stringify({ acts: Array.from({ length: actions }, (_, i) => (i * 7919) % 1000) });
const wrap = (code: string, width: number) => code.replaceAll(new RegExp(`.{${width}}`, "g"), "$&\n");

/** Returns the size of all that was handed to a decompressor. */
function decodedLength(): number {
  const codes = vi.mocked(decode).mock.calls.map(([code]) => code.length);
  const buffers = vi.mocked(inflateRawSync).mock.calls.map(([buffer]) => (buffer as Buffer).length);
  return [...codes, ...buffers].reduce((sum, length) => sum + length, 0);
}

test.each([2_000, 20_000])("a damaged link before %i lines of one word is decoded once", async (lines) => {
  const mail = `#run=_${await encode(runOf(50))}\n${"word\n".repeat(lines)}`;
  expect(await linksIn(mail)).toMatchObject([{ line: 1, content: { message: expect.stringMatching(/is damaged/) } }]);
  expect(decodedLength()).toBeLessThan(2 * mail.length);
});

test("a whole link that is wrapped over thousands of lines is decoded once", async () => {
  const run = runOf(3_000);
  const mail = `#run=${wrap(await encode(run), 1)}`;
  expect(await linksIn(mail)).toEqual([{ line: 1, content: run }]);
  expect(decodedLength()).toBeLessThan(2 * mail.length);
});

test("the words after a link are no part of it, whatever its length", async () => {
  for (let actions = 20; actions < 32; actions++) {
    const run = runOf(actions);
    const code = await encode(run);
    expect(await linksIn(`#run=${wrap(code, 20).trimEnd()}\nThanks\nAda Lovelace`)).toEqual([
      { line: 1, content: run },
    ]);
    expect(decode).toHaveBeenLastCalledWith(code);
  }
});

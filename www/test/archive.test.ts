// An archive holds every file, and unpacks none outside its folder.

import { strFromU8, unzipSync } from "fflate";
import { expect, test } from "vitest";
import { zipped } from "../src/features/mapreduce/records/archive.js";

type Files = [name: string, text: string][];

async function unpacked(files: Files): Promise<Files> {
  const archive = await zipped(files.map(([name, text]) => ({ name, text })));
  return Object.entries(unzipSync(archive as Uint8Array)).map(([name, bytes]) => [name, strFromU8(bytes)]);
}

test.each([
  [
    ["a/mapper.py", "b/mapper.py"],
    ["a/mapper.py", "b/mapper.py"],
  ],
  [
    ["mapper.py", "mapper.py", "mapper-2.py"],
    ["mapper.py", "mapper-2.py", "mapper-2-2.py"],
  ],
  [
    ["Mapper.py", "mapper.py"],
    ["Mapper.py", "mapper-2.py"],
  ],
  [
    ["..\\..\\mapper.py", "../mapper.py", "a/.. /./reducer.py"],
    ["mapper.py", "mapper-2.py", "a/reducer.py"],
  ],
  [
    ["/etc/mapper.py", "D:\\jobs\\reducer.py", "D:combiner.py"],
    ["etc/mapper.py", "jobs/reducer.py", "D_combiner.py"],
  ],
])("different scripts named %j are saved as %j", async (names, paths) => {
  const withTexts = (list: string[]): Files => list.map((name, i) => [name, `print(${i})`]);
  expect(await unpacked(withTexts(names))).toEqual(withTexts(paths));
});

test("a reducer that is also the combiner is saved once", async () => {
  const reducer: Files[number] = ["reducer.py", "print(1)"];
  expect(await unpacked([reducer, reducer])).toEqual([reducer]);
});

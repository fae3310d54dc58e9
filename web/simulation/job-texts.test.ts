// A job's texts reach its program as the page reads a file.

import type { JobInput } from "splitbrain/extras";
import { expect, test, vi } from "vitest";
import { simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });

const MARK = "\ufeff";
const WITHOUT_STOP_WORDS = `const stop = new Set(readFile("stop.txt").split("\\n"));
function map(key, line, emit) {
  for (const word of line.split(" ")) if (!stop.has(word)) emit(word, 1);
}`;
const ECHO = { module: { code: "const map = (key, text, emit) => emit(JSON.stringify(text), null);" } };

const open = () => simulate({ servers: 0, clients: 0, workers: 2 });

async function outputOf(job: Omit<JobInput, "reduceTasks">): Promise<string | undefined> {
  const run = await open();
  return run.runJob({ ...job, reduceTasks: 1 }).files[0]?.text;
}

test.for([
  ["the\r\non\r\n", "rain on the roof\r\n"],
  [`${MARK}the\non\n`, `${MARK}rain on the roof\n`],
  ["the\ron\r", "rain on\rthe roof\r"],
] as const)("the stop words %j work on %j", async ([stop, text]) => {
  const app = { module: { code: WITHOUT_STOP_WORDS, files: { "stop.txt": stop } } };
  expect(await outputOf({ app, inputs: [{ name: "a", text }], records: "lines" })).toBe("rain\t1\nroof\t1\n");
});

test("a whole input loses its mark and its CRs", async () => {
  const inputs = [{ name: "a", text: `${MARK}sea\r\nship\r\n` }];
  expect(await outputOf({ app: ECHO, inputs, records: "whole" })).toBe('"sea\\nship\\n"\n');
});

test("only the start of a file has a byte order mark", async () => {
  const inputs = [{ name: "a", text: `${MARK}sea\r\n`, firstLine: 2 }];
  expect(await outputOf({ app: ECHO, inputs, records: "whole" })).toBe(`"${MARK}sea\\n"\n`);
});

test("the saved run is that of the plain texts", async () => {
  const savedRunOf = async (text: string) => {
    const run = await open();
    const app = { module: { code: WITHOUT_STOP_WORDS, files: { "stop.txt": text } } };
    run.runJob({ app, inputs: [{ name: "a", text }], records: "lines", reduceTasks: 1 });
    return run.script();
  };
  expect(await savedRunOf(`${MARK}the\r\non\r\n`)).toBe(await savedRunOf("the\non\n"));
});

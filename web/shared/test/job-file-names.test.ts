import { beforeAll, expect, test } from "vitest";
import { Playground } from "../src/internal/extras.js";
import { intermediateName, isOutputName, outputName } from "../src/jobs/file-names.js";
import { loadEngine } from "./job-output.js";

beforeAll(loadEngine);

test("a job's files have the names that the engine gives them", () => {
  const cluster = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 1 });
  cluster.submit({ app: "word-count", reduceTasks: 2, inputs: [{ name: "in.txt", text: "a b c d e f" }] });
  cluster.runUntil(30e6, 60_000);
  const names = cluster.files().map(({ name }) => name.replace(/.*\//, ""));
  cluster.free();

  const outputs = [outputName(0), outputName(1)];
  expect(names.sort()).toEqual([intermediateName(0, 0), intermediateName(0, 1), ...outputs]);
  expect([...names, "mr-out-", "mr-out-0.crc"].filter(isOutputName)).toEqual(outputs);
});

// What the preview keeps of an answer of Python. A stub stands for the interpreter, which is slow to start.

import init from "@splitbrain/shared/internal/engine.js";
import { expect, test, vi } from "vitest";
import { previewPython } from "../src/engine/worker/preview.js";

vi.mock("../src/engine/worker/modules.js", () => ({
  loadEngine: async () => {},
  startedPython: () => ({ run }),
  allowPrograms: async () => {},
}));

function run(request: string): string {
  const ok = { combine: false, partition: false, pairs: [], texts: [], numbers: [], skipped: [], counters: [] };
  const details = JSON.parse(request).call.map
    ? { notes: ["A note."], warnings: ["A warning."], advice: ["Advice."] }
    : {};
  return JSON.stringify({ ok, details });
}

test("the preview has a mapper's warnings and advice beside its notes", async () => {
  await init();
  const app = { module: { code: "pass", language: "python" } } as const;
  const inputs = [{ name: "a.txt", text: "sea\n" }];
  const preview = await previewPython({ app, records: "lines", reduceTasks: 1, inputs }, 20);
  expect(preview).toMatchObject({ problem: null, notes: ["A note.", "A warning."], advice: ["Advice."] });
});

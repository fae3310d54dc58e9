import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const SOURCES = join(import.meta.dirname, "../src");

/** Each file of the page that parses JSON, and what it parses. None of these is a saved run. */
const OTHER_FORMATS: Readonly<Record<string, string>> = {
  "app/embed/program.ts": "a quoted text in an author's command",
  "engine/prebundled.ts": "a path in a bundler's cache",
  "engine/session-run.ts": "a place's entry in session storage, which holds saved runs as texts",
  "engine/worker/preview.ts": "the interpreter's requests and answers",
  "features/addons/server-logs/patterns.ts": "the stored patterns",
  "features/addons/workshop/challenges/checker.ts": "the figures of a challenge",
  "features/addons/workshop/drafts.ts": "a stored protocol",
  "features/analysis/experiment/storage.ts": "an experiment's choices and results",
  "features/lessons/achievements/achievements.ts": "the stored achievements",
  "features/mapreduce/program/own.ts": "a version of the user's program",
  "features/mapreduce/stored-draft.ts": "the stored options of a job",
  "model/lost-entries.ts": "a key of its own map",
  "ui/drafts/storage.ts": "a text that was set aside",
  "ui/progress.ts": "the stored progress",
};

test("the page parses a saved run only through web/shared/src/saved-run.ts", () => {
  const files = readdirSync(SOURCES, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  const parsing = files.filter((file) => readFileSync(join(SOURCES, file), "utf8").includes("JSON.parse"));

  const advice = "Read a saved run with `readRun`. For another format, add the file to OTHER_FORMATS";
  expect(parsing.sort(), advice).toEqual(Object.keys(OTHER_FORMATS).sort());
});

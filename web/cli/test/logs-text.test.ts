// What `splitbrain check` prints about all the logs in tests/logs.

import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { sentencesOf } from "@splitbrain/shared/format.js";
import init, { ServerLogs } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { reportLines } from "../src/addons/server-logs/logs-text.js";

await init();

const LOGS = join(import.meta.dirname, "../../../tests/logs");

/** The files of each cluster: a folder, or those that differ only after the first dot. */
const CLUSTERS = new Map<string, string[]>();
for (const path of readdirSync(LOGS, { recursive: true, encoding: "utf8" })) {
  if (!/\.(log|gz|csv|ndjson|txt)$/.test(path)) continue;
  const name = dirname(path).includes("/") ? dirname(path) : path.replace(/\..*/, "");
  CLUSTERS.set(name, [...(CLUSTERS.get(name) ?? []), path]);
}

function printed(cluster: string): { short: string[]; whole: string[] } {
  const logs = new ServerLogs();
  for (const path of CLUSTERS.get(cluster) ?? expect.unreachable(cluster)) {
    const bytes = readFileSync(join(LOGS, path));
    if (path.endsWith(".txt")) logs.setPatterns(bytes.toString());
    else logs.add(basename(path, ".gz"), path.endsWith(".gz") ? gunzipSync(bytes) : bytes);
  }
  while (logs.advance(1 << 20) < 1);
  const report = logs.report();
  const short = reportLines(logs, report, { base: "/" });
  const whole = reportLines(logs, report, { base: "/", verbose: true });
  logs.free();
  return { short, whole };
}

/** Returns the sentences that occur again, whatever label is before them. Quoted lines do not count. */
function repeatedSentences(lines: readonly string[]): string[] {
  const sentences = lines
    .filter((line) => !/^ *\|/.test(line))
    .flatMap((line) => sentencesOf(line.replace(/^ *([A-Z][A-Za-z ()]*: )?/, "")))
    .filter((sentence) => sentence.endsWith("."))
    .map((sentence) => sentence.toLowerCase());
  return sentences.filter((sentence, i) => sentences.indexOf(sentence) < i);
}

/** `--verbose` prints each finding whole, also if a finding about other lines has one of its sentences. */
const SHARED_BY_FINDINGS: Record<string, string[]> = {
  "bugs/late-votes": ["the last election that s2 logged before its win is that of term 17."],
  "bugs/two-votes": ["term 72 has two leaders, s2 and s1."],
};

test.each([...CLUSTERS.keys()])("the report on %s is short, and repeats no sentence", (cluster) => {
  const { short, whole } = printed(cluster);
  expect(short.length).toBeLessThanOrEqual(35);
  expect(repeatedSentences(short)).toEqual([]);
  // The same thing can happen twice, so an event may have the words of an earlier one.
  const withoutEvents = whole.join("\n").replace(/\nWhat happened\n.*?\n\n/s, "");
  expect(repeatedSentences(withoutEvents.split("\n"))).toEqual(SHARED_BY_FINDINGS[cluster] ?? []);
  expect(whole.join("\n")).not.toMatch(/Log `S\d/);
});

test.each(["down-overnight", "lost-election", "nats-wait", "one-voter", "newer-term", "leader-leaves"])(
  "the excerpt %s gets at most 16 lines",
  (name) => expect(printed(`cases/${name}`).short.length).toBeLessThanOrEqual(16),
);

test.each([
  ["cases/outage-a", /10\.8 s.*\nCheck that a majority.*\nOutages\n.*lost quorum/s],
  ["cases/recovery-a", /^Cannot tell: .*forcing restart member/s],
  ["cases/cut-lines-a", /\nSafety\n {2}Cannot tell, because lines are cut off/],
  ["cases/newest-first-a", /has its newest lines first/],
])("the short report on %s keeps the answer and its doubts", (cluster, expected) => {
  expect(printed(cluster).short.join("\n")).toMatch(expected);
});

test("an outage keeps its cause and its lines if the sentence about them is left out", () => {
  expect(printed("cases/outage-a").whole.join("\n")).toMatch(/Cause \(logged\): lost quorum\n +\| outage-a\.log:10: /);
});

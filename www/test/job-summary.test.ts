import { csvRow } from "@splitbrain/shared/csv.js";
import { describe, expect, test, vi } from "vitest";
import { Answer } from "../src/features/mapreduce/records/answer.js";
import { exists, neighbour } from "../src/features/mapreduce/records/parts.js";
import { percent, whyEmpty, whyIncomplete } from "../src/features/mapreduce/records/words.js";
import {
  fetchedOf,
  partsOfDraft,
  sum,
  sumRows,
  tally,
  taskStateOf,
} from "../src/features/mapreduce/summary/figures.js";
import { boxOf, gridOf, itemAfterKey, itemAt, layOut, share } from "../src/features/mapreduce/summary/layout.js";
import { combinerSentence, skewSentence } from "../src/features/mapreduce/summary/words.js";
import type { Flow, FlowAttempt, FlowJob, FlowTask } from "../src/model/job.js";

const attempt = (end: FlowAttempt["end"], more: Partial<FlowAttempt> = {}) =>
  ({ end, to: null, backup: false, fetched: null, ...more }) as FlowAttempt;
const task = (state: FlowTask["state"], attempts: FlowAttempt[], output?: "available" | "lost") =>
  ({ number: 0, state, attempts, output: output ? { state: output } : null }) as FlowTask;
const parts = (maps: number, reduces: number) =>
  partsOfDraft({
    splits: Array.from({ length: maps }, (_, i) => ({ name: "a", firstLine: 1, lines: 1, bytes: 100 + i })),
    reduces,
  });

test("a task stands as an observer sees it, also while the coordinator believes otherwise", () => {
  const tasks = {
    idle: task("idle", []),
    running: task("running", [attempt("crashed"), attempt("running", { backup: true })]),
    crashed: task("running", [attempt("crashed")]),
    failed: task("idle", [attempt("failed")]),
    abandoned: task("running", [attempt("running", { to: 1 })]),
    lost: task("done", [attempt("committed")], "lost"),
    done: task("done", [attempt("crashed"), attempt("committed")], "available"),
  };
  expect(Object.values(tasks).map(taskStateOf)).toEqual(Object.keys(tasks));
  expect(tally(Object.values(tasks))).toMatchObject({ done: 1, lost: 1, redone: 1, backup: 1 });
});

test("a band fills only with the files that the furthest attempt has fetched", () => {
  const job = { ...parts(3, 2), matrix: Uint32Array.of(1, 2, 10, 20, 100, 200) };
  const sums = sumRows(job, 2);
  expect([...sums]).toEqual([11, 22, 100, 200]);
  const fetched = (first: FlowTask) => [
    ...fetchedOf({ ...job, reduces: [first, job.reduces[1] as FlowTask] }, 2, sums),
  ];
  expect(
    fetched(task("running", [attempt("running", { fetched: [1, 2] }), attempt("running", { fetched: [0] })])),
  ).toEqual([10, 0, 100, 0]);
  expect(fetched(task("running", [attempt("crashed")]))).toEqual([0, 0, 0, 0]);
  expect(fetched(task("done", [attempt("committed")], "available"))).toEqual([11, 0, 100, 0]);
});

describe("the layout", () => {
  test.each([
    [1, 1],
    [8, 3],
    [135, 10],
    [1000, 32],
    [10_000, 1000],
  ])("has every item of %i × %i in its box, and finds it again", (maps, reduces) => {
    for (const [width, height] of [
      [910, 270],
      [374, 220],
    ] as const) {
      const layout = layOut(parts(maps, reduces), width, height);
      for (const column of ["splits", "maps", "files", "reduces", "outputs"] as const) {
        const { total } = gridOf(layout, column);
        for (const index of [0, total >> 1, total - 1]) {
          const box = boxOf(layout, { column, index });
          expect(box.x + box.width).toBeLessThan(width + 0.01);
          expect(box.y + box.height).toBeLessThan(height + 0.01);
          expect(itemAt(layout, column, box.x + box.width / 2, box.y + box.height / 2)).toEqual({ column, index });
        }
      }
    }
  });

  test("sizes reduce tasks by their bytes, and keeps the smallest visible", () => {
    expect(share(100, [1, 3], 10)).toEqual([25, 75]);
    expect(share(100, [0, 1, 600, 200], 10)).toEqual([10, 10, 60, 20]);
    expect(sum(share(90, [0, 0, 0], 10))).toBe(90);
  });

  test("lets the arrow keys reach the ends, and no further", () => {
    const layout = layOut(parts(135, 10), 910, 270);
    const moved = (index: number, key: string) => itemAfterKey(layout, { column: "maps", index }, key)?.index;
    expect([
      moved(0, "ArrowLeft"),
      moved(0, "ArrowDown"),
      moved(3, "End"),
      moved(134, "ArrowDown"),
      moved(0, "a"),
    ]).toEqual([0, layout.mapsPerRow, 134, 134, undefined]);
  });
});

test("skew is the largest partition against the median", () => {
  expect(skewSentence([0, 0])).toBeNull();
  expect(skewSentence([1000, 9000, 2000])).toBe("Skew: partition 1 holds 9 KB, 4.5 × the median.");
  expect(skewSentence([90, 100, 100, 120])).toBe("Little skew: the largest partition is 1.2 × the median.");
  const why = "A key's hash usually picks its partition, so a few keys can miss one.";
  expect(skewSentence([0, 0, 500])).toBe(`Skew: partition 2 holds 500 B, and 2 of 3 are empty. ${why}`);
  expect(skewSentence([0, 500])).toBe(`Skew: partition 1 holds 500 B, and partition 0 is empty. ${why}`);
});

test("the combiner's saving is told in pairs and bytes", () => {
  const job = (pairsCombined: number | null) => ({ pairsEmitted: 2000, pairsCombined }) as FlowJob;
  expect(combinerSentence(job(200), 50_000, 5000)).toBe("The combiner cut 2,000 pairs (50 KB) to 200 (5 KB).");
  expect(combinerSentence(job(null), 50_000, 5000)).toMatch(/^No combiner/);
  expect(combinerSentence(job(2000), 50_000, 5000)).toMatch(/saved none/);
});

test("missing output has its true reason", () => {
  const job = (more: Partial<FlowJob>) =>
    ({
      phase: "map",
      control: "running",
      mapsDone: 2,
      pairsEmitted: 0,
      inputLines: 7,
      skippedRecords: 0,
      ...more,
    }) as FlowJob;
  const reduces = [task("done", [], "available"), task("idle", [])];
  const why = (more: Partial<FlowJob>, maps: number, reduces: FlowTask[]) =>
    whyIncomplete({ ...parts(maps, 0), job: job(more), reduces });
  expect(why({}, 3, [])).toMatch(/still running.*no output file/);
  expect(why({}, 3, reduces.slice(1))).toMatch(/^No output yet.*2 of 3 are done/);
  expect(why({ phase: "reduce" }, 2, reduces)).toMatch(/still running.*1 of 2 output files/);
  expect(why({ phase: "failed" }, 2, reduces)).toMatch(/^The job failed/);
  expect(why({ control: "aborted" }, 2, reduces)).toMatch(/died with its coordinator/);
  expect(why({ phase: "done" }, 2, reduces)).toBeNull();
  expect(whyEmpty(job({}))).toMatch(/no pair for the 7 lines/);
  expect(whyEmpty(job({ skippedRecords: 7 }))).toMatch(/failed on 7 records/);
  expect([percent(0, 0), percent(1, 1000), percent(999, 1000), percent(5, 5)]).toEqual(["0%", "<1%", "99%", "100%"]);
});

test("files follow each other row by row, and a smaller job lacks the later ones", () => {
  const flow = { ...parts(2, 3), job: {} } as Flow;
  const file = (map: number, reduce: number) => ({ kind: "intermediate", map, reduce }) as const;
  expect(neighbour(file(0, 2), 1, flow)).toEqual(file(1, 0));
  expect([neighbour(file(0, 0), -1, flow), neighbour(file(1, 2), 1, flow)]).toEqual([null, null]);
  expect([exists(file(1, 2), flow), exists(file(1, 3), flow), exists(file(2, 0), flow)]).toEqual([true, false, false]);
});

test("an answer is asked for once for each version, and never shown for another subject", async () => {
  const view = { opened: 1, frame: { moment: { branch: 0 } }, flow: { job: { id: 1, version: "1" } } };
  const answer = new Answer<string>({ view, connection: { playing: false }, requestUpdate() {} } as never);
  const ask = vi.fn(async () => `answer ${ask.mock.calls.length}`) as ReturnType<typeof vi.fn<() => Promise<string>>>;
  const update = async (subject: string) => {
    answer.update(subject, null, ask);
    await new Promise((resolve) => setTimeout(resolve));
    return answer.value;
  };
  expect([await update("a"), await update("a")]).toEqual(["answer 1", "answer 1"]);
  view.flow.job.version = "2";
  answer.update("a", null, ask);
  expect(answer.value).toBe("answer 1");
  // The second answer is under way when the subject changes.
  expect([await update("b"), await update("b")]).toEqual([null, "answer 3"]);
});

test("no cell of a CSV file is a formula, and numbers stay numbers", () => {
  expect(csvRow(["=1+1", " @a", "-2+3", "-2.5", "a;=b", 'say "a",\n+b', "plain"])).toBe(
    `'=1+1,' @a,'-2+3,-2.5,"a;'=b","say ""a"",\n'+b",plain\r\n`,
  );
});

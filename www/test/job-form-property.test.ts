// Random edits, drops, removals, runs, reloads and links. The expected output is counted here, from what the form shows.

import { madeUpFiles, type SampleName } from "@splitbrain/shared/jobs/samples.js";
import { expect, test, vi } from "vitest";
import { savedRunsOfBranches } from "../src/engine/session-run.js";
import { filesChange, inputChange } from "../src/features/mapreduce/input/choice.js";
import { skippedIn } from "../src/features/mapreduce/input/headers.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { jobsIn } from "../src/features/mapreduce/saved-jobs.js";
import { JobTab, sharedBy } from "./job-tab.js";

vi.mock("idb-keyval", () => import("./database.js"));

const MOVES = 60;
/** Few words and names, so that different jobs often look alike. */
const WORDS = ["ant", "bee", "cat"];
const NAMES = ["a.txt", "b.txt"];

const weighted = (weight: number) => `const WEIGHT = ${weight};
const map = (key, line, emit) => line.match(/[a-z]+/gi)?.forEach((word) => emit(word, WEIGHT));
const reduce = (word, counts) => counts.reduce((a, b) => a + b);`;

function randomOf(seed: number) {
  let state = seed;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (state >>> 16) % limit;
  };
  const pick = <T>(items: readonly T[]): T => items[below(items.length)] as T;
  const text = () => Array.from({ length: 1 + below(4) }, () => pick([...WORDS, ...WORDS, ""])).join("\n");
  return { below, pick, text };
}

/** Returns the texts that the form shows, without the headers that it shows as skipped. */
function textsShown({ state }: JobTab): string[] {
  const { input, files, brought } = state.draft;
  if (input === "run") return brought.map(({ text }) => text);

  const own = [...files, { name: "pasted-001", text: state.pasted.text }];
  const skipped = skippedIn(state.inputFiles);
  const shown = input === "own" ? own : (madeUpFiles(input as SampleName) ?? []);
  return shown.map(({ name, text }) => (skipped.includes(name) ? text.replace(/^\s*.*/, "") : text));
}

const wordsIn = (texts: readonly string[]): string[] => texts.flatMap((text) => text.match(/[a-z]+/gi) ?? []).sort();

function count(words: readonly string[], weight: number): string[] {
  return [...new Set(words)].map((word) => `${word} ${weight * words.filter((one) => one === word).length}`).sort();
}

const weightIn = (code: string | null | undefined): number => Number(code?.match(/WEIGHT = (\d)/)?.[1] ?? 1);

test.each([1, 2, 3, 4, 5, 6])(
  "a verdict is about the form, and a link holds only the job in view (seed %d)",
  async (seed) => {
    const { below, pick, text } = randomOf(seed);
    const links = [
      await sharedBy(({ state }) => state.paste(`${text()} bee`)),
      await sharedBy(async (sender) => {
        await sender.drop({ "a.txt": `ant\n${text()}\ncat` });
        sender.state.skipHeaders(true);
        sender.state.editProgram(weighted(2));
      }),
    ];
    const tab = await JobTab.open();
    const run = async () => {
      if (!(await runDraft(tab.connection))) return;
      await runToEnd(tab.connection);
      expect(tab.hasVerdict).toBe(true);
      links.push(await tab.connection.savedRun());
    };
    const moves: Record<string, () => unknown> = {
      run,
      runAgain: run,
      runOnceMore: run,
      paste: () => tab.state.paste(text()),
      edit: () => tab.state.editProgram(weighted(1 + below(3))),
      example: () => tab.state.chooseProgram("word-count"),
      sample: () => tab.state.chooseInput(inputChange(pick(["short-texts", "sales"]), tab.state.draft.program)),
      ownInput: () => tab.state.chooseInput(filesChange(tab.state.draft.files, tab.state.draft)),
      reduceTasks: () => tab.state.change({ reduceTasks: 1 + below(3) }),
      header: () => tab.state.skipHeaders(below(2) === 0),
      drop: () => tab.drop({ [pick(NAMES)]: text() }),
      keepBoth: () => tab.inputLoader.keepBoth(),
      remove: () => tab.fileNames.length > 0 && tab.remove(pick(tab.fileNames)),
      reload: async () => {
        const before = [textsShown(tab), tab.state.source, tab.state.reduceTasks, tab.fileNames, tab.hasVerdict];
        await tab.reload();
        expect([textsShown(tab), tab.state.source, tab.state.reduceTasks, tab.fileNames, tab.hasVerdict]).toEqual(
          before,
        );
      },
      link: async () => {
        await tab.openLink(pick(links));
        expect(tab.hasVerdict).toBe(true);
      },
      myRun: () => tab.connection.reopenPreviousRun(),
      myJob: () => tab.state.form.showOwnJob(),
      thatJob: () => tab.state.form.showJobOfRun(),
    };

    const done: string[] = [];
    let verdicts = 0;
    for (let move = 0; move < MOVES; move++) {
      const name = pick(Object.keys(moves));
      done.push(name);
      await moves[name]?.();
      const history = done.join(" ");
      const output = await tab.output();

      if (tab.hasVerdict) {
        verdicts++;
        expect(output, history).toEqual(count(wordsIn(textsShown(tab)), weightIn(tab.state.source)));
        expect((await tab.connection.jobOutput())?.files, history).toHaveLength(tab.state.reduceTasks);
      }
      const open = tab.connection.suspend();
      for (const { inputs } of (open ? savedRunsOfBranches(open) : []).flatMap(jobsIn)) {
        const shared = wordsIn(inputs.map((input) => input.text ?? ""));
        expect(count(shared, weightIn(tab.connection.view?.frame.job?.code)), history).toEqual(output);
      }
    }
    expect(verdicts).toBeGreaterThan(5);
    expect(verdicts).toBeLessThan(MOVES - 5);
  },
);

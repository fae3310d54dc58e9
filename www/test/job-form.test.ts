// The form and the run each hold a job. The verdict, the downloads and Share compare the two.

import { setInterpreter, story } from "@splitbrain/shared/internal/extras.js";
import { run as interpret } from "splitbrain/script";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { course } from "../build/course.js";
import { chapters } from "../build/texts.js";
import { inputChange } from "../src/features/mapreduce/input/choice.js";
import { describeBrought } from "../src/features/mapreduce/input/names.js";
import type { JobDraft } from "../src/features/mapreduce/job-draft.js";
import { downloadOutput } from "../src/features/mapreduce/records/download.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { jobsIn } from "../src/features/mapreduce/saved-jobs.js";
import { describeSharedJobs } from "../src/features/mapreduce/shared-jobs.js";
import { download } from "../src/ui/dom/dom.js";
import { viewOf } from "./connection.js";
import { database } from "./database.js";
import { JobTab, sharedBy } from "./job-tab.js";

vi.mock("idb-keyval", () => import("./database.js"));
vi.mock(import("../src/ui/dom/dom.js"), async (original) => ({ ...(await original()), download: vi.fn() }));
vi.stubGlobal("fetch", async () => Response.json(chapters()));
setInterpreter(interpret);
beforeEach(() => database.entries.clear());

const SUM = `function map(key, line, emit) {
  if (line.trim() === "") return;
  const [name, amount] = line.split(",");
  emit(name, Number(amount));
}
const reduce = (name, amounts) => amounts.reduce((a, b) => a + b);`;

async function summing(text = ""): Promise<JobTab> {
  const tab = await JobTab.open();
  tab.state.editProgram(SUM);
  tab.state.paste(text);
  return tab;
}

const nodeNamed = (tab: JobTab, name: string): number =>
  viewOf(tab.connection).frame.nodes.findIndex((node) => node.name === name);

describe("the verdict", () => {
  test.each([
    ["input", (tab: JobTab) => tab.state.paste("Oslo,5\nOslo,8")],
    ["input", (tab: JobTab) => tab.drop({ "more.csv": "Rome,1" })],
    ["input", (tab: JobTab) => tab.state.skipHeaders(true)],
    ["program", (tab: JobTab) => tab.state.editProgram(SUM.replace("a + b", "a * b"))],
    ["settings", (tab: JobTab) => tab.state.change({ reduceTasks: 3 })],
    ["settings", (tab: JobTab) => tab.state.change({ combine: true })],
    ["settings", (tab: JobTab) => tab.state.change({ skipBadRecords: true })],
  ])("goes with a change of the %s, and a reload does not bring it back (%#)", async (part, change) => {
    const tab = await summing("Oslo,4\nOslo,8");
    await tab.run();
    await tab.reload();
    expect(tab.hasVerdict).toBe(true);

    await change(tab);
    expect([tab.hasVerdict, tab.state.form.difference]).toEqual([false, part]);
    await tab.reload();
    expect([tab.hasVerdict, tab.state.form.difference]).toEqual([false, part]);
    expect(await tab.output()).toEqual(["Oslo 12"]);
  });

  test("comes back when a change is undone, and stays for another cluster", async () => {
    const tab = await summing("Oslo,4\nOslo,8\nRome,1");
    await tab.run();
    tab.state.paste("Oslo,4");
    tab.state.paste("Oslo,4\nOslo,8\nRome,1");
    tab.state.change({ cluster: { workers: 2 } });
    expect(tab.hasVerdict).toBe(true);
  });

  test("is not given to another job after the coordinator has crashed", async () => {
    const tab = await summing("Oslo,4");
    await tab.run();
    const node = viewOf(tab.connection).frame.nodes.findIndex(({ kind }) => kind === "coordinator");
    await tab.connection.act({ do: "crash", node });
    tab.state.paste("Oslo,5");
    expect([viewOf(tab.connection).frame.job, tab.state.form.difference]).toEqual([null, "input"]);
  });

  test.each(["\ufeffOslo,4\r\nOslo,8\r\n", "Oslo,4\rOslo,8", "Oslo\ud83d,12", "Oslo,4\n\ufeffRome,8\n"])(
    "is given for the pasted text %j",
    async (text) => {
      const tab = await summing(text);
      await tab.run();
      expect(tab.hasVerdict).toBe(true);
    },
  );

  test("is given for an input whose line ends the engine changes", async () => {
    const tab = await summing();
    tab.state.change({ input: "run", brought: [{ name: "old.csv", text: "\ufeffOslo,4\r\nOslo,8\r\n" }] });
    await tab.run();
    expect(tab.hasVerdict).toBe(true);
  });

  test("of a bundled text survives a reload, and the form of a link names its sample", async () => {
    const link = await sharedBy(({ state }) => state.chooseInput(inputChange("eighths", "word-count")));
    const tab = await JobTab.open();
    await tab.openLink(link);
    await tab.reload();
    expect([tab.state.draft.input, tab.hasVerdict]).toEqual(["eighths", true]);
    tab.state.chooseInput({ input: "chapters" });
    await tab.state.form.complete();
    expect(tab.state.form.difference).toBe("input");
  });

  test("of a job on only some bundled texts is not given to the whole sample", async () => {
    const tab = await JobTab.open();
    const inputs = chapters().map((text) => ({ ...text, bundled: true }));
    await tab.connection.submit({ app: "word-count", reduceTasks: 2, records: "lines", inputs: inputs.slice(0, 2) });
    await runToEnd(tab.connection);
    const output = await tab.output();
    await tab.openLink(await tab.connection.savedRun());
    expect([tab.state.draft.input, tab.hasVerdict]).toEqual(["run", true]);
    expect(await tab.run()).toEqual(output);
  });

  const withJobs = course().stories.filter(({ text }) => /^submit /m.test(text));
  test.each(withJobs.map(({ name, text }) => [name, text]))("is given to each job of the story %s", async (_, text) => {
    const tab = await JobTab.open();
    const { script } = story(text, true);
    await tab.openLink(script);
    expect(jobsIn(script)).not.toHaveLength(0);
    for (const { at } of jobsIn(script)) {
      await tab.connection.seek(at + 500_000);
      expect(tab.state.form.difference).toBeNull();
    }
  });
});

describe("a link", () => {
  test.each<Partial<JobDraft>>([{}, { combine: true }, { reduceTasks: 5 }])(
    "shows the sender's job, and the visitor's own is one click away (%j)",
    async (settings) => {
      const link = await sharedBy(({ state }) => {
        state.paste("red red blue");
        state.change(settings);
      });
      const tab = await JobTab.open();
      tab.state.paste("combine" in settings || "reduceTasks" in settings ? "red red blue" : "cat dog");
      const own = await tab.state.job();
      await tab.run();

      await tab.openLink(link);
      await tab.reload();
      expect(tab.state.draft).toMatchObject({ input: "run", brought: [{ text: "red red blue" }], ...settings });
      expect([tab.hasVerdict, tab.state.form.hasAside]).toEqual([true, true]);

      tab.state.form.showOwnJob();
      expect([await tab.state.job(), tab.hasVerdict]).toEqual([own, false]);
      tab.state.form.showJobOfRun();
      expect(tab.hasVerdict).toBe(true);
    },
  );

  test("leaves the visitor's program and files whole, although they edit the sender's job", async () => {
    const link = await sharedBy(({ state }) => state.editProgram("const map = (key, line, emit) => emit(1, 1);"));
    const tab = await summing("Oslo,1");
    await tab.drop({ "mine.csv": "town,rain\nOslo,4" });
    tab.state.skipHeaders(true);
    const own = await tab.state.job();

    await tab.openLink(link);
    tab.state.editProgram(`${tab.state.source} // a note`);
    tab.state.paste("other");
    await tab.reload();
    tab.state.form.showOwnJob();
    expect(await tab.state.job()).toEqual(own);
  });

  test("does not take the place of the visitor's job, although they run it and open another", async () => {
    const first = await sharedBy(({ state }) => state.paste("red"));
    const second = await sharedBy(({ state }) => state.paste("blue"));
    const tab = await summing("Oslo,1");
    const own = await tab.state.job();
    await tab.openLink(first);
    await tab.run();
    await tab.openLink(second);
    tab.state.form.showOwnJob();
    expect(await tab.state.job()).toEqual(own);
  });

  test("gives way to the visitor's own form when they return to their run", async () => {
    const link = await sharedBy(({ state }) => state.paste("red"));
    const tab = await summing();
    await tab.drop({ "mine.csv": "Oslo,4" });
    await tab.run();
    await tab.openLink(link);
    await tab.connection.reopenPreviousRun();
    expect([tab.state.draft.input, tab.hasVerdict, tab.state.form.hasAside]).toEqual(["own", true, false]);
  });

  test.each([
    ["town,rain\nOslo,4\n\nRome,1", "reads pasted-001 from line 2, and skips"],
    ["\n\ntown,rain\nOslo,4", "reads pasted-001 from line 4, and skips"],
  ])("says that the header of %j was skipped", async (text, sentence) => {
    const link = await sharedBy(({ state }) => {
      state.paste(text);
      state.skipHeaders(true);
    });
    const tab = await JobTab.open();
    await tab.openLink(link);
    expect(describeBrought(tab.state.draft.brought)).toContain(sentence);
  });
});

describe("a header", () => {
  test.each([
    "town,rain\nOslo,4\n\nOslo,8\n\n\nRome,1\n",
    "\ntown,rain\nOslo,4\nOslo,8\nRome,1",
    " \n\ntown,rain\n\nOslo,4\nOslo,8\n \nRome,1",
  ])("is the only line that is skipped in the pasted text %j", async (text) => {
    const tab = await summing(text);
    tab.state.skipHeaders(true);
    expect(await tab.run()).toEqual(["Oslo 12", "Rome 1"]);
  });

  test("is skipped below the empty lines with which a file begins", async () => {
    const tab = await summing();
    await tab.drop({ "a.csv": "\n\ntown,rain\nOslo,4\n" });
    tab.state.skipHeaders(true);
    expect(await tab.run()).toEqual(["Oslo 4"]);
  });

  test("belongs to its input, so the next table keeps its first row", async () => {
    const tab = await summing("town,rain\nOslo,4");
    tab.state.skipHeaders(true);
    tab.state.paste("Oslo,100\nOslo,2");
    expect(await tab.run()).toEqual(["Oslo 102"]);

    await tab.drop({ "jan.csv": "town,rain\nRome,1" });
    tab.state.paste("");
    tab.state.skipHeaders(true);
    await tab.drop({ "feb.csv": "town,rain\nRome,2", "mar.csv": "Rome,40\nRome,4" });
    expect(await tab.run()).toEqual(["Rome 47"]);
  });

  test("is skipped only in the inputs that seem to have one, until the user insists", async () => {
    const tab = await summing("Oslo,100\nOslo,2");
    await tab.drop({ "jan.csv": "town,rain\nOslo,4" });
    tab.state.skipHeaders(true);
    expect(await tab.run()).toEqual(["Oslo 106"]);
    tab.state.skipHeaders(true);
    expect(await tab.run()).toEqual(["Oslo 6"]);
  });

  test("of a pasted text is still skipped in a new tab", async () => {
    const earlier = await summing("town,rain\nOslo,4");
    earlier.state.skipHeaders(true);
    const tab = await JobTab.open(earlier.connection.draftScope);
    expect(await tab.run()).toEqual(["Oslo 4"]);
  });

  test("does not change the numbers of the lines, which are those in the box", async () => {
    const tab = await JobTab.open();
    tab.state.editProgram("const map = (key, line, emit) => emit(line, key);\nconst reduce = (line, [key]) => key;");
    tab.state.paste("\nhead\na\n\n\nb\nc\n");
    tab.state.skipHeaders(true);
    expect(await tab.run()).toEqual(["a pasted-001:3", "b pasted-002:6", "c pasted-002:7"]);
  });
});

describe("files", () => {
  test("come back after a reload, beside a pasted text and with their header skipped", async () => {
    const tab = await summing("town,rain\nOslo,1");
    await tab.drop({ "jan.csv": "town,rain\nOslo,4" });
    tab.state.skipHeaders(true);
    await tab.reload();
    expect(await tab.run()).toEqual(["Oslo 5"]);
    await tab.reload();
    expect([tab.fileNames, tab.hasVerdict]).toEqual([["jan.csv"], true]);
  });

  test.each([false, true])("of a tab from release 1.5 come back from its run (header skipped: %s)", async (skips) => {
    const tab = await summing();
    await tab.drop({ "jan.csv": `${skips ? "town,rain\n" : ""}Oslo,4` });
    tab.state.skipHeaders(skips);
    await tab.run();
    await tab.stored();
    // That release stored no form for the tab.
    tab.session.delete("splitbrain.job-form:mapreduce");
    await tab.reload();
    expect([tab.state.draft.program, tab.hasVerdict]).toEqual(["script", true]);
    expect(await tab.run()).toEqual(["Oslo 4"]);
  });

  test("that come back are those of the form, and not those of the run", async () => {
    const tab = await summing();
    await tab.drop({ "jan.csv": "Oslo,4" });
    await tab.run();
    tab.remove("jan.csv");
    await tab.drop({ "feb.csv": "Oslo,8" });
    await tab.reload();
    expect([tab.fileNames, tab.hasVerdict]).toEqual([["feb.csv"], false]);
  });

  test("for which the browser has no room are named, and no job runs without them", async () => {
    const tab = await summing("Oslo,1");
    database.isFull = true;
    onTestFinished(() => {
      database.isFull = false;
    });
    await tab.drop({ "jan.csv": "Oslo,4", "feb.csv": "Oslo,8" });
    await tab.stored();
    expect(tab.state.form.storage.hasRoom).toBe(false);

    await tab.reload();
    await tab.drop({ "feb.csv": "Oslo,8" });
    await tab.reload();
    expect(tab.state.draft.missing.toSorted()).toEqual(["feb.csv", "jan.csv"]);
    expect(await runDraft(tab.connection)).toBe(false);
    expect(tab.state.submission).toMatchObject({ message: expect.stringContaining("jan.csv") });

    await tab.drop({ "jan.csv": "Oslo,4", "feb.csv": "Oslo,8" });
    expect(await tab.run()).toEqual(["Oslo 13"]);
  });

  test.each(["sales.csv", `${"long".repeat(70)}.csv`])(
    "replace one with their name, unless both are kept",
    async (name) => {
      const tab = await summing();
      await tab.drop({ [name]: "Oslo,4", "other.csv": "Rome,1" });
      await tab.drop({ [name]: "Oslo,5" });
      expect(await tab.run()).toEqual(["Oslo 5", "Rome 1"]);

      tab.inputLoader.keepBoth();
      expect(new Set(tab.fileNames).size).toBe(3);
      expect(await tab.run()).toEqual(["Oslo 9", "Rome 1"]);
    },
  );
});

describe("what is shared and stored", () => {
  const SECRETS = [
    ["a small file", "payroll,1\n"],
    ["a file that is kept in IndexedDB", "payroll,1\n".repeat(40_000)],
  ];

  test.each(SECRETS)("has nothing of %s once it is removed and another job has run", async (_, text) => {
    const tab = await JobTab.open();
    await tab.drop({ "a.txt": text });
    tab.state.skipHeaders(true);
    await tab.run();
    expect(await tab.stored()).toContain("payroll");

    tab.remove("a.txt");
    await tab.reload();
    tab.state.chooseInput(inputChange("short-texts", "word-count"));
    await tab.run();
    expect(await tab.connection.savedRun()).not.toContain("payroll");
    expect(await tab.stored()).not.toContain("payroll");
  });

  test.each(SECRETS)("loses an earlier run on %s when that is removed, but no other run", async (_, text) => {
    const tab = await JobTab.open();
    await tab.run();
    await tab.drop({ "a.txt": text });
    await tab.run();
    await tab.drop({ "b.txt": "public" });
    await tab.run();
    tab.state.chooseInput(inputChange("unsorted", "word-count"));
    await tab.run();
    expect(tab.connection.replacedRuns).toHaveLength(3);

    tab.remove("a.txt");
    expect(tab.connection.replacedRuns).toHaveLength(1);
    expect(await tab.stored()).not.toContain("payroll");
  });

  test("loses the run on a file that a reload has lost, when its name is removed from the list", async () => {
    const tab = await JobTab.open();
    await tab.drop({ "a.txt": "payroll" });
    await tab.run();
    await tab.stored();
    database.entries.clear();
    await tab.reload();
    tab.inputLoader.removeAll();
    tab.state.paste("public");
    await tab.run();
    expect(await tab.stored()).not.toContain("payroll");
  });

  test("the next visit removes the large run of a closed tab at once, if its file was removed", async () => {
    const closed = await JobTab.open();
    await closed.drop({ "a.txt": "payroll,1\n".repeat(40_000) });
    await closed.run();
    closed.remove("a.txt");
    await closed.stored();

    const tab = await JobTab.open();
    await (await import("../src/engine/large-runs.js")).removeOldRuns();
    expect(await tab.stored()).not.toContain("payroll");
  });

  test("a changed job gets a new run with the standing faults, and the same job does not", async () => {
    const tab = await summing("Oslo,4");
    await tab.run();
    const [w1 = 0, w2 = 0, w3 = 0] = ["W1", "W2", "W3"].map((name) => nodeNamed(tab, name));
    await tab.connection.act(
      { do: "isolate", node: w3 },
      { do: "heal" },
      { do: "crash", node: w1 },
      { do: "isolate", node: w2 },
      { do: "speed", node: w3, percent: 50 },
      { do: "quality", latency: [2_000, 3_000] },
    );
    const faults = () => {
      const { config, frame } = viewOf(tab.connection);
      return [config, frame.links, frame.qualities, frame.nodes.map(({ status, worker }) => [status, worker?.speed])];
    };
    await tab.run();
    const before = faults();
    expect(jobsIn(await tab.connection.savedRun())).toHaveLength(2);

    tab.state.paste("Rome,1");
    expect(await tab.run()).toEqual(["Rome 1"]);
    expect(await tab.connection.savedRun()).not.toContain("Oslo");
    expect(faults()).toEqual(before);
  });

  test("a job in another branch is not shared with a new one", async () => {
    const tab = await summing("Oslo,4");
    await tab.run();
    await tab.connection.seek(0, 0);
    await tab.connection.act({ do: "crash", node: nodeNamed(tab, "W1") });
    tab.state.paste("Rome,1");
    await tab.run();
    expect(JSON.stringify(tab.connection.suspend())).not.toContain("Oslo");
  });

  test("an opened run keeps its jobs, and Share names the input of each", async () => {
    const tab = await summing("Oslo,4");
    await tab.run();
    expect(describeSharedJobs([await tab.connection.savedRun()])).toMatch(/its input: a pasted text\.$/);

    const app = { module: { code: SUM, files: { "stop.txt": "the" } } };
    await tab.connection.submit({ app, reduceTasks: 1, inputs: [{ name: "b.csv", text: "Rome,1" }] });
    await tab.openLink(await tab.connection.savedRun());
    expect(describeSharedJobs([await tab.connection.savedRun()])).toMatch(
      /every job.*: a pasted text; b.csv and stop.txt\.$/,
    );
  });
});

describe("a download", () => {
  const RANKING = `const map = (key, line, emit) => emit([-Number(line.split(",")[1])], line.split(",")[0]);
const reduce = (score, names, emit) => names.forEach((name) => emit(name, -score[0]));`;

  const downloaded = async (tab: JobTab, format: "text" | "csv") => {
    await downloadOutput(tab.connection, format);
    const [name, parts = []] = vi.mocked(download).mock.lastCall ?? [];
    return [name, ...(parts.join("").match(/zebra|mango|apple/g) ?? [])];
  };

  test.each(["top-k", "a ranking by score"])("keeps the order that %s has written", async (program) => {
    const tab = await JobTab.open();
    if (program === "top-k") {
      tab.state.chooseProgram(program);
      tab.state.paste("zebra zebra zebra zebra mango mango mango apple apple kiwi");
    } else {
      tab.state.editProgram(RANKING);
      tab.state.paste("apple,2\nzebra,10\nmango,3");
      tab.state.change({ reduceTasks: 1 });
    }
    await tab.run();
    expect(await downloaded(tab, "text")).toEqual(["mapreduce-output.txt", "zebra", "mango", "apple"]);

    tab.state.paste("other");
    expect(await downloaded(tab, "csv")).toEqual(["earlier-mapreduce-output.csv", "zebra", "mango", "apple"]);
  });
});

test.each([
  ["stores.csv", "no table of shops"],
  ["shops.csv", "no table of sales"],
])("a join of only %s is refused", async (name, cause) => {
  const tab = await JobTab.open();
  await tab.drop({ [name]: "1,Harbour" });
  tab.state.chooseProgram("join");
  await expect(tab.state.job()).rejects.toThrow(cause);
});

// Nothing that is typed into an editor is lost without a warning: not by a reload, a second tab, full storage, or
// another text.

import { text as readAll } from "node:stream/consumers";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab, until } from "./support/lab.js";
import { LogsView } from "./support/server-logs.js";
import { cases, test, type Visitor } from "./support/visit.js";

interface Editor {
  readonly name: string;
  readonly hash: string;
  /** Goes to the editor on a page that has just been loaded, and returns its field. */
  open(page: Page): Promise<Locator>;
}

const choose = (page: Page, name: string, option: string) =>
  page.getByRole("combobox", { name, exact: true }).selectOption(option);
const field = (page: Page, name: string) => page.getByRole("textbox", { name, exact: true });
const button = (within: Page | Locator, name: string) => within.getByRole("button", { name, exact: true });

const PROGRAM: Editor = {
  name: "the program of a job",
  hash: "#mapreduce",
  async open(page) {
    await choose(page, "Program", "script");
    return field(page, "Program");
  },
};
const INPUT: Editor = {
  name: "the pasted input of a job",
  hash: "#mapreduce",
  async open(page) {
    await choose(page, "Input", "own");
    return field(page, "Text to run on");
  },
};
const MODEL: Editor = {
  name: "the model of a history",
  hash: "#histories",
  async open(page) {
    await choose(page, "Model", "own");
    return field(page, "Your model in JavaScript");
  },
};
const HISTORY: Editor = {
  name: "a pasted history",
  hash: "#histories",
  open: async (page) => field(page, "History as text"),
};
const PROTOCOL: Editor = {
  name: "a protocol",
  hash: "#protocol=new",
  open: async (page) => field(page, "Program: My protocol"),
};
const STORY: Editor = {
  name: "the story",
  hash: "#learn/write",
  async open(page) {
    // The editor comes with the first text.
    const template = button(page, "Template for a bug report");
    await template.waitFor();
    if (!(await button(page, "Run the story").isVisible())) await template.click();
    return field(page, "Story");
  },
};
const PATTERN: Editor = {
  name: "the log pattern",
  hash: "#logs",
  async open(page) {
    const isReloaded = await page.evaluate(
      () => (performance.getEntriesByType("navigation")[0] as PerformanceNavigationTiming).type === "reload",
    );
    if (!isReloaded) {
      await field(page, "Pasted lines").fill("10:00:01 ship 1 has the helm in watch 4\n");
      await button(page, "Read these lines").click();
    }
    const logs = new LogsView(page);
    await logs.stored();
    await logs.show("Patterns");
    const summary = page.getByText(/^Your log patterns(: none yet| \(\d+\))/);
    await summary.waitFor();
    if (!(await field(page, "Log patterns").isVisible())) await summary.click();
    return field(page, "Log patterns");
  },
};

/** A run that plays would only use the processor. */
const STILL: Visitor = { reducedMotion: "reduce" };

/** Opens an editor, and pauses the run behind it. */
async function opened(editor: Editor, page: Page): Promise<Locator> {
  const text = await editor.open(page);
  await text.waitFor();
  const pause = page.locator("sb-time-bar button.play").filter({ hasText: "Pause" });
  if (await pause.isVisible()) await pause.click();
  return text;
}

/** Types at the beginning, which a code editor draws however long its text is. */
async function type(text: Locator, words: string): Promise<void> {
  await text.press("ControlOrMeta+Home");
  await text.pressSequentially(words);
}

const textOf = (text: Locator) =>
  text.evaluate((one: HTMLElement) => (one instanceof HTMLTextAreaElement ? one.value : one.innerText));

const beginsWith = (text: Locator, start: string) =>
  until(
    () => textOf(text),
    (shown) => shown.startsWith(start),
    `the editor begins with ${start}`,
  );

const asideIn = (page: Page) => page.getByRole("group", { name: /^Version set aside/ });

async function downloaded(note: Locator): Promise<string> {
  const [download] = await Promise.all([note.page().waitForEvent("download"), button(note, "Download").click()]);
  return readAll(await download.createReadStream());
}

/** Fills the real storage to its last character. */
const fillStorage = (page: Page) =>
  page.evaluate(() => {
    for (let [length, step] = [0, 1 << 23]; step >= 1; step >>= 1)
      try {
        localStorage.setItem("filler", "x".repeat(length + step));
        length += step;
      } catch {
        // A smaller step may fit.
      }
  });

for (const editor of cases([PROGRAM], [PROTOCOL, INPUT, MODEL, HISTORY, STORY, PATTERN]))
  test(`${editor.name} survives a reload and a second tab, and full storage is reported`, async ({ arrive }) => {
    const page = await arrive({ ...STILL, hash: editor.hash });
    const address = page.url();
    const text = await opened(editor, page);
    await type(text, "// 1 ");

    const other = await page.context().newPage();
    await other.goto(address);
    const theirs = await opened(editor, other);
    await beginsWith(theirs, "// 1 ");
    await type(theirs, "// 2 ");
    await page.getByText("Another tab has changed this text.").waitFor();
    await other.close();

    // The reload follows the last key at once.
    await type(text, "// 3 ");
    await page.reload();
    await opened(editor, page);
    await beginsWith(text, "// 3 // 1 ");
    const aside = asideIn(page);
    await aside.getByText("Two tabs changed this text.").waitFor();
    await button(aside, "Show").click();
    await aside.getByText("// 2 // 1 ").waitFor();
    await button(aside, "Restore").click();
    await beginsWith(text, "// 2 // 1 ");
    if (editor === HISTORY) await page.getByText("1 earlier text").click();
    expect(await downloaded(aside)).toMatch(/^\/\/ 3 \/\/ 1 /);

    await fillStorage(page);
    await type(text, "// 4 ");
    const warning = page.getByRole("group", { name: "Not saved" });
    await warning.getByRole("alert").waitFor();
    expect(await downloaded(warning)).toMatch(/^\/\/ 4 \/\/ 2 /);
    // All editors draw these notes with the same element.
    if (editor === INPUT) expect(await barriers(page)).toEqual([]);
    await page.evaluate(() => localStorage.removeItem("filler"));
    await type(text, "/");
    await warning.waitFor({ state: "detached" });

    await button(aside, "Discard").click();
    await button(aside, "Really?").click();
    await aside.waitFor({ state: "detached" });
    const stored = await page.evaluate(() => Object.values(localStorage).join());
    expect([stored.includes("/// 4 // 2 "), stored.includes("// 3 ")]).toEqual([true, false]);
  });

test("a tab that is reloaded after another has changed and run its protocol shows the newer text", async ({
  arrive,
}) => {
  const page = await arrive({ ...STILL, hash: "#protocol=new" });
  const text = await opened(PROTOCOL, page);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await (await opened(PROTOCOL, other)).fill('show(() => "newer");');
  await other.getByRole("button", { name: /^N1, newer/ }).waitFor();
  await page.reload();
  await beginsWith(text, 'show(() => "newer");');
});

test("a file sets the typed text aside", async ({ arrive }) => {
  const page = await arrive(STILL);
  const file = (name: string) => ({ name, mimeType: "text/plain", buffer: Buffer.from("\ufeff# é\r\n", "utf16le") });
  for (const [editor, replace] of [
    [PROGRAM, () => page.locator("sb-job-program input[type=file]").first().setInputFiles(file("program.js"))],
    [STORY, () => page.getByLabel("Story file").setInputFiles(file("story.txt"))],
    [MODEL, () => page.getByLabel("JavaScript file").setInputFiles(file("model.js"))],
  ] as const) {
    await page.goto(new URL(editor.hash, page.url()).href);
    const text = await opened(editor, page);
    await type(text, "// 1 ");
    await replace();
    await asideIn(page).getByText("Your earlier text is set aside.").waitFor();
    await beginsWith(text, "# é\n");
    await button(asideIn(page), "Restore").click();
    await beginsWith(text, "// 1 ");
    // What was not typed is not kept.
    expect(await asideIn(page).count()).toBe(0);
  }
});

test("with blocked storage a text outlasts another place, and leaving the page asks first", async ({ arrive }) => {
  const page = await arrive({ ...STILL, hash: MODEL.hash });
  const text = await opened(MODEL, page);
  await page.evaluate(() =>
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new DOMException("Access is denied.", "SecurityError");
      },
    }),
  );
  await type(text, "// 1 ");
  await new Lab(page).go("Server logs");
  await page.goBack();
  await beginsWith(text, "// 1 ");
  await page.getByRole("alert").getByText("This text is not saved.").waitFor();
  const [question] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
  expect(question.type()).toBe("beforeunload");
  await question.dismiss();
});

test("a cluster in an author's page keeps its drafts apart from the laboratory's", async ({ arrive }) => {
  const page = await arrive({ ...STILL, hash: "#protocol=paxos" });
  const paxos = field(page, "Program: Paxos");
  await type(paxos, "// 1 ");
  await button(page, "Restore the original").click();
  await button(asideIn(page), "Restore").click();
  await beginsWith(paxos, "// 1 ");
  const before = await page.evaluate(() => localStorage["splitbrain.protocol/paxos"]);

  await page.goto(new URL("embed.html#controls=editor&panel=mapreduce", page.url()).href);
  await choose(page, "Input", "own");
  await type(field(page, "Text to run on"), "// 2 ");
  await page.locator("split-brain").evaluate((one) => one.setAttribute("story", "#protocol=paxos"));
  await type(paxos, "// 3 ");
  expect(await textOf(paxos)).not.toContain("// 1 ");
  expect(JSON.parse(await page.evaluate(() => localStorage["splitbrain.protocol/paxos"])).text).toBe(
    JSON.parse(before).text,
  );

  await page.goto(new URL(`./${INPUT.hash}`, page.url()).href);
  expect(await textOf(await opened(INPUT, page))).toBe("");
});

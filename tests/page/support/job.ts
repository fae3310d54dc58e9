// A MapReduce job as a person submits and watches it. The column is in view.

import { text as readAll } from "node:stream/consumers";
import type { Locator, Page } from "playwright-core";
import { builtJson } from "./built.js";
import { Lab, until } from "./lab.js";
import type { Arrive, Visitor } from "./visit.js";

/** A word count as a person would write it. */
export const WORD_COUNT = `function map(key, value, emit) {
  for (const word of value.match(/\\p{Alphabetic}+/gu) ?? []) emit(word, "1");
}
function reduce(key, values) {
  return values.length;
}
`;

/** Opens the place MapReduce. */
export async function atJobs(arrive: Arrive, visitor?: Visitor): Promise<{ lab: Lab; jobs: JobPanel }> {
  const lab = new Lab(await arrive({ hash: "#mapreduce", ...visitor }));
  const jobs = new JobPanel(lab.page);
  await jobs.run.waitFor();
  return { lab, jobs };
}

/** How often a word stands in texts that come with the page, counted here. */
export async function occurrences(word: string, texts: "moby-dick" | "addresses"): Promise<number> {
  return builtJson<{ text: string }[]>(texts)
    .flatMap(({ text }) => text.match(/\p{Alphabetic}+/gu) ?? [])
    .filter((one) => one === word).length;
}

export class JobPanel {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  get editor(): Locator {
    return this.page.getByRole("textbox", { name: "Program" });
  }

  /** The column's button, which a phone hides while the editor is open. */
  get run(): Locator {
    return this.page.getByRole("button", { name: /^Run( again)?$/ });
  }

  get equal(): Locator {
    return this.page.getByText("✓ The output equals the sequential run's.").filter({ visible: true }).first();
  }

  /** The failure of the job, or what is wrong with the program before it is one. */
  get problemPanel(): Locator {
    return this.page
      .getByRole("alert")
      .filter({ hasText: /^\s*The (job|program) failed/ })
      .first();
  }

  /** The records of the live preview. */
  get previewed(): Locator {
    return this.page.getByRole("list", { name: "Records and their pairs" }).getByRole("listitem");
  }

  choice(name: "Program" | "Input"): Locator {
    return this.page.getByRole("combobox", { name, exact: true });
  }

  asIn(mode: "lab" | "paper"): Locator {
    return this.page.getByRole("radio", { name: `as in the ${mode}` });
  }

  /** Unfolds the form, which a phone folds at first and after each Run. */
  async showForm() {
    const button = this.page.getByRole("button", { name: "Edit job", expanded: false });
    if (await button.isVisible()) await button.click();
  }

  /** Chooses a program, and with it its sample, unless the input is the user's own. */
  async choose(program: string) {
    await this.showForm();
    const menu = this.choice("Program");
    const listed = await menu.evaluate(({ options }: HTMLSelectElement) =>
      [...options].flatMap(({ value, label }) => [value, label]),
    );
    if (!listed.includes(program)) await menu.selectOption("all");
    await menu.selectOption(program);
  }

  async input(sample: string) {
    await this.showForm();
    await this.choice("Input").selectOption(sample);
  }

  /** Text of one's own, an input for each part. */
  async text(...parts: string[]) {
    await this.input("My own files or text…");
    await this.page.getByRole("textbox", { name: "Text to run on" }).fill(parts.join("\n\n"));
  }

  /** Unfolds Cluster, changes the settings with these labels, and folds it again. */
  async set(settings: Record<string, string | number | boolean>) {
    await this.showForm();
    const cluster = this.page.locator("sb-mapreduce details.cluster");
    await cluster.locator("summary").click();
    for (const [name, value] of Object.entries(settings)) {
      const field = (role: "switch" | "spinbutton" | "combobox") =>
        this.page.locator("sb-mapreduce").getByRole(role, { name, exact: true });
      if (typeof value === "boolean") await field("switch").setChecked(value);
      else if (typeof value === "number") await field("spinbutton").fill(String(value));
      else await field("combobox").selectOption(value);
    }
    await cluster.locator("summary").click();
  }

  /** Opens the view Program. */
  async edit() {
    await this.showForm();
    const edit = this.page.getByRole("button", { name: "Edit", exact: true });
    await edit.or(this.editor).first().waitFor();
    if (await edit.isVisible()) await edit.click();
    await this.editor.waitFor();
  }

  async closeEditor() {
    await this.page.getByRole("button", { name: "Close the editor" }).click();
    await this.editor.waitFor({ state: "hidden" });
  }

  /** Types a program. The view Program stays open. */
  async program(code: string) {
    await this.edit();
    await this.editor.fill(code);
  }

  /** Selects a node in the picture, presses a button of its inspector, and closes that again. */
  async toNode(name: string, button: "Crash" | "Restart") {
    await this.page
      .locator("sb-data-flow")
      .getByRole("button", { name: new RegExp(`^${name}\\b`, "i") })
      .click();
    const inspector = this.page.locator("sb-inspector");
    await inspector
      .getByRole("button", { name: new RegExp(`^${button}`) })
      .first()
      .click();
    await inspector.getByRole("button", { name: "Close the inspector" }).click();
    await inspector.waitFor({ state: "hidden" });
  }

  phase(name: "map" | "reduce"): Locator {
    return this.page.getByRole("progressbar", { name: `${name} tasks done` });
  }

  done(name: "map" | "reduce"): Promise<number> {
    return this.phase(name).evaluate((bar: HTMLProgressElement) => bar.value);
  }

  /** Waits until so many tasks of a phase are done. */
  async reach(name: "map" | "reduce", tasks: number) {
    await until(
      () => this.done(name),
      (now) => now >= tasks,
      `${tasks} ${name} tasks are done`,
    );
  }

  /** How the tasks stand, in words: maps and reduces done, timed out, backups, lost. */
  async tasks(): Promise<string> {
    return (await this.page.getByRole("group", { name: /^Tasks:/ }).getAttribute("aria-label")) ?? "";
  }

  async toTheEnd() {
    await this.page.getByRole("button", { name: "Run to the end" }).click();
    await this.equal.waitFor({ timeout: 240_000 });
  }

  /** Downloads the output, and returns its lines that contain `part`, in order. */
  async lines(part = ""): Promise<string[]> {
    const button = this.page.locator("sb-run-bar").getByRole("button", { name: "Download output" });
    const [download] = await Promise.all([this.page.waitForEvent("download"), button.click()]);
    const lines = (await readAll(await download.createReadStream())).split("\n");
    return lines.filter((line) => line !== "" && line.includes(part)).sort();
  }
}

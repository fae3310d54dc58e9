// The page as a person uses it: its controls are found by role and name, worked by clicks, taps, drags and keys,
// and read by what they show.

import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { builtJson } from "./built.js";
import { idle, until } from "./held-clock.js";

export { until };

export interface Server {
  name: string;
  role: "follower" | "candidate" | "leader" | "crashed" | "paused";
  term: number;
  log: number;
  committed: number;
}

export interface Listing {
  course: { lessons: string[] }[];
  stories: { name: string; title: string; text: string }[];
}

export type Detail = "Raft" | "Console" | "Job" | "History" | "Checks" | "Steps" | "Rules";

/** The places of the navigation, each with the menu that it is in. */
const MENUS = {
  Raft: "Menu",
  "Key/value": "Menu",
  MapReduce: "Menu",
  Learn: "Menu",
  "Go labs": "Your code",
  "JavaScript protocols": "Your code",
  "Server logs": "Analyze",
  Histories: "Analyze",
} as const;

export class Lab {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Waits for the first leader. */
  static async at(page: Page): Promise<Lab> {
    const lab = new Lab(page);
    await lab.leader();
    return lab;
  }

  /** Waits for the first leader, and pauses: for a test that does not need the run to play. */
  static async paused(page: Page): Promise<Lab> {
    const lab = await Lab.at(page);
    await lab.pause();
    return lab;
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole("button", { name, exact: true });
  }

  // ── Reading ────────────────────────────────────────────────────────────────────────────────────────────────────

  get stage(): Locator {
    return this.page.getByRole("group", { name: "The cluster" });
  }

  /** A server's drawing on the stage. */
  server(name: string): Locator {
    return this.stage.getByRole("button", { name: new RegExp(`^${name}, `) });
  }

  /** Every server as the stage names it. */
  async servers(): Promise<Server[]> {
    const names = await this.stage
      .getByRole("button", { name: /^S\d, / })
      .evaluateAll((drawn) =>
        drawn.map((one) => one.querySelector("title")?.textContent ?? one.getAttribute("aria-label") ?? ""),
      );
    return names.map((name) => {
      const [, server = "", role = "", term, log, committed] =
        /^(S\d), ([\w ]+)(?:, (?:on disk )?term (\d+), log (\d+)(?:, committed (\d+))?)?/.exec(name) ?? [];
      return {
        name: server,
        role: role as Server["role"],
        term: Number(term),
        log: Number(log),
        committed: Number(committed),
      };
    });
  }

  /** The leader of the highest term, once there is one that `wanted` accepts. */
  async leader(wanted: (leader: Server) => boolean = () => true): Promise<Server> {
    const find = async () =>
      (await this.servers()).filter((one) => one.role === "leader").sort((a, b) => b.term - a.term)[0];
    const found = await until(find, (one) => one !== undefined && wanted(one), "there is a leader");
    return found as Server;
  }

  /** The timeline's slider, which is hidden while a story leads. */
  get time(): Locator {
    return this.page.getByRole("slider", { name: "Time", includeHidden: true });
  }

  /** The moment shown, in microseconds. */
  async now(): Promise<number> {
    // The screen of a story has no slider.
    const timed = this.time.or(this.page.locator("sb-screen"));
    return timed.evaluate((one) =>
      one instanceof HTMLInputElement ? Number(one.value) : Reflect.get(one, "workspace").connection.view.now,
    );
  }

  /** The number of the current step, which the steps panel marks once routine steps are listed too. */
  async step(): Promise<number> {
    return Number(await this.page.locator("[aria-current=step]").first().getAttribute("data-step"));
  }

  /** Listed steps after `number`, oldest first. */
  async stepsAfter(number: number): Promise<{ number: number; text: string }[]> {
    const rows = await this.page
      .getByRole("list", { name: "Steps" })
      .getByRole("listitem")
      .evaluateAll((items) =>
        items.map((item) => ({
          number: Number(item.getAttribute("data-step")),
          text: (item.textContent ?? "").replace(/\s+/g, " ").trim(),
        })),
      );
    return rows.filter((row) => row.number > number).reverse();
  }

  /** What the logs say of every server's entries. */
  async logs(): Promise<string> {
    return (
      (await this.page
        .getByRole("group", { name: "Logs", exact: true })
        .getByRole("img")
        .first()
        .getAttribute("aria-label")) ?? ""
    );
  }

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Follows a link of the navigation, through its menu if it is in one. */
  async go(place: keyof typeof MENUS) {
    const bar = this.page.getByRole("banner");
    const link = bar.getByRole("link", { name: new RegExp(`^${place}`) });
    await bar.waitFor();
    if (!(await link.isVisible())) await this.openMenu(MENUS[place]);
    await link.click();
  }

  /** Opens a menu of the navigation, or on a phone the one menu that has them all. */
  async openMenu(name: string) {
    await this.page
      .getByRole("banner")
      .getByRole("button", { name: new RegExp(`^(${name}|Menu)$`) })
      .click();
  }

  /** The column beside the picture. */
  get column(): Locator {
    return this.page.getByRole("region", { name: "Tools", exact: true });
  }

  /** The content of an unfolded detail. */
  section(name: Detail): Locator {
    return this.column.getByRole("group", { name, exact: true }).first();
  }

  /** Unfolds a detail of the column. */
  async show(name: Detail) {
    const row = this.column.getByRole("group", { name: "Details", exact: true });
    for (const label of ["Details", name]) {
      const button = row.getByRole("button", { name: label, exact: true });
      if ((await button.getAttribute("aria-expanded")) === "false") await button.click();
    }
  }

  /** Opens a group of controls that is folded for a newcomer, unless it is open. */
  async unfold(name: "Beyond the labs" | "What if a rule is off?" | "More settings") {
    const summary = this.page.locator("summary", { hasText: name });
    if (!(await summary.evaluate((one) => one.closest("details")?.open))) await summary.click();
  }

  /** Opens a story by its address. */
  async openStory(title: string) {
    const story = (await this.listing()).stories.find((one) => one.title.includes(title));
    await this.page.goto(new URL(`#story=${story?.name}`, this.page.url()).href);
    await this.story.getByRole("heading", { name: title }).first().waitFor();
    await this.rests();
  }

  /** Opens the course's first lesson from its card. Learn must be shown, with that card folded. */
  async openFirstLesson() {
    await this.button(/^Lessons and more about Leader election/).click();
    await this.page.getByRole("link", { name: /^A crashed leader is replaced/ }).click();
  }

  /** The stories and the course as the page fetches them. */
  async listing(): Promise<Listing> {
    return builtJson<Listing>("stories");
  }

  /** The screen of the open story, or its card in the column. */
  get story(): Locator {
    return this.page.getByRole("region", { name: "Story", exact: true });
  }

  /** The screen of the open demonstration. */
  get demonstration(): Locator {
    return this.page.getByRole("group", { name: "Demonstration", exact: true });
  }

  /** Starts a demonstration by its button, which may be under “More”. */
  async showMe(title: string) {
    await this.page.getByRole("group", { name: "Show me" }).waitFor();
    if (!(await this.button(title).isVisible())) await this.button("More demonstrations").click();
    await this.button(title).click();
  }

  /** The primary button of a lesson's or a demonstration's stepper. */
  get next(): Locator {
    return this.page.locator("sb-stepper button.primary");
  }

  /** Presses Next up to the conclusion of the open demonstration, and calls `atStop` at every stop. */
  async conclude(atStop: () => Promise<void> = async () => {}) {
    await this.demonstration.waitFor();
    for (;;) {
      await this.rests();
      await atStop();
      if ((await this.next.textContent()) !== "Next") return;
      await this.next.click();
    }
  }

  /** Goes to the next stop of a story without watching the way there. A question is skipped. */
  async skip() {
    const skip = this.story.getByRole("button", { name: "Skip", exact: true });
    await ((await skip.isVisible()) ? skip : this.next).click();
    await this.arrive("sb-narrator, sb-screen");
  }

  /** Jumps to the stop that the story of this element is on its way to. */
  async arrive(selector: string) {
    await this.page.locator(selector).evaluate(async (card) => {
      // The screen may have given way to the task since it was found.
      const { connection } = Reflect.get(card, "workspace") as {
        connection: { story: { arrive(): Promise<void> } | null; refresh(): Promise<void> };
      };
      // The press may still be waiting for the engine.
      await connection.refresh();
      await connection.story?.arrive();
    });
    await this.rests();
  }

  /** The button that plays or pauses, by what it would do now. */
  playButton(name: "Play" | "Pause"): Locator {
    return this.page.locator("sb-time-bar button.play").filter({ hasText: name });
  }

  async pause() {
    // A story or a job pauses by itself, so the look and the click must be one step.
    await this.playButton("Pause").evaluateAll((buttons: HTMLElement[]) => {
      const [button] = buttons;
      if (!button?.textContent?.includes("Pause")) return;
      button.focus();
      button.click();
    });
    await this.rests();
  }

  async play() {
    const before = await this.now();
    await this.playButton("Play").click();
    // What the run waits for may come so soon that it has stopped again.
    await until(
      async () => (await this.playButton("Pause").isVisible()) || (await this.now()) > before,
      Boolean,
      "the run goes on",
    );
  }

  /** Waits until the run plays no more, and shows where it stopped. */
  async rests() {
    const hasStopped = async () => {
      await idle(this.page);
      return (await this.playButton("Play").or(this.page.locator(".screen[aria-busy=false]")).count()) > 0;
    };
    await until(hasStopped, Boolean, "the run stops");
    await idle(this.page);
  }

  /** Moves the slider of a paused run to a moment in microseconds. */
  async goTo(at: number) {
    await this.time.fill(String(at));
    await this.rests();
    expect(await this.now()).toBe(at);
  }

  get speed(): Locator {
    return this.page.getByRole("combobox", { name: "Speed", exact: true });
  }

  /** Ten times real time; a test has no eyes to strain. */
  async fast() {
    if (await this.speed.isVisible()) return void (await this.speed.selectOption({ label: "10×" }));
    await this.page.locator("sb-page").focus();
    for (let level = 0; level < 12; level++) await this.page.keyboard.press(".");
  }

  /** Real time, for what must be met half-way. */
  async realTime() {
    await this.speed.selectOption({ label: "1×" });
  }

  /** Opens Compare from the search, because a run without a branch has no link to it. */
  async compare() {
    await this.page.locator("sb-page").focus();
    await this.page.keyboard.press("ControlOrMeta+k");
    const dialog = this.page.getByRole("dialog", { name: "Search or run a command" });
    await dialog.getByRole("combobox").fill("Compare");
    await dialog.getByRole("option", { name: /This run beside another branch/ }).click();
    await dialog.waitFor({ state: "hidden" });
  }

  /** Shows a view of the run, by its link or, on a phone, from the list. */
  async view(name: "Ring" | "Service" | "Diagram" | "Compare") {
    const list = this.page.getByRole("combobox", { name: "View", exact: true });
    if (await list.isVisible()) await list.selectOption({ label: name });
    else await this.page.getByRole("navigation", { name: "Views" }).getByRole("link", { name }).click();
  }

  /** Chooses from the menu of all faults. */
  async doBreak(item: string) {
    await this.page.getByRole("button", { name: /^More faults/ }).click();
    const wanted = this.page.getByRole("menuitem", { name: new RegExp(`^${item}`) });
    await this.page.getByRole("menu", { name: "More faults" }).waitFor();
    if (!(await wanted.isVisible())) await this.page.getByRole("menuitem", { name: /^All \d+ faults/ }).click();
    await wanted.click();
    await idle(this.page);
  }

  /** Presses a letter as a shortcut. The console would take it as text, and after a button it would do nothing. */
  async shortcut(key: string) {
    const prompt = this.page.getByRole("textbox", { name: "Operation" });
    const frame = this.page.locator("sb-page");
    if (await prompt.isVisible()) await prompt.press("Escape");
    else await frame.press("Tab");
    await frame.press(key);
  }

  /** Starts a new run with these settings, by their labels. */
  async newRun(wanted: Record<string, string>) {
    await this.shortcut("n");
    const dialog = this.page.getByRole("dialog");
    await this.unfold("More settings");
    for (const [label, value] of Object.entries(wanted)) {
      const field = dialog.getByLabel(label, { exact: true });
      if ((await field.evaluate((one) => one.localName)) === "select") await field.selectOption(value);
      else await field.fill(value);
    }
    await dialog.getByRole("button", { name: "Start" }).click();
    await dialog.waitFor({ state: "hidden" });
    await idle(this.page);
  }

  /** Types an operation into the console of a client; the key/value panel is in view. */
  async send(client: string, operation: string) {
    await this.page.getByRole("combobox", { name: "Client", exact: true }).selectOption(client);
    await this.page.getByRole("textbox", { name: "Operation" }).fill(operation);
    await this.page.keyboard.press("Enter");
  }

  /** The console's list of operations. */
  get transcript(): Locator {
    return this.page.getByRole("list", { name: "Transcript" });
  }

  /**
   * Waits until a client's newest operation of that text is answered, and returns the answer as the console prints it.
   */
  async replied(client: string, operation: string): Promise<string> {
    const command = this.page.getByText(`${client}> ${operation}`, { exact: true });
    const answer = this.transcript.getByRole("listitem").filter({ has: command }).last().locator(".answer");
    return until(
      async () => (await answer.allTextContents())[0] ?? "waiting",
      (text) => !text.startsWith("waiting"),
      `${client}'s ${operation} is answered`,
    );
  }

  /** Unfolds the timeline, which then has its lanes and the jump buttons. */
  async showLanes() {
    const button = this.button(/^Larger timeline/);
    const jumps = this.page.getByRole("group", { name: "Jump" });
    await button.waitFor();
    if (!(await jumps.isVisible())) await button.click();
    await jumps.waitFor();
  }

  /**
   * Chooses the kind of event for the jump buttons. A phone has no room for that choice, so there it is made unseen.
   */
  async jumpTo(goal: string) {
    await this.showLanes();
    await this.page.getByRole("combobox", { name: "Jump to", includeHidden: true }).selectOption(goal, { force: true });
  }

  /** Goes back with a button of the timeline; where it came from. */
  async back(button: string): Promise<number> {
    const from = await this.now();
    const [, goal] = /^Previous (\w+)$/.exec(button) ?? [];
    if (goal) await this.jumpTo(goal);
    await this.button(button).click();
    await until(
      () => this.now(),
      (now) => now < from,
      `${button} goes back`,
    );
    await this.rests();
    return from;
  }

  /** Opens the share dialog, reads the link and closes it again. */
  async link(): Promise<string> {
    const share = this.page.getByRole("banner").getByRole("button", { name: "Share" });
    if (!(await share.isVisible())) await this.openMenu("Menu");
    await share.click();
    const field = this.page.getByRole("textbox", { name: "Link to this run" });
    const link = await until(
      () => field.inputValue(),
      (value) => value.includes("#"),
      "the link is made",
    );
    await this.page.getByRole("button", { name: "Close", exact: true }).click();
    return link;
  }
}

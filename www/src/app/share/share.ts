// The dialog that shares a run as a link, a QR code, a file or a figure, and opens files.

import { bytes, count, errorText, inWords, seconds, sentence } from "@splitbrain/shared/format.js";
import type { CheckedSolution } from "@splitbrain/shared/internal/extras.js";
import { encode, isReachable, MAX_QR_LENGTH, PREFIX, ShareError, STORY } from "@splitbrain/shared/link.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { tracked } from "../../engine/clock.js";
import { ruleAddress } from "../../engine/rule-stories.js";
import { savedRunsOfBranches } from "../../engine/session-run.js";
import { canShare, withBranches } from "../../engine/shared-branches.js";
import { copyHandout } from "../../features/lessons/handout.js";
import { asSolution, storyLink, verdictText } from "../../features/lessons/homework.js";
import { ownStory } from "../../features/lessons/own-story.js";
import { checkSolution, tryTask } from "../../features/lessons/program.js";
import { describeEarlierJob, describeSharedJobs } from "../../features/mapreduce/shared-jobs.js";
import { jobStateOf } from "../../features/mapreduce/state.js";
import { FIGURE_PICTURES, type StoryPicture } from "../../model/emphasis.js";
import { addressOf, sharedAddress, withPlace } from "../../model/places.js";
import { Dialog } from "../../ui/dialog.js";
import { copyOrShow } from "../../ui/dom/copy.js";
import { download, fileOf, send } from "../../ui/dom/dom.js";
import { withCode } from "../../ui/dom/inline-code.js";
import { drawFileButton } from "../../ui/files/button.js";
import { LIMITS } from "../../ui/files/limits.js";
import { readText } from "../../ui/files/read.js";
import { tabs } from "../../ui/style/tabs.js";
import { emphasisOf } from "../shell/emphasis.js";
import type { Workspace } from "../workspace.js";
import type { SharedRun } from "./figure-maker.js";

const drawError = (error: unknown): TemplateResult => html`${withCode(sentence(errorText(error)))}`;

const TABS = [
  ["Link", "Send this run as a link or a file"],
  ["Figure", "Put what you see into your own page, or save it as an image"],
] as const;
type Tab = (typeof TABS)[number][0];

@customElement("sb-share")
export class Share extends Dialog {
  static override styles = css`
    ${tabs}
    /* Its top is fixed, so that the buttons stay in place when the preview changes its height. */
    dialog {
      --top: max(16px, 50dvh - 360px);
      margin-top: calc(var(--top) / var(--zoom));
      max-height: calc((100dvh - var(--top) - 16px) / var(--zoom));
    }
    dialog:has(sb-figure-maker) {
      width: min(1000px, (100vw - 24px) / var(--zoom, 1));
    }
    .inside,
    [role="tabpanel"] {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 12px;
    }
    .inside {
      padding-top: 0;
    }
    .status p,
    .status ul {
      margin: 0 0 4px;
    }
    .status a {
      color: var(--accent);
    }
    .jobs {
      overflow-wrap: anywhere;
    }
    .link {
      display: flex;
      flex-wrap: wrap;
      gap: 12px;
    }
    .link > :last-child {
      flex: 1 1 220px;
      display: grid;
      gap: 8px;
      align-content: start;
    }
    sb-qr {
      flex: none;
      width: 176px;
      height: 176px;
    }
  `;

  protected readonly heading = "Share this run";
  @property({ attribute: false }) workspace!: Workspace;
  @state() private tab: Tab = "Link";
  @state() private run: SharedRun | null = null;
  @state() private link: string | null = null;
  /** The verdict on the run, if the link opens it under a task. */
  @state() private verdict: CheckedSolution | null = null;
  /** Whether the reader has asked for the run of free play, although their solved task waits. */
  @state() private sharesFreePlay = false;
  @state() private addressOfStop: string | null = null;
  @state() private holdsAllBranches = false;
  /** A sentence on the inputs that the run gives away; empty if it has no job. */
  @state() private jobs = "";
  @state() private problem: string | null = null;
  @state() private status: string | TemplateResult = "";

  /** Opens the dialog, pauses the run and makes a new link to it. The element for the QR code is loaded meanwhile. */
  override show() {
    this.tab = "Link";
    this.#begin(false);
    super.show();
    // If the module for the QR code cannot be fetched, the dialog still shows the link.
    void tracked(import("../../ui/qr.js")).catch(() => {});
  }

  /** Forgets the previous link, and begins to make the next one. */
  #begin(sharesFreePlay: boolean): void {
    this.sharesFreePlay = sharesFreePlay;
    this.run = null;
    this.link = null;
    this.verdict = null;
    this.addressOfStop = null;
    this.holdsAllBranches = false;
    this.jobs = "";
    this.problem = null;
    this.status = "";
    void this.#makeLink();
  }

  /** Pauses the run and encodes it into `link`. If that fails, `problem` says why. */
  async #makeLink() {
    this.connection.pause();
    try {
      const savedRun = await this.connection.savedRun();
      const run = this.connection.suspend();
      this.jobs = describeSharedJobs(run ? savedRunsOfBranches(run) : []);
      const { pictures, story } = this.workspace;
      const solution = await this.#asSolution(savedRun);
      this.verdict = solution?.verdict ?? null;
      const placed = this.#withPlace(savedRun);
      const [code, view] = await Promise.all([encode(placed), this.#shown()]);
      const whole = solution ? null : this.#withBranches(placed);
      // A link that is too long fails here. It then holds the current branch.
      const codeOfAll = whole ? await encode(whole).catch(() => null) : null;
      this.holdsAllBranches = codeOfAll !== null;
      const { picture, ...emphasis } = view;
      const address = sharedAddress(
        codeOfAll ?? code,
        pictures.areRowsShown ? undefined : (pictures.chosen ?? (story?.shows.picture && pictures.shown)),
        emphasis,
      );
      this.run = { script: savedRun, link: PREFIX + code, view };
      this.addressOfStop = await this.#findAddressOfStop();
      this.link = solution
        ? await storyLink(solution.run)
        : `${location.origin}${location.pathname}${location.search}${this.addressOfStop ?? address}`;
    } catch (error) {
      this.problem =
        error instanceof ShareError ? error.message : "The link could not be made. Save the run as a file instead.";
    }
  }

  /** Returns the run with its task, and the verdict that its recipient will get; null unless the reader has begun a task. */
  async #asSolution(savedRun: string): Promise<{ run: string; verdict: CheckedSolution } | null> {
    const { lastStory: story, place } = this.workspace;
    const listed = story?.context.listed;
    const task = story?.task;
    const { view } = this;
    if (!place || !listed || !task || !view || this.sharesFreePlay) return null;
    const isUnderWay = task.attempt.is === "tried" && !task.left && story.isTask(view) && task.hasBegun(view);
    const attempted = task.solution?.script ?? (isUnderWay ? savedRun : null);
    if (attempted === null) return null;
    // A task that cannot be homework has a plain link.
    const run = await asSolution(listed, attempted).catch(() => null);
    return run === null ? null : { run, verdict: await checkSolution(listed, run) };
  }

  get #branchCount(): number {
    return this.view?.branches.length ?? 1;
  }

  /** An embedded cluster is in no place. */
  #withPlace(savedRun: string): string {
    const { place, system } = this.workspace;
    return withPlace(savedRun, place && system);
  }

  /** Adds all branches to `savedRun`; null if there is only one, or if they are too many or too large. */
  #withBranches(savedRun: string): string | null {
    const branches = this.connection.suspend()?.branches ?? [];
    if (branches.length < 2 || !canShare(savedRun, branches)) return null;
    const whole = withBranches(savedRun, branches);
    return new Blob([whole]).size <= LIMITS.run.bytes ? whole : null;
  }

  /** Returns the address of the narration at the stop that is shown; null in free play. */
  async #findAddressOfStop(): Promise<string | null> {
    const { connection, story, opener, isQuiet } = this.workspace;
    const { view } = connection;
    if (!isQuiet || !story || !view) return null;
    // Only the story of a rule has an address for its second run.
    const { shownRule, isSecondRun, text } = story.context.listed ?? {};
    if (isSecondRun && !shownRule) return null;
    // A story from the editor was opened without an address.
    const ownLink = async () => (text && text === ownStory.lastRun ? STORY + (await encode(text)) : opener.link);
    const link = shownRule ? ruleAddress(shownRule, isSecondRun) : await ownLink();
    return link ? addressOf({ place: "lesson", link, stop: story.shownStop(view) + 1 }) : null;
  }

  protected override enter() {
    if (this.tab === "Link") super.enter();
  }

  protected body() {
    const tabs = TABS.map(([tab, title]) => {
      const isOpen = tab === this.tab;
      return html`<button role="tab" title=${title} aria-selected=${isOpen} tabindex=${isOpen ? 0 : -1}
        @click=${() => this.#choose(tab)}>${tab}</button>`;
    });
    return html`<div class="tabs" role="tablist" aria-label="Ways to share" @keydown=${this.#onTabKey}>${tabs}</div>
      <div role="tabpanel" aria-label=${this.tab}>${this.tab === "Link" ? this.#drawLinkTab() : this.#drawFigureTab()}</div>`;
  }

  #onTabKey({ key }: KeyboardEvent) {
    if (key !== "ArrowLeft" && key !== "ArrowRight") return;
    const other = this.renderRoot.querySelector<HTMLElement>('[aria-selected="false"]');
    other?.focus();
    other?.click();
  }

  #choose(tab: Tab) {
    this.tab = tab;
    if (tab === "Figure")
      tracked(import("./figure-maker.js")).catch((error: unknown) => {
        this.tab = "Link";
        this.status = errorText(error);
      });
  }

  #drawFigureTab() {
    if (this.problem) return html`<p class="warn" role="alert">A figure needs the run's link. ${this.problem}</p>`;
    return this.run
      ? html`${this.addressOfStop ? nothing : this.#drawJobs()}<sb-figure-maker .workspace=${this.workspace} .run=${this.run}>Loading…</sb-figure-maker>`
      : "Packing the run…";
  }

  #drawJobs() {
    if (!this.jobs) return nothing;
    const { difference } = jobStateOf(this.connection).form;
    return html`<p class="jobs">${this.jobs} ${difference ? html`<b class="warn">${describeEarlierJob(difference)}</b>` : nothing}</p>`;
  }

  #describeLink() {
    if (this.verdict)
      return html`The link opens your ${this.verdict.solved ? "solution" : "run"} under its task, and the recipient's page replays it to check it.
        <b class=${this.verdict.solved ? "good" : "warn"}>${withCode(verdictText(this.verdict))}</b>`;
    if (this.addressOfStop)
      return html`The link opens this narration at the stop that is shown.
        If you wrote the story, the link reveals its text, with any program, input and solution.`;
    return html`The link holds the cluster, its seed and all actions${this.holdsAllBranches ? `, in each of its ${this.#branchCount} branches` : ""}.
      It opens paused at ${seconds(this.view?.now ?? 0)}, and replays identically for every reader.
      ${this.view?.config.protocol ? "It includes the running program, which the recipient can review before it runs." : nothing}`;
  }

  /** In free play beside a waiting task, says which of the two runs the link has, and offers the other. */
  #drawWaitingTask() {
    const task = this.connection.waitingStory?.task;
    if (!task?.left) return nothing;
    const warning = html`<b class="warn">This link has your free play, and not your task.</b>`;
    if (!task.solution)
      return task.attempt.is === "tried"
        ? html`<p>${warning} To hand that in, go back to the task first.</p>`
        : nothing;
    const { sharesFreePlay } = this;
    return html`<p>${sharesFreePlay ? warning : "What you have done in free play is not part of it."} <button class="link"
      aria-disabled=${!this.link && !this.problem} @click=${() => (this.link || this.problem) && this.#begin(!sharesFreePlay)}
      >${sharesFreePlay ? "Share your solution" : "Share the free play"} instead</button></p>`;
  }

  /** Draws the link, a warning if rules of the run are switched off, and the buttons that copy, save or open a run. */
  #drawLinkTab() {
    // The rules of free play say nothing about a solution.
    const off = this.verdict && !this.workspace.story ? [] : (this.view?.frame.rulesOff ?? []);
    const names = off.map((rule) => inWords(rule).toLowerCase()).join(", ");
    return html`
      <p>${this.#describeLink()}</p>
      ${this.#drawWaitingTask()}
      ${this.addressOfStop ? nothing : this.#drawJobs()}
      ${
        off.length > 0
          ? html`<p class="warn">This run has ${off.length === 1 ? "a rule" : "rules"} switched off: ${names}.
              The link shows this warning too.</p>`
          : nothing
      }
      ${this.#drawLeftOut()}
      ${this.problem ? html`<p class="warn" role="alert">${this.problem}</p>` : this.#drawLink()}
      <div class="row">
        <button class="primary" ?disabled=${!this.link} @click=${this.#copy}>Copy link</button>
        <button @click=${this.#save}>Save as file</button>
        ${drawFileButton({ label: "Open a file…", name: "Run file", accept: "application/json,.json" }, (event) => this.#openFile(event))}
      </div>
      ${this.#drawHomework()}
      <p>You can also add narration to this run: <button
        class="link"
        title="Writes all actions as a story, and opens its editor"
        @click=${this.#makeStory}
      >Make this a story</button></p>
      <div class="soft status" role="status">${
        this.status || (this.link ? `${bytes(this.link.length)}. Nothing is sent anywhere.` : "")
      }</div>`;
  }

  #drawHomework() {
    const { connection, story, place } = this.workspace;
    const listed = story?.context.listed;
    if (!place || !listed || !story.goal?.solution || this.verdict) return nothing;
    const copy = async () => {
      this.status = "Trying the task…";
      this.status = await copyHandout(tryTask(connection, listed)).catch(drawError);
    };
    return html`<p>To set this story's task, hand it out without the solution: <button class="link"
      title="A link to the story and its task, without the solution" @click=${copy}>Copy link for homework</button></p>`;
  }

  #drawLeftOut() {
    if (!this.link || this.verdict || this.holdsAllBranches || this.#branchCount < 2 || this.addressOfStop)
      return nothing;
    const others = count(this.#branchCount - 1, "other branch", "other branches");
    return html`<p class="warn">The link has room only for the current branch, and leaves out ${others}. A file can hold more.</p>`;
  }

  #drawLink() {
    const { link } = this;
    return html`<div class="link">
      ${link && link.length > MAX_QR_LENGTH ? nothing : html`<sb-qr .address=${link ?? ""}></sb-qr>`}
      <div><label class="field">Link
        <input
          readonly
          aria-label="Link to this run"
          .value=${link ?? "Packing the run…"}
          @focus=${(event: Event) => (event.target as HTMLInputElement).select()}
        /></label>
      ${isReachable(location) ? nothing : html`<p class="warn">This link works only on this computer. For other people, host the page or send a file.</p>`}
      ${link ? html`<p class="soft">${qrHint(link)}</p>` : nothing}</div></div>`;
  }

  async #shown(): Promise<StoryPicture> {
    const { areRowsShown, shown } = this.workspace.pictures;
    const picture = areRowsShown ? "logs" : FIGURE_PICTURES.find((name) => name === shown);
    return { picture, ...(await emphasisOf(this.workspace)) };
  }

  async #makeStory() {
    const view = await this.#shown();
    this.close();
    send(this, "sb-go", "#learn/write");
    await ownStory.write(this.connection, view);
  }

  async #copy() {
    this.status = await copyOrShow(this.link ?? "", "Link to copy");
  }

  async #save() {
    // The connection has shown any error as a notice.
    const savedRun = await this.connection.savedRun().catch(() => null);
    if (savedRun === null) return;
    const solution = await this.#asSolution(savedRun).catch(() => null);
    const placed = this.#withPlace(savedRun);
    const whole = solution?.run ?? this.#withBranches(placed);
    const { config, now } = this.view ?? { config: { seed: 0 }, now: 0 };
    const subject = solution
      ? `solution-${this.workspace.lastStory?.title.toLowerCase().replaceAll(/[^\p{L}\d]+/gu, "-")}`
      : `splitbrain-${config.seed}`;
    download(`${subject}-${Math.round(now / 1000)}ms.json`, [whole ?? placed], "application/json");
    const hasLeftOut = this.#branchCount > 1 && !whole;
    const saved = solution ? `Saved. ${verdictText(solution.verdict)}` : "Saved.";
    this.status = hasLeftOut ? "Saved with the current branch only: the others are too many or too large." : saved;
  }

  /**
   * Closes the dialog and opens the chosen file as a run. If the file is too large or unreadable, shows the reason
   * instead.
   */
  async #openFile(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      const text = await readText(file, LIMITS.run);
      this.close();
      if (this.workspace.place) return send(this, "sb-open-run", { file, text });
      // The connection has shown any error as a notice.
      await this.connection.openSavedRun(text).catch(() => {});
    } catch (error) {
      this.status = errorText(error);
    }
  }
}

/** Returns the hint beside the QR code: how to use the code, or why this link has none. */
function qrHint(link: string): string {
  const [most, length] = [MAX_QR_LENGTH, link.length].map((one) => one.toLocaleString("en"));
  if (link.length > MAX_QR_LENGTH)
    return `A QR code holds ${most} characters, and this link has ${length}. Send the link, or save the run as a file.`;
  return isReachable(location) ? "Scan the QR code to open the run on a phone. Click it to enlarge it." : "";
}

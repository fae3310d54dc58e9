// `panel="code"`: a figure of an author's job, whose code and input the reader changes and runs again.

import { cut } from "@splitbrain/shared/format.js";
import type { JobInput } from "@splitbrain/shared/internal/engine.js";
import { unknownWord } from "../../engine/unknown-word.js";
import type { OpenStory } from "../../features/lessons/open-story.js";
import { EditableJob } from "../../features/mapreduce/editable-job.js";
import type { LeftOut, Problem } from "../../model/job.js";
import { prefersReducedMotion } from "../../ui/dom/dom.js";
import { wordsOf } from "../embed/commands.js";
import type { Emit } from "../embed/embedded.js";
import { Figure } from "../figure/figure.js";
import { CodePanelView } from "./view.js";

/** After Run, the records pass through the picture in this many real milliseconds. */
const REPLAY_MS = 2_000;
/** The number of characters of the output that are shown beside Run. */
const MAX_OUTPUT = 300;
/** The commands that work as in any figure. An action would leave the reader with a run that nothing pauses. */
const FIGURE_COMMANDS = ["follow", "open", "play", "pause"];

/** What has come of a version of the job. */
interface Outcome {
  readonly job: JobInput;
  readonly problem?: Problem;
  /** The first lines of the output, if the job is done. */
  readonly output?: readonly string[];
  readonly leftOut?: LeftOut;
  readonly printed: readonly string[];
}

export const embed = (element: Element, emit: Emit, states: CustomStateSet): CodePanel =>
  new CodePanel(element, new CodePanelView(), emit, states);

export class CodePanel extends Figure {
  /** It is null until the story is open, and the reader has given any consent that it needs. */
  job: EditableJob | null = null;
  isRunning = false;
  #outcome: Outcome | null = null;
  #shows: OpenStory["shows"] = {};

  /** The outcome of the texts that the reader sees; null if they have not run. */
  get outcome(): Outcome | null {
    const isCurrent = JSON.stringify(this.#outcome?.job) === JSON.stringify(this.job?.version("text"));
    return isCurrent ? this.#outcome : null;
  }

  protected override start(): Promise<void> {
    this.job = null;
    return super.start();
  }

  /** A reader's stored text waits for Run, because it may never end. */
  protected override async adopt(): Promise<void> {
    const { connection, workspace } = this;
    connection.pause();
    await workspace.selection.storyApplied;
    const { story, recorded, draftScope } = connection;
    this.#shows = story?.shows ?? {};
    this.job = new EditableJob(recorded ?? "", `${draftScope} ${story?.title ?? ""}`);
    await this.#show(this.job, "original");
  }

  protected override async run(text: string): Promise<void> {
    const [word, rest] = wordsOf(text);
    if (FIGURE_COMMANDS.includes(word)) return super.run(text);
    if (word !== "run" && word !== "restore")
      throw await unknownWord("a command of the panel “code”", word, ["run", "restore", ...FIGURE_COMMANDS]);
    if (rest) throw new Error(`The panel “code” has only its own job. Write “${word}” alone.`);
    if (!this.job) throw this.whyNotReady();

    this.connection.dismiss();
    if (word === "restore") this.job.restore();
    await this.#show(this.job, word === "run" ? "text" : "original");
    if (word === "run" && this.outcome?.output && !prefersReducedMotion()) await this.#replay();
  }

  /** Runs a version of the job, and draws its end. A mistake of the reader leaves the last picture. */
  async #show(editable: EditableJob, version: "text" | "original"): Promise<void> {
    const { connection, workspace } = this;
    const job = editable.version(version);
    this.isRunning = true;
    workspace.requestUpdate();
    try {
      const problem = await connection.jobs.tryJob(job);
      const printed = await editable.printed(connection, job);
      if (!problem || version === "original") await this.#draw(editable, job);
      this.#outcome = { job, printed, ...(problem ? { problem } : await this.#result(job)) };
    } finally {
      this.isRunning = false;
      workspace.requestUpdate();
    }
  }

  async #draw(editable: EditableJob, job: JobInput): Promise<void> {
    const { connection } = this;
    this.#outcome = null;
    this.hide();
    await editable.run(connection, job);
    await this.present({ stops: [], panel: null, shows: this.#shows }, connection.view?.frame.moment ?? null);
  }

  async #result({ skipBadRecords }: JobInput): Promise<Pick<Outcome, "output" | "leftOut">> {
    const problems = skipBadRecords ? await this.connection.jobs.problems() : null;
    return { output: await this.#firstLines(), leftOut: problems?.leftOut };
  }

  async #firstLines(): Promise<string[] | undefined> {
    const output = await this.connection.jobOutput();
    if (!output) return undefined;
    const text = output.files.map((file) => file.text).join("");
    return cut(text, MAX_OUTPUT).split("\n").filter(Boolean);
  }

  async #replay(): Promise<void> {
    const { playback, connection } = this;
    if (!playback) return;
    const submitted = { at: connection.view?.frame.job?.submittedAt ?? 0 };
    await playback.seek(playback.pacing.msAt(submitted), submitted);
    playback.playTo(playback.pacing.duration, REPLAY_MS);
  }
}

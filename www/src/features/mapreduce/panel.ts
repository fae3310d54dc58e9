// The MapReduce panel: a form for a job, its progress, its attempts over time, the workers, and the output.

import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Job, JobInput } from "splitbrain";
import { fractionDone, keyOf } from "../../model/jobs.js";
import { isClaiming, isInCharge, type View } from "../../model/view.js";
import type { Theme } from "../../ui/style/palette.js";
import { fieldsOf } from "./fields.js";
import type { JobForm } from "./form.js";
import { inOrder, type Output, outputView } from "./output.js";
import {
  countersView,
  diedView,
  type JobActions,
  progressLook,
  progressView,
  type Wait,
  waitingView,
} from "./progress.js";
import { workersLook, workersView } from "./workers.js";
// The stage draws a job with this file, which is then there without a network too.
import "../stage/tiles.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import "./chart.js";
import "./files.js";
import "./form.js";

/** “Run to the end” stops after this much virtual time, in microseconds. */
const MAX_RUN_TIME = 600_000_000;

/**
 * Returns what must happen before a coordinator can hand out tasks: the job gets its number, the standby takes over, or a coordinator is
 * restarted. Returns null if there is nothing to wait for.
 */
function waitsFor({ config, frame }: View): Wait | null {
  // A submitted job is “claiming” until its coordinator has got a number for it through the servers' log.
  if (isClaiming(frame)) return "number";
  if (config.coordinator !== "replicated" || isInCharge(frame)) return null;
  return frame.nodes.some(({ kind, status }) => kind === "coordinator" && status !== "down") ? "standby" : "restart";
}

/** Returns true if the job has failed, if its output was compared with a sequential run's, or if there is no job. */
const hasVerdict = (job: Job | null) =>
  job === null || job.phase === "failed" || (job.phase === "done" && job.equal !== null);

@customElement("sb-mapreduce")
export class MapReduce extends Panel {
  static override styles = [
    progressLook,
    workersLook,
    css`
      .counters {
        width: auto;
      }
      .counters .number {
        padding-left: 16px;
      }
      pre {
        margin: 8px 0;
      }
    `,
  ];

  @property() theme: Theme = "light";
  @state() private output: { jobKey: string; result: Output } | null = null;
  @state() private searchText = "";
  @query("sb-job-form") private form!: JobForm | null;
  #isFetchingOutput = false;
  /** Whether a job was submitted that is not in view yet. */
  #submitted = false;

  /** Stops asking the engine for the attempts at the job's tasks, since the chart is no longer shown. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    this.connection.attempts = false;
  }

  /** Asks the engine to include the attempts at the job's tasks in each view, because the chart needs them. */
  protected override willUpdate() {
    if (this.connection.attempts) return;
    this.connection.attempts = true;
    void this.connection.refresh();
  }

  override render() {
    if (this.view.frame.protocol) return onlyRaft("MapReduce jobs");
    const { connection, view } = this;
    const { job, nodes } = view.frame;
    if (!nodes.some((node) => node.kind === "worker")) {
      return drawEmpty(
        "This cluster has no MapReduce workers. Start a new run (n) with some: four are enough to count the words of a book.",
      );
    }
    const wait = waitsFor(view);
    return html`${wait ? waitingView(wait, this.#actions) : nothing}${job ? this.#job(job) : wait ? nothing : this.#drawLostJob()}
      <section><sb-job-form .connection=${connection} .job=${job} ?claiming=${wait === "number"} @submitted=${this.#onSubmitted}></sb-job-form></section>
      ${job ? nothing : workersView(view, connection)}`;
  }

  async countWords(): Promise<void> {
    await this.updateComplete;
    await this.form?.countWords();
  }

  /** Draws a job: its progress, output, chart of attempts, workers, counters and files. */
  #job(job: Job) {
    const { connection, view, theme } = this;
    return html`${progressView(view, job, this.#actions)}${this.#output(job)}
      <section><sb-job-chart .connection=${connection} .view=${view} .job=${job} .theme=${theme}></sb-job-chart></section>
      ${workersView(view, connection)}${countersView(job)}
      <section><sb-job-files .connection=${connection} .view=${view}></sb-job-files></section>`;
  }

  /** Explains that the coordinator is down, or that its crash lost the job. A standby is ignored. */
  #drawLostJob() {
    const { config, frame, marks } = this.view;
    const coordinators = frame.nodes.filter((node) => node.kind === "coordinator");
    const replicated = config.coordinator === "replicated";
    // A coordinator's `died` is the number of the job that its crash has lost, until it accepts another job.
    const died = coordinators.some(({ coordinator }) => coordinator?.seat !== "standby" && coordinator?.died);
    // A coordinator that is down cannot report whether it had a job.
    const down = !replicated && coordinators.some(({ status }) => status === "down");
    if (!died && !down) return nothing;
    const crash = marks.findLast((mark) => mark.action === "crash" && coordinators.some(({ id }) => id === mark.node));
    // If the form has submitted a job, the crash is taken to have lost it.
    const { last } = fieldsOf(this.connection);
    return diedView(died || last !== null, replicated, crash?.at ?? null, this.#actions.resubmit);
  }

  get #actions(): JobActions {
    const { last } = fieldsOf(this.connection);
    return {
      // The user has refused to let the programs in this run execute.
      refused: this.connection.programs === "refuse",
      runToEnd: () => this.#runToEnd(),
      edit: (code) => void this.form?.edit(code),
      resubmit: last && (() => void this.#resubmit(last)),
    };
  }

  /** Submits the last job again. If a coordinator is down, it is restarted first. */
  async #resubmit(last: JobInput) {
    const down = this.view.frame.nodes.find(({ kind, status }) => kind === "coordinator" && status === "down");
    if (down) await this.connection.act({ do: "restart", node: down.id }).catch(() => {});
    await this.form?.submit(last).catch(() => {});
  }

  /** Notes that the form has submitted a job, so that `updated` scrolls to its progress. */
  readonly #onSubmitted = () => {
    this.#submitted = true;
    this.requestUpdate();
  };

  /** Scrolls to the progress of a new job, which stands above the form. */
  protected override updated() {
    // `keyOf` identifies a view's job. The panel's view can lag behind the connection's, so this waits until both have the same job.
    if (!this.#submitted || !this.connection.view || keyOf(this.view) !== keyOf(this.connection.view)) return;
    this.#submitted = false;
    // If the section is taller than the column, its heading and bars matter most.
    for (const part of ["section", "h2"]) this.renderRoot.querySelector(part)?.scrollIntoView({ block: "nearest" });
  }

  /** Runs as fast as possible until the job has its verdict, or every coordinator is down, for at most `MAX_RUN_TIME`. */
  #runToEnd() {
    void this.connection.runUntil(
      "Running the job",
      (view) => [null, "restart"].includes(waitsFor(view)) && hasVerdict(view.frame.job),
      MAX_RUN_TIME,
      (view) => fractionDone(view.frame.job),
    );
  }

  // ── The output ─────────────────────────────────────────────────────────────────────────────────────────────────

  #output(job: Job) {
    if (job.phase !== "done") return nothing;
    if (this.output?.jobKey !== keyOf(this.view)) {
      void this.#fetchOutput(keyOf(this.view));
      return html`<section><p class="soft">Reading the output…</p></section>`;
    }
    return outputView(this.output.result, this.searchText, (sought) => {
      this.searchText = sought;
    });
  }

  /** Fetches and sorts the job's output. `wanted` is the key of the job; if another job is shown by then, the panel is redrawn. */
  async #fetchOutput(wanted: string) {
    if (this.#isFetchingOutput) return;
    this.#isFetchingOutput = true;
    try {
      const result = await this.connection.jobOutput();
      // The output belongs to the job that is in view when the answer arrives, which may be another one than before.
      const jobKey = this.connection.view ? keyOf(this.connection.view) : "";
      if (result) this.output = { jobKey, result: inOrder(result) };
      if (jobKey !== wanted) this.requestUpdate();
    } catch {
      // A notice says what went wrong. The panel asks again when it is next drawn.
    } finally {
      this.#isFetchingOutput = false;
    }
  }
}

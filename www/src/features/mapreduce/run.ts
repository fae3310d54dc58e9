// What the buttons Run, Run to the end and Cancel do.

import { errorText, list } from "@splitbrain/shared/format.js";
import type { Config, JobInput } from "@splitbrain/shared/internal/engine.js";
import { splitSizes } from "@splitbrain/shared/jobs/plan.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { joinSplits } from "@splitbrain/shared/jobs/splits.js";
import { type Connection, Handled } from "../../engine/connection.js";
import { savedRunsOfBranches } from "../../engine/session-run.js";
import { Cancelled, EngineLost } from "../../engine/watchdog.js";
import { fractionDone } from "../../model/jobs.js";
import { isInCharge, type View } from "../../model/view.js";
import { activeFaultsIn, slowWorkersIn } from "./active-faults.js";
import {
  breakdownOf,
  clusterOf,
  configFor,
  hasStretched,
  isSameCluster,
  isUnderWay,
  timeoutChoiceOf,
} from "./cluster.js";
import { inputLoaderOf } from "./input/input-loader.js";
import { differenceBetween } from "./job-difference.js";
import { moduleOf } from "./job-draft.js";
import { jobsIn } from "./saved-jobs.js";
import { jobStateOf, type Submission } from "./state.js";

/** “Run to the end” stops after this much virtual time, in microseconds. */
const MAX_RUN_TIME = 3_600_000_000;
/** A job waits this long for a replicated coordinator to take charge. */
const MAX_START_TIME = 20_000_000;
/** Before submission, a program is checked on an input of up to this many characters, and otherwise on some lines. */
const MAX_CHECKED_LENGTH = 20_000;
const COST_OF_A_SPLIT = 1_000;
const SAMPLE_LINES = 50;

interface How {
  /** Goes straight to the result. */
  readonly toEnd?: boolean;
  /** Submits the job although its program has failed in the check before submission. */
  readonly anyway?: boolean;
}

/** Submits the draft and plays. Returns false if it was refused; the state's `submission` or a notice then says why. */
export async function runDraft(connection: Connection, { toEnd = false, anyway = false }: How = {}): Promise<boolean> {
  const state = jobStateOf(connection);
  if (state.submission.kind === "preparing") return false;
  if (connection.busy) connection.cancel();
  const { cancellations } = connection;
  const playback = connection.deferPlayback();
  const begin = (step: string) => {
    // Cancel does not interrupt a short call of the engine.
    if (connection.cancellations !== cancellations) throw new Handled(new Cancelled());
    state.report({ kind: "preparing", step });
  };
  begin("Reading the input");
  // The notice about an opened program would take the room of the progress bar.
  if (state.isPython) connection.dismiss();
  // The user may correct the program while it is tried. Its error is then no longer reported.
  let tried = state.draft;
  try {
    if (!(await inputLoaderOf(connection).finished())) throw new Error("Your files were not read.");
    // A run that is still being opened is the one that the user means.
    await connection.refresh();
    const opened = connection.view?.opened;
    // Downloading and splitting the input belong to this step. The state keeps the splits.
    await state.job();

    begin("Trying the program");
    tried = state.draft;
    const { job } = await checkedJob(connection);
    const problem = anyway ? null : await tryProgram(connection, job);
    if (problem) {
      state.report(state.draft === tried ? problem : { kind: "none" });
      return false;
    }

    begin("Submitting the job");
    const config = await configOfDraft(connection, job);
    // The view is up to date only when the engine has finished what it was asked before.
    await connection.refresh();
    if (connection.view?.opened !== opened) throw new Error("Another run was opened meanwhile.");
    const isStretched = hasStretched(state.draft, viewOf(connection).config, config);
    state.form.adopt();
    const remark = await prepareCluster(connection, job, config);
    const stretchedTimeout = (isStretched && config.taskTimeout) || null;
    if (stretchedTimeout !== state.draft.stretchedTimeout) state.change({ stretchedTimeout });
    state.submitting();
    await connection.submit(job);
    await storeInputByHand(connection);
    state.report({ kind: "none" });
    if (toEnd) void runToEnd(connection);
    else playback.play();
    const down = stillDown(connection.view);
    if (remark) connection.showNotice(remark);
    else if (down) connection.showNoticeWhile(down, (view) => isUnderWay(view) && stillDown(view) === down);
    return true;
  } catch (error) {
    state.report(refusalFor(error, state.isPython && state.draft === tried));
    return false;
  }
}

function refusalFor(error: unknown, showsTriedPython: boolean): Submission {
  if (!(error instanceof Handled)) return { kind: "refused", message: errorText(error) };
  // Python counts no steps inside a built-in function, so only the watchdog ends a loop there.
  const hasHung = showsTriedPython && error.cause instanceof EngineLost && !(error.cause instanceof Cancelled);
  return hasHung
    ? { kind: "refused", message: "The program did not finish. Look for a loop that never ends." }
    : { kind: "none" };
}

/** Returns the draft's job. A user's mapper in Python that needs whole files gets them. */
export async function checkedJob(connection: Connection): Promise<{ job: JobInput; needsWholeFiles: boolean }> {
  const state = jobStateOf(connection);
  const needsCheck = state.isPython && !exampleNamed(state.draft.program);
  const job = await state.job();
  const needsWholeFiles = needsCheck && (await connection.jobs.needsWholeFiles(job));
  return { job: needsWholeFiles ? { ...job, inputs: joinSplits(job.inputs) } : job, needsWholeFiles };
}

/**
 * Checks a user's program, and tries it on a small input or on a sample of a large one, so that a bug shows at once.
 */
async function tryProgram(connection: Connection, job: JobInput): Promise<Submission | null> {
  if (!moduleOf(job)) return null;
  const isSmall =
    job.inputs.reduce((length, { text }) => length + text.length + COST_OF_A_SPLIT, 0) <= MAX_CHECKED_LENGTH;
  const problem = await connection.jobs.tryJob(isSmall ? job : { ...job, inputs: sampleOf(job) });
  // In a sample, reduce gets incomplete groups, on which a correct join can fail.
  if (!problem || (!isSmall && problem.task?.phase === "reduce")) return null;
  // A program in Python may need the rest of its file.
  const isOfLine = job.inputs.some(({ name }) => problem.record?.kind === "input" && problem.record.file === name);
  if (!isSmall && problem.task && problem.kind === "thrown" && !isOfLine && jobStateOf(connection).isPython)
    return null;
  return { kind: problem.task ? "tried" : "invalid", problem };
}

/** Returns the first lines of the first input, or the shortest input if a record is a whole file. */
function sampleOf({ inputs, records }: JobInput): JobInput["inputs"] {
  const texts = inputs.filter(({ text }) => text.trim() !== "");
  if (records !== "lines") return texts.sort((one, other) => one.text.length - other.text.length).slice(0, 1);
  return texts.slice(0, 1).map((input) => ({ ...input, text: input.text.split("\n", SAMPLE_LINES).join("\n") }));
}

function viewOf({ view }: Connection): View {
  if (!view) throw new Error("The engine has not started yet. Try again in a moment.");
  return view;
}

/** Returns the settings of the cluster on which Run would run `job`. */
export async function configOfDraft(connection: Connection, job: JobInput): Promise<Config> {
  const { config } = viewOf(connection);
  const needs = await connection.jobs.needs(config, splitSizes(job), job.reduceTasks);
  const { draft } = jobStateOf(connection);
  return configFor(config, clusterOf(draft, config), needs, timeoutChoiceOf(draft, config));
}

/**
 * Opens another cluster if the open one cannot take the job. Returns a sentence about that if the user would not expect
 * it.
 */
async function prepareCluster(connection: Connection, job: JobInput, config: Config): Promise<string | null> {
  const view = viewOf(connection);
  const breakdown = breakdownOf(view);
  const isFit = isSameCluster(config, view.config) && !isUnderWay(view) && hasRoomFor(connection, job);
  if (breakdown || !isFit || holdsOtherJob(connection, job)) await openCluster(connection, view, config, !breakdown);
  await waitForCoordinator(connection);
  return breakdown ? `The job runs on a new cluster, because ${breakdown} in the old one.` : null;
}

/**
 * Whether a run in free play has another job, in any branch. A link is a replay, so it would give away that job's input
 * with the new one. A story keeps its run, because its task is judged there.
 */
function holdsOtherJob(connection: Connection, job: JobInput): boolean {
  const run = connection.suspend();
  if (!run || (connection.story && !connection.story.isQuiz)) return false;
  return savedRunsOfBranches(run).some((savedRun) =>
    jobsIn(savedRun).some((saved) => differenceBetween(job, saved) !== null),
  );
}

/** Runs until a coordinator is in charge. A replicated one needs an elected leader first. */
async function waitForCoordinator(connection: Connection): Promise<void> {
  const hasCoordinator = ({ frame }: View) => isInCharge(frame);
  if (!connection.view || hasCoordinator(connection.view)) return;

  const wasByHand = Boolean(connection.view.frame.byHand);
  if (wasByHand) await connection.actUnchecked({ do: "by-hand", on: false });
  await connection.runUntil("Waiting for a coordinator", hasCoordinator, MAX_START_TIME, () => 0);
  if (wasByHand) await connection.actUnchecked({ do: "by-hand", on: true });
}

/** By hand, lets the input into the storage, so that the visitor's first move can be about a task. */
async function storeInputByHand(connection: Connection): Promise<void> {
  const { byHand, nodes, flights } = viewOf(connection).frame;
  const store = nodes.find(({ kind }) => kind === "store");
  const request = flights.findLast(({ to }) => to === store?.id);
  if (byHand && request) await connection.actUnchecked({ do: "deliver-all", between: [request.from, request.to] });
}

/** A cluster keeps its faults from one job to the next. */
function stillDown(view: View | null): string | null {
  const names =
    view?.frame.nodes.flatMap(({ kind, status, name }) => (kind === "worker" && status === "down" ? name : [])) ?? [];
  if (names.length === 0) return null;
  const [is, it] = names.length === 1 ? ["is", "it"] : ["are", "them"];
  return `${list(names)} ${is} still crashed. The job runs without ${it} until you restart ${it}.`;
}

/** A saved run holds the inputs of all its jobs. Above this many characters it would slow every action down. */
const MAX_SAVED_INPUTS = 4_000_000;

function hasRoomFor({ recorded, view }: Connection, { inputs }: JobInput): boolean {
  const size = inputs.reduce((sum, { text, bundled }) => sum + (bundled ? 0 : text.length), recorded?.length ?? 0);
  return !view?.frame.job || size <= MAX_SAVED_INPUTS;
}

/**
 * Opens a cluster in place of the one in `view`, to which the user can go back. The rules that are off and the slow
 * workers stay, so that two runs differ only in what the user has changed. With `keepsFaults`, so do all other faults,
 * if the cluster has the same nodes.
 */
async function openCluster(connection: Connection, view: View, config: Config, keepsFaults: boolean): Promise<void> {
  const { recorded } = connection;
  await connection.openKeepingPrevious({ ...config, without: view.frame.rulesOff });

  const { frame } = viewOf(connection);
  const namesIn = ({ nodes }: View["frame"]) => nodes.map(({ name }) => name).join();
  const hasSameNodes = namesIn(frame) === namesIn(view.frame);
  const others = keepsFaults && hasSameNodes ? activeFaultsIn(view, recorded) : [];
  const faults = [...slowWorkersIn(view.frame, frame), ...others];
  if (faults.length > 0) await connection.actUnchecked(...faults);
}

/** Runs as fast as possible until the job has its verdict, or cannot go on. */
export async function runToEnd(connection: Connection): Promise<void> {
  if (connection.view?.frame.byHand) await connection.act({ do: "by-hand", on: false });
  const isAtEnd = (view: View) => {
    const { job } = view.frame;
    if (breakdownOf(view)) return true;
    return isInCharge(view.frame) && !isUnderWay(view) && !(job?.phase === "done" && job.equal === null);
  };
  const progress = ({ frame }: View) => fractionDone(frame.job);
  return connection.runUntil("Running the job", isAtEnd, MAX_RUN_TIME, progress, { byPhase: true });
}

/** A coordinator cannot abort a job, so an idle cluster takes the place of the busy one. */
export async function cancelJob(connection: Connection): Promise<void> {
  const { view } = connection;
  if (!view) return;
  const { cluster, taskTimeout } = jobStateOf(connection).draft;
  try {
    await openCluster(connection, view, view.config, false);
  } catch {
    return; // A notice says what went wrong.
  }
  connection.pause();
  jobStateOf(connection).change({ cluster, taskTimeout });
}

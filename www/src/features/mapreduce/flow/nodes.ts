// The strip above the drawing: the coordinators, the Raft servers that keep their state, the workers and the storage.

import type { Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing } from "lit";
import type { Flow } from "../../../model/job.js";
import { isAsInPaper } from "../../../model/jobs.js";
import { marks } from "../../../model/marks.js";
import { partitionHue } from "../../../model/partition-hue.js";
import type { Selection } from "../../../model/selection.js";
import { prominenceOf, type Spotlight } from "../../../model/spotlight.js";
import { coordinatorRole, displayName, nth, type View } from "../../../model/view.js";
import { serverInWords } from "../../run/ring/server.js";
import { isMapOnly, outputWriters, writesOutput } from "../records/parts.js";
import { awaitedMaps } from "../records/words.js";
import { activityWord } from "./attempts.js";

/** The least width of a worker's card with two lines. With less, each worker is a tile with its name. */
const MIN_CARD = 46;
/** From this width on, a card also says what its worker does in its task. */
const WIDE_CARD = 92;
/** The width that a rack takes for its name and its frame. */
const RACK = { wide: 44, narrow: 2 };
/** The width of the cards of a coordinator and the storage, with their gaps. */
const OTHERS = { wide: 250, narrow: 140 };

/** The characters that fit on the second line of the coordinator's card. */
const MAX_PROGRESS = 23;

const SLOW = "▾";

interface Card {
  /** Its state for the style. */
  readonly className: string;
  /** What stands beside its name, and below it. */
  readonly beside: string;
  readonly below: string;
  /** The whole of it, for a screen reader. */
  readonly words: string;
  /** The sign of a fault on a tile. */
  readonly sign?: string;
}

function faultOf({ flow }: View, node: Node, isNarrow: boolean): Card | null {
  const isCutOff = flow && [...flow.workers, ...flow.coordinators, flow.store].find(({ id }) => id === node.id)?.cutOff;
  const [word, sign] =
    node.status === "down"
      ? ["crashed", "✕"]
      : node.status === "paused"
        ? ["paused", "‖"]
        : isCutOff
          ? ["cut off", "⊘"]
          : [];
  // The coordinator learns of a fault only from unanswered pings.
  if (word && flow?.workers.find(({ id }) => id === node.id)?.dead)
    return {
      className: "fault dead",
      beside: sign as string,
      below: isNarrow ? "failed" : "marked failed",
      words: `${word}, marked as failed`,
      sign,
    };
  return word ? { className: "fault", beside: sign as string, below: word, words: word, sign } : null;
}

/** Says when an idle worker asks for a task again, as long as a job runs and the coordinator would not wake it. */
function nextRequest({ config, frame, flow, now }: View, { timers }: Node): string {
  if (config.longPoll || isAsInPaper(config) || frame.byHand) return "";
  const isRunning = flow?.job && flow.job.doneAt === null && flow.job.control !== "aborted";
  const poll = isRunning && timers.find(({ name }) => name === "poll");
  return poll ? `asks in ${(Math.ceil((poll.firesAt - now) / 1e5) / 10).toFixed(1)} s` : "";
}

const isCounted = (flow: Flow, task: NonNullable<Node["worker"]>["task"] | undefined): boolean =>
  !!task && writesOutput(task, flow) && outputWriters(flow)[task.number]?.counted === task.attempt;

/** Says what a busy worker does in its task, or which reduce task it runs beside its map. */
function stepOf({ workers, reduces }: Flow, id: NodeId): string {
  const { task, beside, stage } = workers.find((one) => one.id === id) ?? {};
  if (beside) return `and reduce ${beside.number}`;
  if (!task || !stage || stage === "idle") return "";
  const attempts = (task.phase === "reduce" && reduces[task.number]?.attempts) || [];
  return attempts.some((one) => one.worker === id && awaitedMaps(one) > 0)
    ? "waiting"
    : activityWord(stage, task.phase);
}

function workerCard(view: View, node: Node, isNarrow: boolean): Card {
  const { flow } = view;
  const { id, worker } = node;
  const speed = worker?.speed ?? 100;
  const slow = speed < 100 ? `slow, ${speed}%` : "";
  // The last worker has yet to get the answer to its report when the job is done.
  const task = flow?.job?.phase === "done" && isCounted(flow, worker?.task) ? null : worker?.task;
  const className = `${task ? "busy" : ""} ${task?.phase === "reduce" ? `h${partitionHue(task.number)}` : ""} ${slow ? "slow" : ""}`;
  const step = task && flow ? stepOf(flow, id) : "";
  const name = task ? `${task.phase} ${task.number}` : "idle";
  const words = [name, task && nth(task.attempt) > 1 && "retry", step, slow].filter(Boolean).join(", ");
  const sign = slow ? SLOW : undefined;
  if (isNarrow) return { className, beside: sign ?? "", below: name, words, sign };
  const request = task || slow ? "" : nextRequest(view, node);
  if (request) return { className, beside: name, below: request, words };
  return {
    className,
    beside: task ? name : "",
    below: [slow && "slow", step || (task ? "" : "idle")].filter(Boolean).join(", "),
    words,
    sign,
  };
}

/** Returns how far the job is. `isBrief` leaves out the phase that does not run. */
function progressOf({ flow }: View, isBrief: boolean): string {
  if (!flow) return "";
  const { job } = flow;
  if (!job) return "no job yet";
  if (job.control === "aborted") return "lost its job";
  if (job.phase === "failed") return "job failed";
  const maps = `${job.mapsDone}/${flow.maps.length} maps`;
  const reduces = `${job.reducesDone}/${flow.reduces.length} reduces`;
  if (!isBrief) return isMapOnly(flow) ? maps : `${maps}, ${reduces}`;
  return job.phase === "done" ? "job done" : job.phase === "reduce" ? reduces : maps;
}

/** Says what the Raft servers have of the job. By the rule, a coordinator counts only what they have stored. */
function savedState(view: View): string {
  const isCountedAsSaved = view.flow?.job?.phase !== "loading" && !view.frame.rulesOff.includes("kept-before-counted");
  const hasJob = view.flow?.job && view.flow.job.control !== "aborted";
  return hasJob && isCountedAsSaved ? `saved: ${progressOf(view, true)}` : "state in Raft";
}

function coordinatorCard(view: View, node: Node, isNarrow: boolean): Card {
  const progress = progressOf(view, false);
  if (view.config.coordinator !== "replicated")
    return {
      className: "",
      beside: "",
      below: progressOf(view, isNarrow || progress.length > MAX_PROGRESS),
      words: progress,
    };
  const role = coordinatorRole(node);
  const isInCharge = node.coordinator?.role === "in-charge";
  return {
    className: isInCharge ? "busy" : "",
    beside: "",
    below: role,
    words: isInCharge ? `${role}, ${progress}` : role,
  };
}

export interface Strip {
  readonly view: View;
  readonly width: number;
  readonly isNarrow: boolean;
  readonly selected: Selection;
  readonly spotlight: Spotlight | null;
  readonly hasMoves: boolean;
  select(node: NodeId): void;
}

export function drawNodes({ view, width, isNarrow, selected, spotlight, hasMoves, select }: Strip) {
  const of = (kind: string) => view.frame.nodes.filter((node) => node.kind === kind);
  const [coordinators, workers] = [of("coordinator"), of("worker")];
  const servers = view.config.coordinator === "replicated" ? of("server") : [];
  const button = (node: Node, className: string, label: string, drawing: unknown) =>
    html`<div class="node ${node.kind} ${className} ${prominenceOf(spotlight, node, view.frame.nodes)}" role="button"
      tabindex=${node === coordinators[0] ? 0 : -1} data-node=${node.id} title=${label}
      aria-pressed=${selected !== null && "node" in selected && selected.node === node.id}
      @click=${() => select(node.id)}><div class="named" role="img" aria-label=${label}>${drawing}</div></div>`;
  const draw = (node: Node, usual: Card, isTile = false) => {
    const { className, beside, below, words, sign } = faultOf(view, node, each < WIDE_CARD) ?? usual;
    const label = [...new Set(node.kind === "store" ? [displayName(node)] : [node.name, node.kind]), words].join(", ");
    const drawing = isTile
      ? html`<b data-mark=${marks(sign === SLOW && "slow")}>${sign}${node.name.slice(sign ? 1 : 0)}</b>`
      : html`<div data-mark=${marks(beside === SLOW && "slow")}><b>${displayName(node)}</b> ${beside}</div><small>${below}</small>`;
    const card = button(node, className, label, drawing);
    return hasMoves ? html`<div class="with-moves ${node.kind}">${card}<slot name=${node.name}></slot></div>` : card;
  };
  const hasOwnRow = servers.length > 0 && (isNarrow || workers.length > 4);
  const room =
    width -
    (hasOwnRow ? 0 : OTHERS[isNarrow ? "narrow" : "wide"] + (servers.length > 0 ? 170 + 30 * servers.length : 0));
  const racks = [...new Set(workers.flatMap(({ site }) => site ?? []))];
  const each = (room - racks.length * RACK[isNarrow ? "narrow" : "wide"]) / workers.length - 4;
  const areTiles = each < MIN_CARD;
  const drawWorkers = (some: readonly Node[]) =>
    html`<div class="workers ${areTiles ? "tiles" : ""}">${some.map((node) => draw(node, workerCard(view, node, each < WIDE_CARD), areTiles))}</div>`;
  const drawRack = (name: string) => {
    const inRack = workers.filter(({ site }) => site === name);
    return html`<div class="rack" role="group" aria-label=${name}><small aria-hidden="true">${name}</small>${drawWorkers(inRack)}</div>`;
  };
  const drawServer = (node: Node) => {
    const className = node.status === "up" ? (node.server?.role ?? "") : "fault";
    const isDark = className === "leader" && prominenceOf(spotlight, node, view.frame.nodes) !== "featured";
    return button(
      node,
      className,
      serverInWords(node),
      html`<b data-mark=${marks(isDark && "raft-leader")}>${node.name}</b>`,
    );
  };
  const files = isAsInPaper(view.config) || view.config.intermediate === "local" ? "input, output" : "all files";
  return html`<div class="nodes ${hasOwnRow ? "two-rows" : ""} ${servers.length > 0 ? "replicated" : ""}">
    ${coordinators.map((node) => draw(node, coordinatorCard(view, node, isNarrow)))}
    ${
      servers.length > 0
        ? html`<div class="servers" role="group" aria-label="The Raft servers that keep the coordinators' state">
          <small>${savedState(view)}</small>
          <div>${servers.map(drawServer)}</div>
        </div>`
        : nothing
    }
    ${racks.length > 0 ? html`<div class="workers">${racks.map(drawRack)}</div>` : drawWorkers(workers)}
    ${of("store").map((node) => draw(node, { className: "", beside: "", below: isNarrow ? "files" : files, words: files }))}
  </div>`;
}

// All that the page knows about one moment. Panels draw it. It is replaced as a whole and never changed.

import { count } from "@splitbrain/shared/format.js";
import type {
  Ahead,
  Branch,
  Check,
  ClientHistory,
  ClientOperation,
  Config,
  Frame,
  LogRow,
  Mark,
  Node,
  Playground,
  Rule,
  Service,
  StateMachine,
  Step,
} from "@splitbrain/shared/internal/engine.js";
import type { Flow } from "./job.js";

export interface View {
  /** The number of the run: 1 for the first one that this page has opened. */
  readonly opened: number;
  /** Grows whenever the run is changed, as by an action, or another one is opened. Playing and seeking leave it. */
  readonly changes: number;
  readonly config: Config;
  readonly frame: Frame;
  /** The virtual time that is shown, in microseconds. */
  readonly now: number;
  /** The size of the engine's memory. */
  readonly memoryBytes: number;
  readonly logs: {
    readonly from: number;
    /** Whether `from` moves on with the end of the logs. */
    readonly followsEnd: boolean;
    readonly longest: number;
    readonly rows: readonly LogRow[];
  };
  /** The last steps of this branch up to now, oldest first. */
  readonly steps: readonly Step[];
  readonly marks: readonly Mark[];
  readonly checks: readonly Check[];
  readonly rules: readonly Rule[];
  /** The achievements that have happened in this run, each with the number of its step. */
  readonly achieved: readonly { readonly name: string; readonly step: number }[];
  /** What follows without further actions, as seen from a moment at or before this one; null if it is not known. */
  readonly ahead: (Ahead & { readonly from: number }) | null;
  readonly branches: readonly Branch[];
  /** The latest operations of clients, newest first, if a panel has asked for them. */
  readonly operations: readonly ClientOperation[];
  /** The snapshot, some keys and the session table of each server, if a panel has asked for them. */
  readonly machines: readonly StateMachine[];
  /** The same with the keys that the user searches for; null if there is no search. */
  readonly storeSearch: readonly StateMachine[] | null;
  /** The operations in a range of time, with their linearization points, if a panel has asked for them. */
  readonly history: ClientHistory | null;
  /** The job with its tasks, files and nodes, if a panel has asked for it and the run has workers. */
  readonly flow: Flow | null;
  /** How clients were served over time, if it is shown. */
  readonly service: ServiceFigures | null;
  /** The nodes before the last step, after stepping; the inspector shows what has changed. */
  readonly before: readonly Node[] | null;
}

export interface ServiceFigures extends Service {
  /** The figures from the time that the page has asked for, up to now. */
  readonly recent: ReturnType<Playground["serviceBetween"]>;
}

export interface Busy {
  readonly label: string;
  /** 0 to 1. */
  readonly fraction: number;
}

/** What the page is doing outside the run, in the words of a headline. */
export interface Activity {
  readonly text: string;
  readonly hint: string;
}

export interface Notice {
  /** A `failure` says why the opened run failed. It stands below the headline, where it covers no server. */
  readonly kind: "info" | "error" | "failure";
  readonly text: string;
  /** True if the remedy is to reload the page. */
  readonly offersReload?: boolean;
}

/** Describes the size of a cluster: `5 servers · 2 clients · 4 workers`. */
export const shape = ({ servers, spares = 0, clients, workers }: Config) =>
  [count(servers + spares, "server"), clients && count(clients, "client"), workers && count(workers, "worker")]
    .filter(Boolean)
    .join(" · ");

/** Returns the view at a later time, which must be before the next step. */
export function laterView(view: View, now: number): View {
  const { frame, ahead } = view;
  const moment = { ...frame.moment, at: now };
  const end = now > frame.end.at ? moment : frame.end;
  return { ...view, now, frame: { ...frame, moment, end }, ahead: ahead && now <= ahead.until ? ahead : null };
}

/** Returns true if two views come from the same answer of the engine, and so differ at most in their time. */
export const isSameAnswer = (one: View | null | undefined, other: View): boolean =>
  one?.frame.nodes === other.frame.nodes;

export const nodeOf = (frame: Frame, id: number | null | undefined): Node | undefined =>
  id === null || id === undefined ? undefined : frame.nodes.find((node) => node.id === id);

/** The kinds of node that stand beside the ring of servers, with drawings of their own. */
const BESIDE = ["client", "caller", "coordinator", "store", "worker"];

/** The nodes on the ring: the servers, then nodes of kinds for which the page has no drawing. */
export const ringOf = (frame: Pick<Frame, "nodes">): readonly Node[] =>
  frame.nodes.filter((node) => !BESIDE.includes(node.kind));

/** Returns the name of a node, such as `S1`, or "none" if there is no id. */
export const nameIn = (frame: Frame, id: number | null | undefined): string =>
  id === null || id === undefined ? "none" : (nodeOf(frame, id)?.name ?? `node ${id}`);

/** Returns a node's name on screen: `S1`, `Coordinator`, `Standby` or `Storage`. */
export const displayName = ({ kind, name }: Node): string =>
  kind === "coordinator" ? (name === "standby" ? "Standby" : "Coordinator") : kind === "store" ? "Storage" : name;

/** Describes a coordinator's role among its replicas: alone, standing by, taking over or in charge. */
export const coordinatorRole = ({ coordinator }: Node): string => {
  const role = coordinator?.role ?? "alone";
  return role === "alone" ? "coordinator" : role === "standby" ? "stands by" : role.replace("-", " ");
};

/**
 * Returns true if a MapReduce job was submitted but has not begun, because a coordinator still waits for the job's
 * number (`submitting`). A coordinator that was replaced is ignored.
 */
export const isSubmitting = ({ nodes }: Frame): boolean => {
  /** Whether a coordinator of a later epoch is in charge, and so has replaced the one of `epoch`. */
  const isReplaced = (epoch: number) =>
    nodes.some(({ coordinator: other }) => other?.role === "in-charge" && other.epoch > epoch);
  return nodes.some(({ coordinator }) => coordinator?.submitting && !isReplaced(coordinator.epoch));
};

/** Returns true if a MapReduce job has been submitted by the moment shown. */
export const hasJob = (view: View | null): boolean =>
  view !== null && (view.frame.job !== null || isSubmitting(view.frame));

export const hasConcurrentRequests = ({ nodes }: Frame): boolean => nodes.some(({ client }) => client?.concurrent);

export const isInCharge = ({ nodes }: Frame): boolean =>
  nodes.some(({ coordinator }) => coordinator?.role === "alone" || coordinator?.role === "in-charge");

/**
 * Returns the number of a task's attempt for display, from 1. A coordinator that takes over continues counting at the
 * next multiple of 100,000; this removes that offset.
 */
export const nth = (attempt: number): number => attempt % 100_000;

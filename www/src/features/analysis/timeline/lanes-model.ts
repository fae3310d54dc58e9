// Decides what the timeline's lanes show, asks the engine for it, and keeps the place of the window on the clients'
// operations.

import type { Micros, Node } from "@splitbrain/shared/internal/engine.js";
import { tracked } from "../../../engine/clock.js";
import type { Need } from "../../../engine/needs.js";
import { bisect } from "../../../model/bisect.js";
import { MarkIndex } from "../../../model/mark-index.js";
import type { View } from "../../../model/view.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { type Bar, type Known, knownOperations, stillKnown } from "./bars.js";
import { breaksOf, compress, pageStart, type Span, windowOf } from "./compress.js";
import type { Picture } from "./picture.js";
import { furthest, type Scale } from "./scale.js";
import type { Host, WorkerLanes } from "./workers/worker-lanes.js";

export interface Lanes {
  readonly kind: "servers" | "clients" | "workers";
  readonly nodes: readonly Node[];
  readonly bars: readonly Bar[];
  readonly scale: Scale;
  /** The time up to which the lanes are known. */
  readonly until: Micros;
  /** The stretches of time that the scale shortens. */
  readonly breaks?: readonly Span[];
  /** The times at which the axis is labelled, if not at the scale's knots. */
  readonly labelled?: readonly Micros[];
  /** Paints the bars of workers. */
  readonly draw?: (ctx: CanvasRenderingContext2D, picture: Picture) => void;
}

/** Enough operations for two windows. */
const OPERATIONS_PER_CLIENT = 30;
const MAX_OPERATIONS = 240;
/** Only the latest faults get room on a compressed scale. */
const MAX_FAULTS = 60;
/** A narrower timeline draws shorter bars, so that it still has several. */
const FULL_SIZE_WIDTH = 700;
const MIN_ZOOM = 0.6;

/** Returns the kind of lanes that suits the run, with their nodes. */
function choose({ frame }: View, wanted: Lanes["kind"]): Pick<Lanes, "kind" | "nodes"> {
  const ofKind = (...kinds: string[]) => frame.nodes.filter(({ kind }) => kinds.includes(kind));
  const servers = ofKind("server", "node");
  const clients = ofKind("client");
  const workers = ofKind("worker");
  if (wanted === "clients" && clients.length > 0 && !frame.protocol) return { kind: "clients", nodes: clients };
  if (workers.length > 0 && (wanted === "workers" || servers.length === 0)) return { kind: "workers", nodes: workers };
  return { kind: "servers", nodes: servers };
}

export class LanesModel {
  /** Null until a run has lanes of workers, and their code has arrived. */
  workers: WorkerLanes | null = null;
  #known: Known | null = null;
  /** What `#known` belongs to. */
  #context: readonly unknown[] = [];
  #start = 0;
  #workersImport: Promise<unknown> | null = null;
  readonly #need: ShownNeed;

  constructor(private readonly host: Host) {
    this.#need = new ShownNeed(host);
  }

  /** `whole` is the linear scale of the whole run. `hasFuture`: a story has more to show. */
  lanesFor(view: View, wanted: Lanes["kind"], whole: Scale, hasFuture: boolean): Lanes {
    const { connection } = this.host;
    const { kind, nodes } = choose(view, wanted);
    this.#need.declare(needOf(kind, nodes.length));
    const plain = { kind, nodes, bars: [], scale: whole, until: furthest(view) };
    const workers = kind === "workers" ? this.#loadWorkers() : null;
    if (kind !== "clients" && !workers) return plain;

    const context = [kind, connection, view.opened, view.frame.moment.branch, connection.recorded];
    const isSameRun = context.every((one, i) => one === this.#context[i]);
    this.#context = context;
    if (!isSameRun || !this.#known?.bars.length) this.#known = null;
    const known = stillKnown(this.#known, view.now) ?? workers?.known(view) ?? knownOperations(view);
    // A seek passes through earlier moments, whose shorter lists must not replace the longest one.
    if (known.until >= (this.#known?.until ?? 0)) this.#known = known;
    const { bars, from, until } = known;
    if (bars.length === 0) return plain;
    if (workers) return { kind, nodes, bars, until, ...workers.layOut(view, known, whole, hasFuture) };

    const allFaults = MarkIndex.of(view.marks).ofKind("fault");
    const last = bisect(allFaults, ({ at }) => at > until);
    const faults = allFaults.slice(Math.max(0, last - MAX_FAULTS), last).map(({ at }) => at);
    const compressed = compress(bars, faults, from, until);
    const width = whole.right - whole.left;
    const zoom = Math.max(MIN_ZOOM, Math.min(1, width / FULL_SIZE_WIDTH));
    this.#start = pageStart(compressed, this.#start, view.now, width / zoom);
    const scale = windowOf(compressed, this.#start, whole.left, whole.right, zoom);
    return { kind, nodes, bars, until, scale, breaks: breaksOf(scale) };
  }

  #loadWorkers(): WorkerLanes | null {
    this.#workersImport ??= tracked(import("./workers/worker-lanes.js")).then(({ WorkerLanes }) => {
      this.workers = new WorkerLanes(this.host);
      this.host.requestUpdate();
    }, this.host.connection.showError);
    return this.workers;
  }
}

function needOf(kind: Lanes["kind"], lanes: number): Need {
  if (kind !== "clients") return { flow: kind === "workers" };
  const limit = Math.min(MAX_OPERATIONS, OPERATIONS_PER_CLIENT * Math.max(2, lanes));
  return { history: { from: 0, to: Number.MAX_SAFE_INTEGER, limit } };
}

// The lanes of a job's workers. The timeline imports this module when a run has them.

import type { ReactiveControllerHost } from "lit";
import type { Connection } from "../../../../engine/connection.js";
import type { View } from "../../../../model/view.js";
import { LineageController } from "../../../mapreduce/follow/lineage.js";
import { jobStateOf } from "../../../mapreduce/state.js";
import type { Bar, Known } from "../bars.js";
import type { Lanes } from "../lanes-model.js";
import { furthest, type Scale } from "../scale.js";
import { type AttemptBar, barsOf } from "./attempts.js";
import { drawAttempts } from "./draw-attempts.js";
import { jobScale } from "./job-scale.js";

export type Host = ReactiveControllerHost & HTMLElement & { readonly connection: Connection };

export class WorkerLanes {
  readonly #lineage: LineageController;
  /** The latest job that was seen to end. */
  #ended: { readonly opened: number; readonly branch: number; readonly id: number } | null = null;

  constructor(private readonly host: Host) {
    this.#lineage = new LineageController(host);
  }

  known({ flow, now }: View): Known {
    // Before its submission the lanes belong to the previous job.
    const from = flow?.job && flow.job.id > 1 ? flow.job.submittedAt : 0;
    return { bars: flow ? barsOf(flow) : [], from, until: now };
  }

  /** `whole` is the linear scale of the whole run. `hasFuture`: a story has more to show. */
  layOut(
    view: View,
    { bars, until }: Known,
    whole: Scale,
    hasFuture: boolean,
  ): Pick<Lanes, "scale" | "breaks" | "labelled" | "draw"> {
    const times = { until, end: furthest(view), mayGrow: hasFuture || !this.#hasEnded(view) };
    const lineage = this.#lineage.value;
    const maps = new Set(lineage?.emittedBy);
    const reduce = lineage?.found ? lineage.reduce?.reduce : undefined;
    const isHighlighted = ({ end, task }: AttemptBar) =>
      end === "committed" && (task.phase === "map" ? maps.has(task.number) : task.number === reduce);
    return {
      ...jobScale(bars as readonly AttemptBar[], times, whole.left, whole.right),
      draw: (ctx, picture) => drawAttempts(ctx, picture, isHighlighted),
    };
  }

  /** Shows the details of an attempt's task. */
  open({ task }: Bar): void {
    if (task) jobStateOf(this.host.connection).open({ kind: "task", phase: task.phase, index: task.number });
  }

  /** A job stays ended when the user goes back in time, so that the axis does not move under the pointer. */
  #hasEnded({ flow, opened, frame: { moment } }: View): boolean {
    const job = flow?.job;
    if (job && (job.doneAt !== null || job.control === "aborted"))
      this.#ended = { opened, branch: moment.branch, id: job.id };
    const ended = this.#ended;
    return ended?.opened === opened && ended.branch === moment.branch && (job?.id ?? 0) <= ended.id;
  }
}

// Leaves the tasks that the page has out of a frame. A job can have thousands, of which a step changes one.

import type { Frame, Task } from "@splitbrain/shared/internal/engine.js";
import type { Answer, ChangedTasks } from "./contract.js";

export class TaskChanges {
  /** The job of the last frame, and the version that it has got. */
  #sent: Frame["job"] = null;
  #version = 0;

  /** Returns the frame, without its tasks if the page has the last version. A page without any passes 0. */
  since(known: number, frame: Frame): Pick<Answer, "frame" | "tasks"> {
    const before = known === this.#version ? this.#sent : null;
    const { job } = frame;
    this.#sent = job;
    const version = ++this.#version;

    const hasSameTasks = before?.maps.length === job?.maps.length && before?.reduces.length === job?.reduces.length;
    if (!job || !before || !hasSameTasks) return { frame, tasks: { version, changed: null } };
    const changed = { maps: changesIn(before.maps, job.maps), reduces: changesIn(before.reduces, job.reduces) };
    return { frame: { ...frame, job: { ...job, maps: [], reduces: [] } }, tasks: { version, changed } };
  }
}

function changesIn(before: readonly Task[], now: readonly Task[]): ChangedTasks {
  const fields = Object.keys(now[0] ?? {}) as (keyof Task)[];
  const changed = new Map<number, Task>();
  now.forEach((task, number) => {
    if (fields.some((field) => task[field] !== before[number]?.[field])) changed.set(number, task);
  });
  return changed;
}

// Maps the real time of a figure's playback to moments of its run. Playback, the scrubber and an exported animation all use this map, so an
// election of 30 ms gets more of each than a timeout of 10 s.

import type { Scene } from "../../model/narration.js";
import { QUICK, SLOW, type SlowStretch, slowStretches } from "../../model/pace.js";
import type { View } from "../../model/view.js";
import { isBefore, type Moment, type Range } from "./range.js";

// Real milliseconds.
const MAX_IDLE_MS = 700;
const MIN_MOTION_MS = 2_000;
const MAX_MOTION_MS = 20_000;
const MIN_HOLD_MS = 600;
const MS_PER_CHARACTER = 45;

/** The microseconds that are played slowly before a step, at both ends of a task's attempt, and before the next phase of a job. */
const AROUND = { step: 15_000, attempt: 120_000, phase: 300_000 };
const JOB_PACE = 2 * SLOW;

interface Key {
  readonly ms: number;
  readonly moment: Moment;
}

/** Returns where something happens in a run. `view` shows the end of the range. */
export function eventsOf({ marks, steps, operations, flow, frame, now }: View): SlowStretch[] {
  const attempts = flow ? [...flow.maps, ...flow.reduces].flatMap((task) => task.attempts) : [];
  // The view has the attempts of the last job only.
  const earlierPhases = marks.filter(({ kind, at }) => kind === "job" && at <= (flow?.job?.submittedAt ?? 0));
  const ofJobs = [
    ...earlierPhases.slice(1).map(({ at }) => ({ from: at - AROUND.phase, to: at })),
    ...attempts.flatMap(({ from, to }) => [
      { from, to: Math.min(from + AROUND.attempt, to ?? now) },
      { from: Math.max(from, (to ?? from) - AROUND.attempt), to: to ?? from },
    ]),
  ];
  return [
    ...slowStretches(marks.filter(({ kind }) => !flow?.job || kind !== "commit")),
    ...(frame.protocol ? steps : operations.flatMap(({ asked, path }) => (asked ? path : []))).map(leadingTo),
    ...ofJobs.map((stretch) => ({ ...stretch, pace: JOB_PACE })),
  ];
}

const leadingTo = ({ at }: Moment): SlowStretch => ({ from: at - AROUND.step, to: at });

/** Divides the time between two moments into slow and idle parts. Each key has the end of a part, and its length. */
function partsBetween(from: Moment, to: Moment, sorted: readonly SlowStretch[]): Key[] {
  const parts: Key[] = [];
  let at = from.at;
  const extend = (until: number, pace: number, maxMs = Number.POSITIVE_INFINITY) => {
    const end = Math.min(until, to.at);
    if (end <= at) return;
    parts.push({ ms: Math.min(maxMs, (end - at) / pace / 1_000), moment: end === to.at ? to : { at: end } });
    at = end;
  };
  for (const stretch of sorted) {
    extend(stretch.from, QUICK, MAX_IDLE_MS);
    extend(stretch.to, stretch.pace ?? SLOW);
  }
  return parts;
}

const lengthOf = (parts: readonly Key[]): number => parts.reduce((sum, { ms }) => sum + ms, 0);

export class Pacing {
  /** In real milliseconds. */
  readonly duration: number;
  readonly #keys: Key[] = [];

  /** Playback waits at each of `beats`, so that its paragraphs can be read before the next ones come. */
  constructor(
    readonly range: Range,
    events: readonly SlowStretch[],
    beats: readonly Scene[],
  ) {
    const { from, to } = range;
    const stops = [...beats.filter((beat) => isBefore(from, beat) && isBefore(beat, to)), to];
    const stretches = [...events, ...stops.map(leadingTo)];
    stretches.sort((a, b) => a.from - b.from);
    const legs = (isBefore(from, to) ? stops : []).map((end, i) => {
      const start = stops[i - 1] ?? from;
      return { start, parts: partsBetween(start, end, stretches) };
    });
    const motion = lengthOf(legs.flatMap(({ parts }) => parts));
    const scale = motion && Math.max(MIN_MOTION_MS, Math.min(MAX_MOTION_MS, motion)) / motion;
    let ms = 0;
    const add = (after: number, moment: Moment) => {
      ms += after;
      this.#keys.push({ ms: Math.round(ms), moment });
    };
    for (const { start, parts } of legs) {
      const text = beats.findLast((beat) => !isBefore(start, beat))?.paragraphs.join() ?? "";
      const moving = lengthOf(parts) * scale;
      const missing = Math.max(0, text.length * MS_PER_CHARACTER - moving);
      // A figure that stands still after Play looks broken, so its first leg gets the time for reading by moving more slowly.
      const slowdown = start === from && moving > 0 ? missing / moving : 0;
      add(0, start);
      add(MIN_HOLD_MS + (slowdown ? 0 : missing), start);
      for (const part of parts) add(part.ms * scale * (1 + slowdown), part.moment);
    }
    add(0, to);
    this.duration = Math.round(ms);
  }

  momentAt(ms: number): Moment {
    const next = this.#keys.findIndex((key) => key.ms > Math.max(0, ms));
    const [a, b] = [this.#keys[next - 1], this.#keys[next]];
    if (!a || !b) return this.range.to;
    const at = Math.floor(a.moment.at + ((b.moment.at - a.moment.at) * (ms - a.ms)) / (b.ms - a.ms));
    return at > a.moment.at ? { at } : a.moment;
  }

  /** Returns when playback reaches a moment. */
  msAt(moment: Moment): number {
    const next = this.#keys.findIndex((key) => !isBefore(key.moment, moment));
    const [a, b] = [this.#keys[next - 1], this.#keys[next]];
    if (!a || !b || b.moment.at === moment.at) return b?.ms ?? this.duration;
    return a.ms + ((b.ms - a.ms) * (moment.at - a.moment.at)) / (b.moment.at - a.moment.at);
  }
}

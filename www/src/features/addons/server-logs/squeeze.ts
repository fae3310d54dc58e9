// The time axis of logs. An election takes 20 ms, and days can lie between two, so idle time is squeezed. Lines with
// the same time stamp are moved apart, so that each can be pointed at. A “place” is a position on this axis.

import { span, ticks, trim } from "@splitbrain/shared/format.js";
import { bisect } from "../../../model/bisect.js";
import { type Axis, length, type Scale } from "../../run/diagram/picture.js";

/** The distance between the places of two facts with the same time. */
export const STEP = 1_000;
/** The distance between two facts that are just not far enough apart for a squeezed gap. */
const MAX_DISTANCE = 3 * STEP;
/** The distance between two facts with a squeezed gap between them. The gap takes all of it but a `STEP`. */
const SQUEEZED = 4 * STEP;
/** The distance between the places of a fact and a repeated warning after it. */
const REPEAT = STEP / 20;
const MAX_REPEAT_PAUSE = 1e6;
/** A pause is idle if it is this many times as long as the usual one, and longer than `BUSY` microseconds. */
const IDLE_FACTOR = 8;
const BUSY = 20_000;
/** The usual pause is found among at most this many. */
const SAMPLES = 5_000;

/** What the axis needs of the facts. `at` never falls. */
interface Times {
  readonly at: ArrayLike<number>;
  readonly line: ArrayLike<number>;
  /** The time of `at` = 0 in microseconds since 1970, if it is known. */
  readonly origin: number | null;
  readonly hasClock: boolean;
}

export class Squeezed implements Axis {
  /** The place of each fact. They rise strictly. */
  readonly places: Float64Array;
  /** The facts that follow a squeezed gap. */
  readonly #afterGaps: number[] = [];

  /** `isRepeat` is asked about each fact after the first, in order. */
  constructor(
    readonly times: Times,
    isRepeat = (_fact: number): boolean => false,
  ) {
    const { at, hasClock } = times;
    const idle = Math.max(BUSY, IDLE_FACTOR * typicalPause(at));
    this.places = new Float64Array(at.length);
    let place = 0;
    for (let fact = 1; fact < at.length; fact++) {
      const pause = hasClock ? (at[fact] as number) - (at[fact - 1] as number) : 0;
      if (isRepeat(fact) && pause <= Math.max(idle, MAX_REPEAT_PAUSE)) place += REPEAT;
      else if (pause <= idle) place += STEP + Math.round(((MAX_DISTANCE - STEP) * pause) / idle);
      else {
        this.#afterGaps.push(fact);
        place += SQUEEZED;
      }
      this.places[fact] = place;
    }
  }

  /** The place of the last fact. */
  get end(): number {
    return this.places.at(-1) ?? 0;
  }

  /** Returns the first fact at or after a place, or the last fact if there is none. */
  #factAt(place: number): number {
    const first = bisect(this.places, (one) => one >= place);
    return Math.min(first, this.places.length - 1);
  }

  real(place: number): number {
    return this.times.at[this.#factAt(place)] ?? 0;
  }

  /** Ticks stand at facts, since only there the time is known. */
  ticks(scale: Scale) {
    const withDay = this.needsDays && !scale.down;
    const room = ((scale.to - scale.from) / length(scale)) * (scale.down ? 30 : withDay ? 125 : 90);
    const found: { at: number; label: string }[] = [];
    for (const round of ticks(Math.max(0, scale.from), Math.min(scale.to, this.end), (scale.to - scale.from) / room)) {
      const fact = this.#factAt(round);
      const at = this.places[fact] ?? 0;
      const label = this.clock(fact, withDay ? "day" : "time");
      if (at > scale.to || label === found.at(-1)?.label || at - (found.at(-1)?.at ?? -room) < room) continue;
      found.push({ at, label });
    }
    return found;
  }

  /** Gaps are left out when they are narrower than two pixels. */
  gaps(scale: Scale) {
    if (((SQUEEZED - STEP) / (scale.to - scale.from)) * length(scale) < 2) return [];
    const { places, times } = this;
    const firstAfter = (place: number) =>
      bisect(this.#afterGaps, (fact) => (places[fact] as number) - STEP / 2 > place);
    return this.#afterGaps.slice(firstAfter(scale.from), firstAfter(scale.to + SQUEEZED - STEP)).map((fact) => ({
      from: (places[fact - 1] as number) + STEP / 2,
      to: (places[fact] as number) - STEP / 2,
      label: duration((times.at[fact] as number) - (times.at[fact - 1] as number)),
    }));
  }

  /** Whether the logs are so long that a time needs its day. */
  get needsDays(): boolean {
    return this.#isDated && this.real(this.end) > DAY / 2;
  }

  /** Whether the timestamps include the day. A time of day alone lies in the first days of 1970. */
  get #isDated(): boolean {
    return (this.times.origin ?? 0) > 365 * DAY;
  }

  /**
   * Returns a fact's time as the log's clock has it: `00:21:29.844`, with its day or its whole date if that is known.
   * Without a clock, its line.
   */
  clock(fact: number, detail: "time" | "day" | "date" = "time"): string {
    const { at, line, origin, hasClock } = this.times;
    if (!hasClock) return `line ${line[fact]}`;
    const millis = (at[fact] ?? 0) / 1000;
    const date = new Date(((origin ?? Number.NaN) + (at[fact] ?? 0)) / 1000);
    if (Number.isNaN(date.getTime())) return `${(millis / 1000).toFixed(3)} s`;
    const [day = "", time = ""] = date.toISOString().slice(0, -1).split("T");
    return detail === "time" || !this.#isDated ? time : `${detail === "day" ? day.slice(-5) : day} ${time}`;
  }
}

/** Returns the pause between facts that a quarter of the pauses with a length do not exceed; 0 if there is none. */
function typicalPause(at: ArrayLike<number>): number {
  const pauses: number[] = [];
  for (let fact = 1; fact < at.length; fact++) {
    const pause = (at[fact] as number) - (at[fact - 1] as number);
    if (pause > 0) pauses.push(pause);
  }
  const every = Math.ceil(pauses.length / SAMPLES);
  const sample = Float64Array.from(pauses.filter((_, i) => i % every === 0)).sort();
  // It is not the median, since in a short log half of all pauses can be idle.
  return sample[Math.floor((sample.length - 1) / 4)] ?? 0;
}

const MINUTE = 60e6;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** Formats microseconds in the unit that suits them, up to days. */
function duration(micros: number): string {
  if (micros >= 2 * DAY) return `${trim(micros / DAY, 1)} days`;
  if (micros >= 2 * HOUR) return `${trim(micros / HOUR, 1)} h`;
  if (micros >= 2 * MINUTE) return `${Math.round(micros / MINUTE)} min`;
  return micros >= 1e6 ? `${trim(micros / 1e6, 1)} s` : span(micros);
}

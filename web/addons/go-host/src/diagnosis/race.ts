// Finds the race behind a failure of a run with delayed goroutines. A run has hundreds of harmless delays, so one is
// named only if another goroutine got ahead during it, and the failure is gone when the run is repeated without it.
// Times are nanoseconds.

import { seconds, span } from "@splitbrain/shared/format.js";
import { labCallsAt, placesOf } from "../runtime/call-sites.js";
import { type Action, type Delivery, Journal, type RecordedDelay } from "../runtime/journal.js";
import { type LineTable, placeOf, shortName } from "../runtime/lines.js";

/** To leave out a delay changes all that follows. So that proves something only this shortly before the failure. */
const RECENT = 100_000_000;
/** The clock of a process advances by less than this within one step. */
const STEP = 1_000_000;
/** Each suspect costs a run. */
const MAX_SUSPECTS = 4;
const MAX_LISTED_LOCKS = 8;

export interface Failure {
  readonly at: number;
  /** The servers that the failure names; empty if it names none. */
  readonly servers: readonly number[];
  readonly isOfService: boolean;
  /** Repeats the run with a journal for each process, by its seed. Returns true if it fails with the same cause. */
  failsAgain(journalOf: (seed: number) => Journal): boolean;
}

/** A delay, with what the other goroutines of its process did meanwhile. */
interface Suspect {
  readonly seed: number;
  readonly journal: Journal;
  readonly delay: RecordedDelay;
  readonly deliveries: readonly Delivery[];
  readonly locks: readonly Action[];
  readonly isRecent: boolean;
}

/** Returns the lines that describe the race; none if no race is found. */
export function explainRace(failure: Failure, lines: LineTable): string[] {
  const { servers } = failure;
  const isInvolved = ({ server }: Journal) => server !== null && (servers.length === 0 || servers.includes(server));
  const journals = [...repeat(failure, () => false).journals].filter(([, journal]) => isInvolved(journal));
  const suspects = journals.flatMap(([seed, journal]) => suspectsIn(journal, seed, failure));
  suspects.sort((a, b) => Number(mayBeOvertaken(b)) - Number(mayBeOvertaken(a)) || b.delay.at - a.delay.at);

  for (const suspect of suspects.slice(0, MAX_SUSPECTS)) {
    const { seed, journal, delay, isRecent } = suspect;
    // Later delays are left out too, because they could trigger the same race again.
    const end = isRecent ? failure.at + STEP : delay.until;
    const isSame = (other: RecordedDelay) =>
      other.at >= delay.at && (other.goroutine === delay.goroutine || other.positions[0] === delay.positions[0]);
    const without = repeat(failure, (process, other) => other.at > end || (process === seed && isSame(other)));
    if (without.fails) continue;

    // If the failure came during the delay, only the run without it shows what the goroutine was about to send.
    const late = deliveryAt(delay.until, delay, journal) ?? deliveryAt(delay.at, delay, without.journals.get(seed));
    return describeSuspect(suspect, late, lines);
  }
  return journals.flatMap(([, journal]) => describeWrongOrder(journal, failure, lines));
}

/** Repeats the run without the delays for which `omits` returns true. */
function repeat(failure: Failure, omits: (seed: number, delay: RecordedDelay) => boolean) {
  const journals = new Map<number, Journal>();
  const fails = failure.failsAgain((seed) => {
    const journal = new Journal((delay) => omits(seed, delay));
    journals.set(seed, journal);
    return journal;
  });
  return { fails, journals };
}

function suspectsIn(journal: Journal, seed: number, failure: Failure): Suspect[] {
  return journal.delays.flatMap((delay) => {
    const end = Math.min(delay.until, failure.at + STEP);
    const isMeanwhile = ({ goroutine, at }: Action) => goroutine !== delay.goroutine && delay.at <= at && at < end;
    const deliveries = journal.deliveries.filter(isMeanwhile);
    const isRecent = delay.until >= failure.at - RECENT;
    // A service can give its wrong answer long after a delivery in the wrong order.
    const late = failure.isOfService && deliveryAt(delay.until, delay, journal);
    const isOvertaken = late && deliveries.some(({ channel, index }) => channel === late.channel && index > late.index);
    if (!isRecent && !isOvertaken) return [];

    const locks = journal.locks.filter(isMeanwhile);
    return deliveries.length + locks.length > 0 ? [{ seed, journal, delay, deliveries, locks, isRecent }] : [];
  });
}

const mayBeOvertaken = ({ delay, deliveries }: Suspect): boolean => delay.before !== "lock" && deliveries.length > 0;

/** Returns what the goroutine of a delay sends in the step at `time`. */
const deliveryAt = (time: number, delay: RecordedDelay, journal: Journal | undefined): Delivery | undefined =>
  journal?.deliveries.find(({ goroutine, at }) => goroutine === delay.goroutine && time <= at && at < time + STEP);

/** `late` is what the delayed goroutine was about to send. */
function describeSuspect(suspect: Suspect, late: Delivery | undefined, lines: LineTable): string[] {
  const { journal, delay, deliveries, locks, isRecent } = suspect;
  const heading = isRecent
    ? `In this run the failure needs a delay on ${nameOf(journal)}, which Go's scheduler can cause too:`
    : `Earlier, a delay made the Raft of ${nameOf(journal)} deliver out of order. That may be the cause:`;

  const where = delay.before === "start" ? "at its start" : `before a ${delay.before} in ${placeAt(delay, lines)}`;
  const isAtSend = late?.positions[0] === delay.positions[0];
  const next = late ? [`- It was about to send ${isAtSend ? contentOf(late) : describeDelivery(late, lines)}.`] : [];
  const length = span((delay.until - delay.at) / 1000);
  const delayed = `At ${seconds(delay.at / 1000)}, ${goroutineOf(delay, lines)} was delayed for ${length} ${where}.`;

  // A Raft may pass its messages through a channel of its own first.
  const first = deliveries.find(({ channel }) => !late || channel === late.channel) ?? deliveries[0];
  const places = [...new Set(locks.map((lock) => placeAt(lock, lines)))];
  if (places.length > MAX_LISTED_LOCKS) places.splice(MAX_LISTED_LOCKS, places.length, "and elsewhere");
  const meanwhile =
    first && (late || places.length === 0)
      ? `another goroutine sent ${describeDelivery(first, lines)}`
      : `other goroutines took a lock in ${places.join("; ")}`;
  return [heading, `- ${delayed}`, ...next, `- Meanwhile, ${meanwhile}.`];
}

/** Names the first two sends in the wrong order in the step of the failure, if there are any. */
function describeWrongOrder(journal: Journal, failure: Failure, lines: LineTable): string[] {
  const sent = journal.deliveries.filter(({ at }) => at <= failure.at + STEP).sort((a, b) => a.at - b.at);
  const lastOfChannel = new Map<number, Delivery>();
  for (const second of sent) {
    const first = lastOfChannel.get(second.channel);
    lastOfChannel.set(second.channel, second);
    if (!first || second.at < failure.at) continue;

    const isInOrder = second.isSnapshot ? second.index >= first.index : second.index === first.index + 1;
    if (!isInOrder)
      return [
        `${nameOf(journal)} sent ${describeDelivery(first, lines)}, and next ${describeDelivery(second, lines)}.`,
      ];
  }
  return [];
}

/** Names a goroutine by its outermost function, or by its `go` statement if it has not begun. */
function goroutineOf({ before, positions }: RecordedDelay, lines: LineTable): string {
  const outermost =
    before === "start" ? lines.frameAt(positions[0] ?? 0)?.calls.at(-1) : labCallsAt(positions, lines).at(-1);
  if (!outermost) return "a goroutine";
  if (before !== "start") return `the goroutine of ${shortName(outermost.name)}`;
  return `the goroutine started in ${placeOf({ ...outermost, name: outermost.name.replace(/\.\w+$/, "") }, "")}`;
}

const nameOf = ({ server }: Journal): string => `S${(server ?? 0) + 1}`;

const placeAt = ({ positions }: Action, lines: LineTable): string => placesOf(labCallsAt(positions, lines));

const contentOf = ({ isSnapshot, index }: Delivery): string =>
  `${isSnapshot ? "the snapshot up to " : ""}index ${index}`;

const describeDelivery = (delivery: Delivery, lines: LineTable): string =>
  `${contentOf(delivery)} in ${placeAt(delivery, lines)}`;

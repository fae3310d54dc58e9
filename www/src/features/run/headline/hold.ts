// Keeps a sentence on the screen long enough to be read, while the run plays on.

export interface Sentence {
  readonly text: string;
  /** Whether it tells an event that the user must not miss. */
  readonly isDecisive: boolean;
  /** Whether it tells how far a job is. Its numbers are not held, because the picture shows them too. */
  readonly isProgress?: boolean;
}

export interface Held<S extends Sentence> {
  readonly shown: S;
  /** When `shown` appeared, in real milliseconds. */
  readonly since: number;
  /** The decisive sentences that came meanwhile, oldest first. */
  readonly waiting: readonly S[];
}

export const MIN_READING_MS = 2_000;
const MAX_READING_MS = 4_500;
/** About 270 words a minute. */
const MS_PER_CHARACTER = 40;
const DECISIVE_EXTRA_MS = 1_500;
/** A routine sentence gives way to a decisive one this early, because the picture shows that event now. */
export const GLANCE_MS = 800;
/** With more waiting sentences, the headline would fall too far behind the picture. */
const MAX_WAITING = 2;

/** Returns the real milliseconds for which a sentence stays if no decisive one waits. */
export const readingTime = ({ text, isDecisive }: Sentence): number =>
  Math.min(MAX_READING_MS, Math.max(MIN_READING_MS, text.length * MS_PER_CHARACTER)) +
  (isDecisive ? DECISIVE_EXTRA_MS : 0);

const isRecount = (one: Sentence, other: Sentence) =>
  other.isProgress && one.text.replace(/\d+/g, "") === other.text.replace(/\d+/g, "");

/**
 * Returns what to show at the real time `now`, when the run's own sentence is `current`. With `held` null, that is
 * `current`.
 */
export function hold<S extends Sentence>(held: Held<S> | null, current: S, now: number): Held<S> {
  if (!held) return { shown: current, since: now, waiting: [] };
  const { shown, since } = held;
  const isNew = current.text !== (held.waiting.at(-1) ?? shown).text;
  // The same words may come with a newer hint.
  if ((!isNew || isRecount(shown, current)) && held.waiting.length === 0) return { ...held, shown: current };
  const waiting = isNew && current.isDecisive ? [...held.waiting, current].slice(-MAX_WAITING) : held.waiting;
  const [next, ...later] = waiting;
  const stay = !next ? readingTime(shown) : shown.isDecisive ? MIN_READING_MS : GLANCE_MS;
  return now - since < stay ? { shown, since, waiting } : { shown: next ?? current, since: now, waiting: later };
}

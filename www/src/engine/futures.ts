// The search through the futures of a moment, in as many workers as there are cores. It goes on while another panel is shown.

import type { Future, Share, Terms } from "splitbrain/extras";
import { errorText } from "../model/format.js";
import type { Place } from "../model/narration.js";
import { type Found, found, type Outcome, outcomes, turningPoint } from "../model/odds.js";
import { collectionsIn } from "../model/saved.js";
import { Crew } from "./search.js";
import { textsOf } from "./texts.js";
import { Engine } from "./watchdog.js";

/** How many futures a worker runs before it tells. */
const AT_ONCE = 10;
/** Servers that run a user's program need much more time for a future. */
const PATIENCE_MS = 120_000;

const MOST_WORKERS = 8;

/** For the way to a failure: the moments at first, the futures that each worker runs from one, and how long they last in microseconds. */
const POINTS = 9;
const SAMPLE = 30;
const AFTER = 5_000_000;

/** An outcome, and its share of all futures. */
export interface Odds extends Outcome {
  readonly share: Share;
}

/** A moment before a failure, and the share of its futures that fail. */
export interface Chance extends Place {
  readonly share: Share;
}

/** A property that broke in an open run. */
export interface Failure extends Place {
  readonly property: string;
  /** The number of the run. */
  readonly opened: number;
}

class Futures {
  /** The moment that was searched from, and how. */
  from: { readonly place: Place; readonly terms: Terms; readonly script: string } | null = null;
  odds: readonly Odds[] = [];
  /** Each property that was broken, with its share. */
  broken: readonly (Found & { readonly share: Share })[] = [];
  /** The shares of failing futures at some moments before a failure, in the order of time. */
  chances: readonly Chance[] = [];
  /** The failure that these are about. */
  traced: Failure | null = null;
  running: { readonly done: number; readonly of: number } | null = null;
  problem: string | null = null;
  changed: () => void = () => {};

  readonly #crew = new Crew();

  /** Runs `count` futures of the moment at which a script was saved. A second call replaces the first. */
  async search(script: string, place: Place, terms: Terms, count: number, programs: boolean): Promise<void> {
    this.from = { place, terms, script };
    this.odds = [];
    this.broken = [];
    await this.#work(script, programs, async (engines, isOver) => {
      const futures: Future[] = [];
      let next = 1;
      this.running = { done: 0, of: count };
      const work = async (engine: Engine) => {
        while (next <= count && !isOver()) {
          const from = next;
          next += AT_ONCE;
          const many = Math.min(AT_ONCE, count - from + 1);
          futures.push(...(await engine.call((host) => host.futures(place, terms, from, many), PATIENCE_MS)));
          if (isOver()) return;
          this.running = { done: futures.length, of: count };
          await this.#count(engine, futures);
          this.changed();
        }
      };
      await Promise.all(engines.map(work));
    });
  }

  /**
   * Finds the step after which a failure was hard to avoid: at some moments before it, and then ever closer to the one where the share of
   * failing futures passes a half.
   */
  async trace(script: string, failure: Failure, programs: boolean): Promise<void> {
    this.chances = [];
    this.traced = failure;
    await this.#work(script, programs, async (engines, isOver) => {
      const terms: Terms = {
        lasts: AFTER,
        troubles: ["crashes", "partitions", "messages", "timers", "disks"],
        busy: true,
      };
      const chance = async (step: number): Promise<Chance> => {
        const place = { at: failure.at, step };
        const parts = engines.map((engine, i) =>
          engine.call((host) => host.futures(place, terms, 1 + i * SAMPLE, SAMPLE), PATIENCE_MS),
        );
        const all = (await Promise.all(parts)).flat();
        const hits = all.filter(({ broken }) => broken?.property === failure.property).length;
        const [share] = (await engines[0]?.call((host) => host.shares(Uint32Array.of(hits), all.length))) ?? [];
        return { ...place, share: share ?? { seen: 0, least: 0, most: 1000 } };
      };
      const last = failure.step - 1;
      const spread = Array.from({ length: POINTS }, (_, i) => Math.round((last * i) / (POINTS - 1)));
      const of = POINTS + Math.ceil(Math.log2(last / (POINTS - 1) + 1));
      const add = async (step: number) => {
        const one = await chance(step);
        if (isOver()) return one;
        this.chances = [...this.chances, one].sort((a, b) => a.step - b.step);
        this.running = { done: Math.min(this.chances.length, of), of };
        this.changed();
        return one;
      };
      for (const step of new Set(spread)) if (!isOver()) await add(step);
      for (let gap = turningPoint(this.chances); gap && !isOver(); gap = turningPoint(this.chances))
        await add(Math.floor((gap[0] + gap[1]) / 2));
    });
  }

  /** The future of a seed of the last search, as a script. */
  async script(seed: number, programs: boolean): Promise<string> {
    const { from } = this;
    if (!from) throw new Error("Nothing was searched yet.");
    const engine = new Engine();
    try {
      await openRun(engine, from.script, programs);
      return await engine.call((host) => host.future(from.place, from.terms, seed), PATIENCE_MS);
    } finally {
      engine.end();
    }
  }

  /** Stops. Results so far are kept. */
  cancel(): void {
    this.#crew.stop();
    this.running = null;
    this.changed();
  }

  async #count(engine: Engine, futures: readonly Future[]): Promise<void> {
    const [ends, broken] = [outcomes(futures), found(futures)];
    const hits = Uint32Array.from([...ends, ...broken], ({ hits }) => hits);
    const shares = await engine.call((host) => host.shares(hits, futures.length));
    const shared = <T>(all: readonly T[], from: number) =>
      all.flatMap((one, i) => {
        const share = shares[from + i];
        return share ? [{ ...one, share }] : [];
      });
    this.odds = shared(ends, 0);
    this.broken = shared(broken, ends.length);
  }

  /** Opens the run in one worker for each core, and lets them work until the search is over or another one begins. */
  async #work(
    script: string,
    programs: boolean,
    task: (engines: readonly Engine[], isOver: () => boolean) => Promise<void>,
  ) {
    this.cancel();
    this.problem = null;
    this.running = { done: 0, of: 0 };
    this.changed();
    const work = this.#crew.work(MOST_WORKERS, async (engines, isOver) => {
      await Promise.all(engines.map((engine) => openRun(engine, script, programs)));
      await task(engines, isOver);
    });
    const isLast = await work.catch((error: unknown) => {
      this.problem = errorText(error);
      return true;
    });
    if (isLast) this.cancel();
  }
}

/** Opens the run of a script in a worker, to search from its moments. `programs`: whether user programs in it may run. */
export async function openRun(engine: Engine, script: string, programs: boolean): Promise<void> {
  const texts = await textsOf(collectionsIn(script));
  await engine.call((host) => host.searchIn(script, texts, programs), PATIENCE_MS);
}

/** The only instance. */
export const futures = new Futures();

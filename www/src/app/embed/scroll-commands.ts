// Runs the `data-splitbrain` commands in an author's page as the reader reaches them, by scrolling or on slides.

import { follows } from "./element-lookup.js";

export interface BoundCommand {
  readonly command: string;
  readonly cluster: Element | null;
}

/** Elements whose command waits for a click, and is not given by scrolling. */
export const CLICKED = "a, button, input, select, summary, [role=button]";
export const TEXT = `[data-splitbrain]:not(${CLICKED})`;

/**
 * Text takes effect when it has passed a line of the window, in per cent from the top. Usually that is the first of
 * these, a little below the middle, where a reader's eyes are. The others are for text that scrolls under its cluster.
 */
const READING_LINES = [55, 65, 75, 85, 95];
/** The least distance between a cluster and the reading line below it, in per cent of the window. */
const MIN_CLEARANCE = 15;
/** Commands that say where the cluster is, whatever was done before. */
const POSITIONING = /^(open|play|pause|beat)\b/;
/** Commands that are given each time the reader passes their text. All others are given once. */
const REPEATED = /^(open|play|pause|beat|show|follow)\b/;

/** The slides of reveal.js, its events for a change of slide or fragment, and the parts that it hides. */
const SLIDES = ".reveal .slides";
const SLIDE_EVENTS = ["ready", "slidechanged", "fragmentshown", "fragmenthidden"];
const UNSHOWN = "section:not(.present), .fragment:not(.visible)";

/** Returns how far down the window, in per cent, a cluster hides `text` when it or its wrapper sticks to the top. */
function coveredShare(text: Element, cluster: Element | null): number {
  for (let cover = cluster; cover && !cover.contains(text); cover = cover.parentElement) {
    const { position, top } = getComputedStyle(cover);
    if (position !== "sticky" || top === "auto") continue;
    const box = cover.getBoundingClientRect();
    const { left, right } = text.getBoundingClientRect();
    const middle = (left + right) / 2;
    const isInSameColumn = box.left < middle && middle < box.right;
    return isInSameColumn ? (100 * (Number.parseFloat(top) + box.height)) / window.innerHeight : 0;
  }
  return 0;
}

export class ScrollCommands {
  readonly #orderOf: (text: Element) => BoundCommand;
  readonly #runCommand: (order: BoundCommand) => void;
  /** The text that the reader has passed, and the latest of it for each cluster. */
  readonly #passed = new Map<Element, BoundCommand>();
  readonly #latest = new Map<Element | null, Element>();
  readonly #done = new WeakSet<Element>();

  readonly #observers = READING_LINES.map(
    (line) =>
      new IntersectionObserver((seen) => this.#noteCrossed(line, seen), {
        rootMargin: `1000000px 0px ${line - 100}% 0px`,
      }),
  );

  /** `orderOf` reads the command of a text element, and `runCommand` executes a command. */
  constructor(orderOf: (text: Element) => BoundCommand, runCommand: (order: BoundCommand) => void) {
    this.#orderOf = orderOf;
    this.#runCommand = runCommand;
  }

  /** Watches a text element, so that its command runs when the reader scrolls to it. */
  follow(text: Element): void {
    for (const observer of this.#observers) observer.observe(text);
  }

  /** Starts to watch reveal.js slides, so that the command of a text runs when its slide or fragment is shown. */
  followSlides(): void {
    // Counts the texts that the slides now show as passed, and all others as not passed.
    const readSlides = () => {
      const texts = document.querySelectorAll(`${SLIDES} ${TEXT}`);
      this.#notePassed(new Map([...texts].map((text) => [text, !text.closest(UNSHOWN)])));
    };
    for (const eventName of SLIDE_EVENTS) document.addEventListener(eventName, readSlides);
    readSlides();
  }

  /** Records the texts that have crossed `line`, if that tells on which side of their own reading line they are. */
  #noteCrossed(line: number, seen: readonly IntersectionObserverEntry[]) {
    const texts = seen.filter(({ target, isIntersecting: isAbove }) => {
      // On slides the place in the window says nothing.
      if (target.closest(SLIDES)) return false;
      const highest = coveredShare(target, this.#orderOf(target).cluster) + MIN_CLEARANCE;
      const own = READING_LINES.find((one) => one >= highest) ?? Math.max(...READING_LINES);
      return isAbove ? line <= own : line >= own;
    });
    this.#notePassed(new Map(texts.map(({ target, isIntersecting }) => [target, isIntersecting])));
  }

  /**
   * Records for each text whether the reader has passed it, and runs the resulting commands on the affected clusters.
   */
  #notePassed(texts: ReadonlyMap<Element, boolean>) {
    const changed = new Set<Element | null>();
    for (const [text, isPassed] of texts) {
      const known = this.#passed.get(text);
      // The host may have put another cluster in its place.
      const order = known?.cluster?.isConnected ? known : this.#orderOf(text);
      changed.add(order.cluster);
      if (isPassed) this.#passed.set(text, order);
      else this.#passed.delete(text);
    }
    for (const cluster of changed) this.#catchUp(cluster);
  }

  /** Runs the commands that bring a cluster to the state of the last text that the reader has passed. */
  #catchUp(cluster: Element | null) {
    const passed = [...this.#passed].filter(([, order]) => order.cluster === cluster);
    passed.sort(([a], [b]) => (follows(a, b) ? -1 : 1));
    const [text] = passed.at(-1) ?? [];
    if (!text) this.#latest.delete(cluster);
    if (!text || this.#latest.get(cluster) === text) return;
    this.#latest.set(cluster, text);
    // A reader who jumps to the end of a page has not read what lies between.
    if (!text.closest(SLIDES) && text.getBoundingClientRect().bottom < -window.innerHeight) return;
    // Commands before the last positioning one (`open`, `beat` and so on) no longer matter. Most of the others run only
    // once.
    const from = passed.findLastIndex(([, { command }]) => POSITIONING.test(command));
    for (const [one, order] of passed.slice(Math.max(0, from))) {
      if (this.#done.has(one) && !(one === text && REPEATED.test(order.command))) continue;
      this.#done.add(one);
      this.#runCommand(order);
    }
  }
}

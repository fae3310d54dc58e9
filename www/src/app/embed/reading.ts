// Runs the `data-splitbrain` commands in an author's page as the reader reaches them, by scrolling or on slides.

import { follows } from "./element-lookup.js";

export interface BoundCommand {
  readonly command: string;
  readonly cluster: Element | null;
}

/** Elements whose command waits for a click, and is not given by scrolling. */
export const CLICKED = "a, button, input, select, summary, [role=button]";
export const TEXT = `[data-splitbrain]:not(${CLICKED})`;

/** Text takes effect when it has passed this line of the window, a little below the middle, where a reader's eyes are. */
const READING_LINE = { rootMargin: "1000000px 0px -45% 0px" };
/** Commands that say where the cluster is, whatever was done before. */
const POSITIONING = /^(open|play|pause|beat)\b/;
/** Commands that are given each time the reader passes their text. All others are given once. */
const REPEATED = /^(open|play|pause|beat|show|follow)\b/;

/** The slides of reveal.js, its events for a change of slide or fragment, and the parts that it hides. */
const SLIDES = ".reveal .slides";
const SLIDE_EVENTS = ["ready", "slidechanged", "fragmentshown", "fragmenthidden"];
const UNSHOWN = "section:not(.present), .fragment:not(.visible)";

export class Reading {
  readonly #orderOf: (text: Element) => BoundCommand;
  readonly #runCommand: (order: BoundCommand) => void;
  /** The text that the reader has passed, and the latest of it for each cluster. */
  readonly #passed = new Map<Element, BoundCommand>();
  readonly #latest = new Map<Element | null, Element>();
  readonly #done = new WeakSet<Element>();

  readonly #scrolled = new IntersectionObserver((seen) => {
    // On slides the place in the window says nothing.
    const texts = seen.filter(({ target }) => !target.closest(SLIDES));
    this.#notePassed(new Map(texts.map(({ target, isIntersecting }) => [target, isIntersecting])));
  }, READING_LINE);

  /** `orderOf` reads the command of a text element, and `runCommand` executes a command. */
  constructor(orderOf: (text: Element) => BoundCommand, runCommand: (order: BoundCommand) => void) {
    this.#orderOf = orderOf;
    this.#runCommand = runCommand;
  }

  /** Watches a text element, so that its command runs when the reader scrolls to it. */
  follow(text: Element): void {
    this.#scrolled.observe(text);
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

  /** Records for each text whether the reader has passed it, and runs the resulting commands on the affected clusters. */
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
    // Commands before the last positioning one (`open`, `beat` and so on) no longer matter. Most of the others run only once.
    const from = passed.findLastIndex(([, { command }]) => POSITIONING.test(command));
    for (const [one, order] of passed.slice(Math.max(0, from))) {
      if (this.#done.has(one) && !(one === text && REPEATED.test(order.command))) continue;
      this.#done.add(one);
      this.#runCommand(order);
    }
  }
}

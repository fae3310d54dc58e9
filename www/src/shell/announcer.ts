// What screen readers are told: new leaders, broken properties, and what a gesture did; at most one sentence in two seconds.

import { inWords } from "../parse-and-format/format.js";
import type { View } from "../view-model/view.js";
import { nameIn } from "../view-model/view.js";

const QUIET_MS = 2000;

export class Announcer {
  text = "";
  readonly #changed: () => void;
  #leader: string | null = null;
  #broken = 0;
  #next: string | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `changed` is called whenever `text` has a new sentence, so that the page can draw it for screen readers. */
  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** Announces a new leader or a newly broken property, compared with the previous view. */
  look(view: View): void {
    const { frame } = view;
    const leader =
      frame.leader === null
        ? ""
        : `${nameIn(frame, frame.leader)} leads term ${frame.nodes[frame.leader]?.server?.term ?? 0}`;
    if (this.#leader !== null && leader !== this.#leader && leader !== "") this.say(leader);
    this.#leader = leader;
    if (frame.verdict.broken > this.#broken) {
      const check = view.checks.find((one) => !one.holds);
      this.say(check ? `Broken: ${inWords(check.name)}` : "A property is broken");
    } else if (this.#broken > 0 && frame.verdict.broken === 0 && frame.protocol) this.say("No claim is broken now");
    this.#broken = frame.verdict.broken;
  }

  /** Announces a sentence, at the earliest two seconds after the last one. It replaces a sentence that still waits. */
  say(sentence: string): void {
    this.#next = sentence;
    if (this.#timer === undefined) this.#speak();
  }

  /** Publishes the waiting sentence, if there is one, and checks for the next after `QUIET_MS`. */
  #speak(): void {
    if (this.#next === null) {
      this.#timer = undefined;
      return;
    }
    this.text = this.#next;
    this.#next = null;
    this.#changed();
    this.#timer = setTimeout(() => this.#speak(), QUIET_MS);
  }
}

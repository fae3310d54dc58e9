// What screen readers are told: new leaders, violated properties, and what a gesture did; at most one sentence in two
// seconds.

import { inWords } from "@splitbrain/shared/format.js";
import { clock, type Timer } from "../../engine/clock.js";
import type { View } from "../../model/view.js";
import { nameIn } from "../../model/view.js";

const QUIET_MS = 2000;

export class Announcer {
  text = "";
  readonly #changed: () => void;
  #leaderSentence: string | null = null;
  #brokenCount = 0;
  #waitingSentence: string | null = null;
  #timer: Timer | undefined;

  /** `changed` is called whenever `text` has a new sentence, so that the page can draw it for screen readers. */
  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** Announces a new leader or a newly violated property, compared with the previous view. */
  update(view: View): void {
    const { frame } = view;
    const leader =
      frame.leader === null
        ? ""
        : `${nameIn(frame, frame.leader)} leads term ${frame.nodes[frame.leader]?.server?.term ?? 0}`;
    // The sentence is null only before the first view, whose leader is not announced.
    if (this.#leaderSentence !== null && leader !== this.#leaderSentence && leader !== "") this.announce(leader);
    this.#leaderSentence = leader;
    if (frame.verdict.broken > this.#brokenCount) {
      const check = frame.worst ?? view.checks.find((one) => one.violation);
      this.announce(
        check ? `Violated: ${frame.protocol ? check.name : inWords(check.name)}` : "A property is violated",
      );
    } else if (this.#brokenCount > 0 && frame.verdict.broken === 0 && frame.protocol)
      this.announce("No property is violated now");
    this.#brokenCount = frame.verdict.broken;
  }

  /** Announces a sentence, at the earliest two seconds after the last one. It replaces a sentence that still waits. */
  announce(sentence: string): void {
    this.#waitingSentence = sentence;
    if (this.#timer === undefined) this.#publishWaiting();
  }

  /** Publishes the waiting sentence, if there is one, and checks for the next after `QUIET_MS`. */
  #publishWaiting(): void {
    if (this.#waitingSentence === null) {
      this.#timer = undefined;
      return;
    }
    this.text = this.#waitingSentence;
    this.#waitingSentence = null;
    this.#changed();
    this.#timer = clock.after(QUIET_MS, () => this.#publishWaiting());
  }
}

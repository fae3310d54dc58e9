// The second engine of the scene “Two futures”. It holds another branch of the run, a story, or the run of another protocol, and goes
// to the moments that the first one shows.

import type { Action } from "splitbrain";
import { Connection } from "../connection/connection.js";
import { LONG_CALL_MS } from "../connection/player.js";
import type { View } from "../view-model/view.js";

/** The real time of a call. A longer way takes several, so that a newer moment can replace the old one between two. */
const BUDGET_MS = 20;

export class Companion extends Connection {
  readonly #refuse: () => void;
  /** The logs of the first run when those of this one were last asked for. */
  #logs: View["logs"] | null = null;

  /** `refuse` is called when the user tries to act on the second run, which is read-only. */
  constructor(refuse: () => void) {
    super(() => {});
    this.#refuse = refuse;
  }

  /**
   * Moves this second run towards the moment that a view of the first run shows, for at most `BUDGET_MS`. Returns true if it has arrived.
   * `common` is the last step that both runs share: before it the steps are matched, after it only the times. `ahead` is added to the first
   * run's time, in microseconds.
   */
  follow({ now: first, frame, logs }: View, common: number, ahead = 0): Promise<boolean> {
    const now = Math.max(0, first + ahead);
    const { step } = frame.moment;
    const whole = logs !== this.#logs;
    this.#logs = logs;
    return this.exclusive("following the first run", async () => {
      const answer = await this.engine.call(
        (host) => host.seek(now, step < common ? step : undefined, BUDGET_MS, this.ask(whole)),
        LONG_CALL_MS,
      );
      this.take(answer, answer.done ? now : answer.frame.moment.at);
      return answer.done;
    });
  }

  /** A listener for the second run's stage. It blocks clicks and keys there, because the inspector and the menus act only on the first run. */
  readonly refuseInput = {
    capture: true,
    /** Blocks a selection or the press of a button, and calls `refuse`. Other events pass. */
    handleEvent: (event: Event) => {
      const isPressed = event instanceof KeyboardEvent ? event.key === "Enter" || event.key === " " : true;
      const isControl = (one: EventTarget) => one instanceof Element && one.matches("button, [role=button]");
      if (event.type !== "sb-select" && !(isPressed && event.composedPath().some(isControl))) return;
      event.preventDefault();
      event.stopPropagation();
      this.#refuse();
    },
  };

  /** Ignores the actions and calls `refuse`, because the second run is read-only. */
  override async act(..._: Action[]): Promise<void> {
    this.#refuse();
  }
}

// The second engine of the picture Compare. It holds another branch of the run, a story, or the run of another
// protocol, and goes to the moments that the first one shows.

import type { Action } from "@splitbrain/shared/internal/engine.js";
import { Connection } from "../../../engine/connection.js";
import type { View } from "../../../model/view.js";

/** The real time of a call. A longer seek takes several, so that a newer moment can replace the old one between two. */
const BUDGET_MS = 20;

export class SecondConnection extends Connection {
  readonly #onRefused: () => void;
  /** The logs of the first run when those of this one were last asked for. */
  #firstLogs: View["logs"] | null = null;

  /** `onRefused` is called when the user tries to act on the second run, which is read-only. */
  constructor(onRefused: () => void) {
    super(() => {});
    this.#onRefused = onRefused;
    // Nothing redraws the page when this run refreshes, so its first view must have the flow of a job.
    this.need(this, { flow: true });
  }

  /**
   * Moves this second run towards the moment that a view of the first run shows, for at most `BUDGET_MS`. Returns true
   * if it has arrived. `common` is the last step that both runs share: before it the steps are matched, after it only
   * the times. `ahead` is added to the first run's time, in microseconds.
   */
  follow({ now: firstNow, frame, logs }: View, common: number, ahead = 0): Promise<boolean> {
    const now = Math.max(0, firstNow + ahead);
    const { step } = frame.moment;
    // The panels' data are fetched again only when those of the first run have changed.
    const withPanels = logs !== this.#firstLogs;
    this.#firstLogs = logs;
    return this.seekWithin("following the first run", BUDGET_MS, now, step < common ? step : undefined, withPanels);
  }

  /**
   * A listener for the second run's stage. It blocks clicks and keys there, because the inspector and the menus act
   * only on the first run.
   */
  readonly refuseInput = {
    capture: true,
    /** Blocks a selection or the press of a button, and calls `onRefused`. Other events pass. */
    handleEvent: (event: Event) => {
      const isPressed = event instanceof KeyboardEvent ? event.key === "Enter" || event.key === " " : true;
      const isButton = (one: EventTarget) => one instanceof Element && one.matches("button, [role=button]");
      if (event.type !== "sb-select" && !(isPressed && event.composedPath().some(isButton))) return;
      event.preventDefault();
      event.stopPropagation();
      this.#onRefused();
    },
  };

  /** Ignores the actions and calls `onRefused`, because the second run is read-only. */
  override async act(..._: Action[]): Promise<boolean> {
    this.#onRefused();
    return false;
  }
}

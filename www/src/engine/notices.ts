// The notice and the progress bar that the page shows over the cluster.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import type { Busy, Notice, View } from "../model/view.js";
import { needsReload } from "./load-error.js";

/** An error that a notice has shown already. */
export class Handled extends Error {
  constructor(cause: unknown) {
    super(errorText(cause), { cause });
    // An error of the engine has fields such as `code`.
    if (cause instanceof Error) Object.assign(this, cause);
  }
}

/**
 * A failed call ends every `async` function that awaits it, and most of them have nothing to clean up. The user has the
 * notice, so the browser need not report the error again. It still reports all other errors.
 */
export function ignoreHandled(event: PromiseRejectionEvent): void {
  if (event.reason instanceof Handled) event.preventDefault();
}

export class Notices {
  notice: Notice | null = null;
  busy: Busy | null = null;
  #applies: ((view: View) => boolean) | null = null;

  constructor(private readonly changed: () => void) {}

  show(text: string, kind: Notice["kind"] = "info"): void {
    this.notice = { kind, text };
    this.#applies = null;
    this.changed();
  }

  /** Shows a notice until the first view to which it no longer `applies`. */
  showWhile(text: string, applies: (view: View) => boolean, kind?: Notice["kind"]): void {
    this.show(text, kind);
    this.#applies = applies;
  }

  /** Warns about the run of `view`. Unlike other errors, the warning goes when another run opens. */
  warnAbout(view: View | null, text: string): void {
    this.showWhile(text, ({ opened }) => opened === view?.opened, "error");
  }

  /** Removes the notice without a redraw, if it does not apply to `view`. */
  dropOutdated(view: View | null): void {
    if (view && this.#applies?.(view) === false) this.notice = null;
  }

  /** Appends a note to the notice that is shown, unless the note is empty. */
  append(note: string): void {
    if (!note) return;
    // A warning about a run still goes with that run.
    const applies = this.notice?.kind === "error" ? this.#applies : null;
    this.show(this.notice ? `${this.notice.text} ${note}` : note, this.notice?.kind);
    this.#applies = applies;
  }

  /** Shows an error, unless a notice has shown it already. */
  showError(error: unknown): void {
    if (!(error instanceof Handled)) this.reportError(error);
  }

  reportError(error: unknown): void {
    this.notice = {
      kind: "error",
      text: sentence(errorText(error)),
      ...(needsReload(error) && { offersReload: true }),
    };
    this.#applies = null;
    this.changed();
  }

  /** Removes the notice without a redraw. An error stays until the user dismisses it. */
  dropInfo(): void {
    if (this.notice?.kind !== "error") this.notice = null;
  }

  dismiss(): void {
    this.notice = null;
    this.changed();
  }

  /** Shows the progress bar; null hides it. */
  setBusy(busy: Busy | null): void {
    if (this.busy === busy) return;
    this.busy = busy;
    this.changed();
  }
}

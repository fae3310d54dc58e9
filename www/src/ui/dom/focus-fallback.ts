// A browser drops the focus when the focused control is removed or disabled. A keyboard user then loses the place, and
// the page's shortcuts stop working.

import type { ReactiveElement } from "lit";

/** Moves the keyboard focus to the part of `host` that matches `selector` whenever an update would drop it. */
export function addFocusFallback(host: ReactiveElement, selector: string): void {
  let control: Element | null | undefined;
  host.addController({
    hostUpdate() {
      const active = host.shadowRoot?.activeElement;
      // After a tap, the focus must not move to a text field, where it would open a phone's keyboard.
      control = active?.matches(":focus-visible") ? active : null;
    },
    hostUpdated() {
      const isLost = control && (!control.isConnected || control.matches(":disabled, [hidden]"));
      if (isLost) host.renderRoot.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
    },
  });
}

// Where the focus is, and which keys belong to the control that has it.

/** Whether the control that has the focus handles this key itself, as a text field handles letters. */
export function isForControl(event: KeyboardEvent): boolean {
  const target = event.composedPath()[0];
  if (!(target instanceof Element)) return false;
  if (target.matches("input:not([type=checkbox], [type=radio], [type=range]), textarea, select")) return true;
  if (event.key === " ") return target.matches("button, input, summary, [role=button]");
  return event.key.startsWith("Arrow") && target.matches("input, [role=tab], [role=menuitem]");
}

/** The element that has the focus, looked for in shadow roots too. */
export function focused(): Element | null {
  let active = document.activeElement;
  while (active?.shadowRoot?.activeElement) active = active.shadowRoot.activeElement;
  return active;
}

/**
 * Moves the focus from a button that the mouse clicked to `page`, so that Space plays or pauses. Buttons in dialogs and
 * menus keep the focus.
 */
export function takeFocusBack(page: HTMLElement, event: Event): void {
  const active = focused();
  const isButton =
    active?.matches("button:not([role=menuitem]), [role=button]") && !active.closest("[role=dialog], dialog");
  if (isButton && (event as PointerEvent).pointerType === "mouse") page.focus({ preventScroll: true });
}

/**
 * Returns a keydown listener that calls the handler in `handlers` for the pressed key, unless the focused control needs
 * that key. Keys with Ctrl, Alt or ⌘ are left to the browser. Shift and AltGr are allowed, because some keyboards need
 * them for "[", "?" or "1".
 */
export const keys = (handlers: Readonly<Record<string, (event: KeyboardEvent) => void>>) => (event: KeyboardEvent) => {
  if (event.defaultPrevented || event.isComposing || isForControl(event)) return;
  const { key, shiftKey } = event;
  const isNamedKey = key.length > 1; // such as Escape
  const hasModifier = event.ctrlKey || event.altKey || event.metaKey || (shiftKey && isNamedKey);
  if (hasModifier && !event.getModifierState("AltGraph")) return;
  // Caps Lock changes nothing.
  handlers[shiftKey || isNamedKey ? key : key.toLowerCase()]?.(event);
};

/** Prevents an event's default action and stops its propagation, then calls `act`. */
export function consume(event: Event, act?: () => void): void {
  event.preventDefault();
  event.stopPropagation();
  act?.();
}

/**
 * The index that a key moves to from `at` in a list that wraps around; null for other keys. `arrows` has the direction
 * of each arrow key.
 */
export function indexAfterKey(key: string, at: number, length: number, arrows: Record<string, 1 | -1>): number | null {
  if (key === "Home") return 0;
  if (key === "End") return length - 1;
  return arrows[key] ? (at + arrows[key] + length) % length : null;
}

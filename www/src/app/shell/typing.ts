// Tells typed text from shortcuts. A visitor who clicks a button and types on expects a field to take the letters. As
// shortcuts they would change the run: “append” opens Partition, and the space after it confirms that.

import type { KeyValue } from "../../features/key-value/panel.js";
import { consume, isForControl } from "../../ui/dom/focus.js";
import type { Workspace } from "../workspace.js";

/**
 * What the visitor did last: pressed a button of the tools or the faults, typed after that, chose something in the
 * picture, pressed Escape to get the shortcuts, or anything else.
 */
type Last = "button" | "typed" | "picture" | "escape" | "other";

const CONTROLS = "button, summary, label, input";
const TOOLS = ".column, sb-fault-bar, sb-run-bar";
/** These have keys of their own. */
const POP_UPS = "dialog, [role=dialog], [role=menu]";
/** The shortcuts for the selected node. */
const NODE_KEYS = ["c", "i", "t"];

const isWithin = (event: Event, selector: string): boolean =>
  event.composedPath().some((part) => part instanceof Element && part.matches(selector));

/** Its listeners must capture, so that they come before those of the shortcuts. */
export class Typing {
  #last: Last = "other";

  /** Call this when another place is shown. */
  reset(): void {
    this.#last = "other";
  }

  onClick(event: Event): void {
    const isTool = isWithin(event, CONTROLS) && isWithin(event, TOOLS) && !isWithin(event, "sb-narrator");
    if (isTool) this.#last = "button";
    else this.#last = isWithin(event, ".picture") ? "picture" : "other";
  }

  onKey(event: KeyboardEvent, workspace: Workspace): void {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (event.defaultPrevented || hasModifier || workspace.isOnScreen) return;

    if (event.key === "Escape") this.#onEscape(event, workspace);
    else if (event.key === "Tab" && this.#last !== "escape") this.#last = "other";
    else if (event.key === "Enter" && isWithin(event, ".picture")) this.#last = "picture";
    else if (event.key.length === 1) this.#onCharacter(event, workspace);
  }

  /** Text begins with a letter, so Space, digits and signs remain shortcuts until then. */
  #onCharacter(event: KeyboardEvent, workspace: Workspace): void {
    if (isWithin(event, `${POP_UPS}, :read-write, select`)) return;
    if (this.#last === "typed") consume(event);
    if (this.#last === "typed" || !/\p{L}/u.test(event.key)) return;

    const panel = workspace.renderRoot?.querySelector<KeyValue>("sb-key-value");
    if (panel) this.#passToConsole(event, panel, workspace);
    else if (this.#last === "button") this.#ignoreText(event, workspace);
  }

  /** An Escape that closes something does not ask for the shortcuts. */
  #onEscape(event: KeyboardEvent, workspace: Workspace): void {
    const { connection, selection, panels } = workspace;
    const leavesConsole = isForControl(event) && isWithin(event, "sb-console") && !isWithin(event, POP_UPS);
    if (leavesConsole) consume(event, () => workspace.focus({ preventScroll: true }));

    const closes = connection.notice || selection.selected || panels.detail || isWithin(event, POP_UPS);
    if (leavesConsole || !closes) this.#last = "escape";
    else if (this.#last !== "escape") this.#last = "other";
  }

  #passToConsole(event: KeyboardEvent, panel: KeyValue, { selection }: Workspace): void {
    const isForNode = this.#last === "picture" && selection.selected && NODE_KEYS.includes(event.key);
    if (this.#last === "escape" || isForNode) return;
    this.#last = "other";
    // The browser puts the letter into the field that has the focus after this event.
    event.stopPropagation();
    panel.focus();
  }

  #ignoreText(event: KeyboardEvent, { connection }: Workspace): void {
    this.#last = "typed";
    consume(event);
    connection.appendToNotice("After a button, letters are not shortcuts. Press Escape to use them.");
  }
}

// The keyboard shortcuts of the full application (the “laboratory”). dialogs/help.ts lists them.

import type { Connection } from "../../engine/connection.js";
import { jump } from "../../model/lanes.js";
import { TABS, type Tab } from "../../model/parts.js";
import { FASTEST, SLOWEST } from "../../model/speed.js";
import { headline } from "../../model/view.js";
import { consume, keys } from "../../ui/dom/focus.js";
import type { DialogName } from "../../ui/top-bar.js";

/** The callbacks that the shortcuts trigger. */
interface KeyActions {
  readonly connection: Connection;
  open(dialog: DialogName): void;
  show(tab: Tab): void;
  /** Shows the chain of causes of this step. */
  why(step: number): void;
  /** Starts the full-screen view for a projector. */
  present(): void;
  /** Opens the editor for protocols. */
  write(): void;
  /** Opens the view of the user's own server logs. */
  logs(): void;
  nextScene(): void;
  switchDetails(): void;
  /** Crashes or restarts the selected node, isolates or reconnects it, or fires its timer. A notice says why if that is not possible. */
  toSelected(action: "crash" | "isolate" | "fire"): void;
}

/** Returns the keydown listener with the shortcuts of the full application. `actions` has the callbacks that the keys trigger. */
export function laboratoryKeys(actions: KeyActions) {
  const { connection } = actions;
  /** Returns a key handler that opens this dialog. */
  const opens = (dialog: DialogName) => (event: KeyboardEvent) => consume(event, () => actions.open(dialog));
  /** Returns a key handler that goes to the next (1) or the previous (-1) election, if there is one. */
  const toElection = (direction: 1 | -1) => () => {
    const { view } = connection;
    const mark = view && jump(view.marks, "election", view.frame.moment.step, direction);
    if (mark) connection.goTo(mark.at, mark.step);
  };
  return keys({
    ArrowRight: (event) => consume(event, () => void connection.step()),
    ArrowLeft: (event) => consume(event, () => void connection.stepBack()),
    // `notch` is the position of the speed slider, and `auto` is the automatic speed.
    ",": () => connection.setSpeed(Math.max(SLOWEST, connection.notch - 1)),
    ".": () => connection.setSpeed(Math.min(FASTEST, connection.notch + 1)),
    a: () => connection.setAuto(!connection.auto),
    "[": toElection(-1),
    "]": toElection(1),
    f: opens("sb-break-menu"),
    p: opens("sb-partition"),
    m: opens("sb-members"),
    n: opens("sb-new-run"),
    s: opens("sb-share"),
    "?": opens("sb-keys"),
    e: () => actions.present(),
    l: () => actions.write(),
    v: () => actions.logs(),
    d: () => actions.nextScene(),
    x: () => actions.switchDetails(),
    h: () => void connection.act({ do: "heal" }),
    c: () => actions.toSelected("crash"),
    i: () => actions.toSelected("isolate"),
    t: () => actions.toSelected("fire"),
    w: () => {
      const step = connection.view && headline(connection.view).step;
      if (step !== null) actions.why(step);
    },
    // The digits from 1 open the panels, in the order of their tabs.
    ...Object.fromEntries(TABS.map(({ id }, i) => [i + 1, () => actions.show(id)])),
  });
}

// The keyboard shortcuts for a run. Those that lead to places are in model/places.ts, and help.ts lists both.

import { headline } from "../../model/headline.js";
import { jump } from "../../model/mark-index.js";
import { FASTEST, SLOWEST } from "../../model/speed.js";
import { consume, isForControl, keys } from "../../ui/dom/focus.js";
import type { Narrating } from "../../ui/stepper.js";
import type { Workspace } from "../workspace.js";
import type { DialogName } from "./dialogs.js";

/**
 * Returns a workspace's keydown listener. An embedded cluster has only Space, Escape and Enter, and leaves other
 * keys to its host page.
 */
export function keyListener(workspace: Workspace) {
  const { connection, panels, selection } = workspace;
  const basic = keys({
    " ": (event) => consume(event, () => narrationIn(workspace)?.nextSlide?.() || connection.toggle()),
    Escape: () => {
      if (connection.notice) return connection.dismiss();
      selection.clear();
      panels.close();
    },
  });
  const laboratory = laboratoryKeys(workspace);
  return (event: KeyboardEvent) => {
    basic(event);
    moveThroughStops(workspace, event);
    if (workspace.parts.all) {
      workspace.workshop.layout?.keys(event);
      laboratory(event);
    }
    // What is typed into a field of the cluster is no shortcut of the page around.
    else if (isForControl(event)) event.stopPropagation();
  };
}

const narrationIn = ({ renderRoot }: Workspace): Narrating | null => renderRoot.querySelector("sb-narrator, sb-screen");

/** The arrow keys and those of a clicker turn the stops of a narration. Enter goes on too, unless it is pressed on a control. */
function moveThroughStops(workspace: Workspace, event: KeyboardEvent): void {
  const stops = narrationIn(workspace)?.stops;
  const [target] = event.composedPath();
  if (!stops || !(target instanceof Element) || target.matches("dialog, dialog *")) return;
  // By hand, the arrow keys are Undo and Redo.
  if (workspace.byHand.isOn) return;
  const goForward = () => consume(event, () => stops.next?.go?.());
  const goBack = () => consume(event, () => stops.back?.());
  keys({ Enter: () => target.matches("button, a, summary, [role=button]") || goForward() })(event);
  // An author's page may turn its slides with the arrow keys.
  if (workspace.parts.all)
    keys({ ArrowLeft: goBack, ArrowRight: goForward, PageUp: goBack, PageDown: goForward })(event);
}

function laboratoryKeys(workspace: Workspace) {
  const { connection, panels, selection } = workspace;
  const opens = (dialog: DialogName) => (event: KeyboardEvent) =>
    consume(event, () => void workspace.openDialog(dialog));
  const toElection = (direction: 1 | -1) => () => {
    const { view } = connection;
    const mark = view && jump(view.marks, "election", view.frame.moment.step, direction);
    if (mark) connection.goTo(mark.at, mark.step);
  };
  return keys({
    ArrowRight: (event) => consume(event, () => void connection.step()),
    ArrowLeft: (event) => consume(event, () => void connection.stepBack()),
    ",": () => connection.setSpeed(Math.max(SLOWEST, connection.speedLevel - 1)),
    ".": () => connection.setSpeed(Math.min(FASTEST, connection.speedLevel + 1)),
    a: () => connection.setAuto(!connection.auto),
    "[": toElection(-1),
    "]": toElection(1),
    f: (event) => workspace.isQuiet || opens("sb-fault-bar")(event),
    p: opens("sb-partition"),
    m: opens("sb-members"),
    n: opens("sb-new-run"),
    s: opens("sb-share"),
    e: () => workspace.presenter.set(true),
    d: () => workspace.pictures.next(),
    h: () => void connection.act({ do: "heal" }),
    c: () => void selection.act("crash"),
    i: () => void selection.act("isolate"),
    t: () => void selection.act("fire"),
    w: () => {
      const step = connection.view && headline(connection.view).step;
      if (step !== null) void panels.showCauses(step);
    },
    3: () => panels.toggle("history"),
    5: () => panels.toggle("checks"),
    6: () => panels.toggle("steps"),
    7: () => panels.toggle("rules"),
  });
}

// The keyboard shortcuts. help.ts lists them.

import { headline } from "../../model/headline.js";
import { jump } from "../../model/mark-index.js";
import { TABS } from "../../model/parts.js";
import { FASTEST, SLOWEST } from "../../model/speed.js";
import { consume, isForControl, keys } from "../../ui/dom/focus.js";
import type { DialogName } from "../../ui/top-bar.js";
import type { Page } from "../page.js";
import { sceneAfter } from "./scene.js";

/** Returns the page's keydown listener. An embedded cluster has only Space and Escape, and leaves other keys to its host page. */
export function keyListener(page: Page) {
  const { connection, panels, selection } = page;
  const basic = keys({
    " ": (event) => consume(event, () => connection.toggle()),
    Escape: () => {
      if (connection.notice) return connection.dismiss();
      selection.clear();
      panels.close();
    },
  });
  const laboratory = laboratoryKeys(page);
  return (event: KeyboardEvent) => {
    if (page.logs.isOpen) return;
    basic(event);
    if (page.parts.all) {
      page.workshop.layout?.keys(event);
      laboratory(event);
    }
    // What is typed into a field of the cluster is no shortcut of the page around.
    else if (isForControl(event)) event.stopPropagation();
  };
}

function laboratoryKeys(page: Page) {
  const { connection, panels, selection } = page;
  const opens = (dialog: DialogName) => (event: KeyboardEvent) => consume(event, () => void page.openDialog(dialog));
  const toElection = (direction: 1 | -1) => () => {
    const { view } = connection;
    const mark = view && jump(view.marks, "election", view.frame.moment.step, direction);
    if (mark) connection.goTo(mark.at, mark.step);
  };
  return keys({
    ArrowRight: (event) => consume(event, () => void connection.step()),
    ArrowLeft: (event) => consume(event, () => void connection.stepBack()),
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
    e: () => page.presenter.set(true),
    l: () => page.workshop.open(),
    v: () => void page.logs.open(),
    d: () => void page.setScene(sceneAfter(page.scene)),
    x: () => page.setSmall(!page.parts.small),
    h: () => void connection.act({ do: "heal" }),
    c: () => selection.act("crash"),
    i: () => selection.act("isolate"),
    t: () => selection.act("fire"),
    w: () => {
      const step = connection.view && headline(connection.view).step;
      if (step !== null) void panels.showCauses(step);
    },
    // The digits from 1 open the panels, in the order of their tabs.
    ...Object.fromEntries(TABS.map(({ id }, i) => [i + 1, () => panels.toggle(id)])),
  });
}

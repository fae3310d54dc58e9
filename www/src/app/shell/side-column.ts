// The column beside the stage: a panel under its tabs, and the inspector.

import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { Connection } from "../../engine/connection.js";
import type { Highlight, OperationRef } from "../../model/operation-trace.js";
import { ALL, type Parts, TABS, type Tab } from "../../model/parts.js";
import type { View } from "../../model/view.js";
import { consume, indexAfterKey } from "../../ui/dom/focus.js";
import type { Theme } from "../../ui/style/palette.js";

interface Side {
  readonly parts: Parts;
  readonly tab: Tab | null;
  readonly panel: TemplateResult | typeof nothing;
  readonly inspector: TemplateResult | null;
  /** Whether there is room for one of the two only. */
  readonly one: boolean;
  /** Opens the panel of a tab; in the simple view an open one closes. `byMouse` lets the key/value panel take the keyboard focus. */
  show(tab: Tab, byMouse: boolean): void;
}

/** Returns the tabs to show: those in `panels`, and the open one, `tab`, which a link may have opened although it is not among them. */
export const tabsOf = ({ panels }: Parts, tab: Tab | null) =>
  TABS.filter(({ id }) => panels.includes(id) || id === tab);

/** Draws the side column: the tabs, the open panel and the inspector. If only one fits, the inspector replaces the panel. */
export function drawSide({ parts, tab, panel, inspector, one, show }: Side) {
  const { all, small } = parts;
  // A tab's tooltip names its shortcut, which is its position among all panels (`ALL.panels`).
  const tabs = tabsOf(parts, tab);
  if (inspector && (one || tab === null)) return sideColumn(all, inspector);
  if (tab === null) return nothing;
  /** Handles a key in the row of tabs: opens and focuses the tab that the key leads to. */
  const onTabKey = (event: KeyboardEvent) => {
    const to = nextTab(event.key, tabs, tab);
    if (to === null) return;
    consume(event);
    if (to !== tab) show(to, false);
    // The tab gets the focus once it is drawn as the chosen one.
    const list = event.currentTarget as HTMLElement;
    requestAnimationFrame(() => list.querySelector<HTMLElement>(`#tab-${to}`)?.focus());
  };
  return sideColumn(
    all,
    html`<div class="tabs" ?hidden=${tabs.length < 2 && !all} role="tablist" aria-label="Panels" @keydown=${onTabKey}>
        ${tabs.map(
          ({ id, name }) => html`<button
            role="tab"
            id="tab-${id}"
            aria-controls="panel"
            aria-selected=${tab === id}
            tabindex=${tab === id ? 0 : -1}
            title=${all && !small ? `${name} (${ALL.panels.indexOf(id) + 1})` : name}
            @click=${(event: PointerEvent) => show(id, event.pointerType === "mouse")}
          >${(small && SIMPLE_VIEW_NAMES[id]) || name}</button>`,
        )}
        ${
          small
            ? html`<button class="icon close" aria-label="Close the panel" title="Close the panel (Escape)" @click=${() => show(tab, false)}>✕</button>`
            : nothing
        }
      </div>
      ${
        // Another panel begins at its top, wherever this one was scrolled to.
        keyed(
          tab,
          html`<div class="panel" role="tabpanel" id="panel" aria-labelledby="tab-${tab}" tabindex="0">${panel}</div>`,
        )
      }
      ${inspector ?? nothing}`,
  );
}

/** What the panels are called where a button of another name leads to them. */
const SIMPLE_VIEW_NAMES: Partial<Record<Tab, string>> = {
  kv: "Put a key",
  mapreduce: "Run a job",
  stories: "Learn",
  labs: "Your lab",
};

/** Wraps content in the side column. Only in the full application (`all`) is the column an ARIA landmark. */
const sideColumn = (all: boolean, content: TemplateResult) =>
  html`<div class="side" part="panel" role=${all ? "complementary" : "group"} aria-label="Panels">${content}</div>`;

/** The tab that a key moves to; null for other keys. */
function nextTab(key: string, tabs: readonly { readonly id: Tab }[], tab: Tab): Tab | null {
  const at = tabs.findIndex(({ id }) => id === tab);
  return tabs[indexAfterKey(key, at, tabs.length, { ArrowRight: 1, ArrowLeft: -1 }) ?? -1]?.id ?? null;
}

/** What the panels show. */
interface Shown {
  readonly connection: Connection;
  readonly view: View;
  readonly theme: Theme;
  /** The operation whose way is shown in the key/value panel. */
  readonly followed: OperationRef | null;
  readonly highlight: Highlight | null;
}

/** Draws the panel of a tab. The panel's code is loaded after the first picture. */
export function drawPanel(tab: Tab, { connection, view, theme, followed, highlight }: Shown) {
  switch (tab) {
    case "logs":
      return html`<sb-logs .connection=${connection} .view=${view} .highlight=${highlight}></sb-logs>`;
    case "kv":
      return html`<sb-key-value .connection=${connection} .view=${view} .followed=${followed}></sb-key-value>`;
    case "history":
      return html`<sb-history .connection=${connection} .view=${view} .theme=${theme}></sb-history>`;
    case "mapreduce":
      return html`<sb-mapreduce .connection=${connection} .view=${view} .theme=${theme}></sb-mapreduce>`;
    case "checks":
      return html`<sb-checks .connection=${connection} .view=${view}></sb-checks>`;
    case "steps":
      return html`<sb-steps .connection=${connection} .view=${view}></sb-steps>`;
    case "rules":
      return html`<sb-rules .connection=${connection} .view=${view}></sb-rules>`;
    case "stories":
      return html`<sb-stories .connection=${connection} .view=${view}></sb-stories>`;
    case "labs":
      return html`<sb-labs .connection=${connection} .view=${view}></sb-labs>`;
  }
}

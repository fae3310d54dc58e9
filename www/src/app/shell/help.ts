// The dialog with the legend, the links to the manuals, and the keyboard shortcuts.

import noticesAddress from "virtual:notices";
import { css, html } from "lit";
import { customElement, state } from "lit/decorators.js";
import { PLACES, type PLACES_WITH_KEYS } from "../../model/places.js";
import { Dialog } from "../../ui/dialog.js";
import { type ManualLink, manualLink } from "../../ui/manual.js";
import "./legend.js";

type Rows = readonly (readonly [string, string])[];

/** Returns the row that names these places with their keys. */
function rowOf(...places: typeof PLACES_WITH_KEYS): Rows[number] {
  return [places.map(({ key }) => key).join(", "), places.map(({ name }) => name).join(", ")];
}

const PLACE_KEYS: Rows = [
  ["Ctrl K", "Search, or run a command such as crash s3"],
  rowOf(PLACES.home),
  rowOf(PLACES.raft, PLACES.kv, PLACES.mapreduce),
  rowOf(PLACES.learn),
  rowOf(PLACES.labs),
  [PLACES.protocol.key, `${PLACES.protocol.name}; there, choose another one`],
  rowOf(PLACES.logs),
  ["?", "This help"],
];

/** The keys for a run. What they do is in keys.ts. */
const KEYS: Rows = [
  ["space", "Play or pause"],
  ["→ and ←", "One step forward or back. In a lesson or a demonstration, one stop. By hand, one move"],
  [", and .", "Slower, faster"],
  ["a", "Automatic speed: slow down when something happens"],
  ["[ and ]", "Previous, next election"],
  ["f", "More faults"],
  ["p", "Partition the servers…"],
  ["m", "Change the members of the cluster…"],
  ["h", "Open all links"],
  ["c", "Crash or restart the selected node"],
  ["i", "Cut off the selected node"],
  ["t", "Force a timeout on the selected server"],
  ["3, 5, 6, 7", "Open or close History, Checks, Steps, Rules"],
  ["d", "Next view: Ring, Service, Diagram, Compare"],
  ["e", "Present in full screen; Escape exits"],
  ["w", "Why? The causes of what just happened"],
  ["n", "New run…"],
  ["s", "Share, save or open a run"],
  ["Tab, then arrows", "Move between servers, clients and workers; Enter selects"],
  ["Escape", "Close what is open, deselect, or leave the console"],
];

/** The keys beside a protocol. What they do is in features/addons/workshop/layout.ts. */
const PROTOCOL_KEYS: Rows = [
  ["g", "Focus the editor. Escape, then Tab, leaves it"],
  ["k", "Protocol API reference"],
  ["o", "Change one thing…"],
  ["b", "Find a counterexample"],
  ["y", "Which assumptions does it need?"],
  ["q", "Make a request…"],
  ["r", "Restart with the same faults"],
  ["z", "Restart with the planned requests"],
  ["Ctrl Space", "In the editor: complete a name, and explain it"],
  ["Ctrl Enter", "In the editor: find a counterexample, or test a challenge"],
];

/** The labels on messages, nodes and controls. */
const SIGNS: Rows = [
  ["V", "A candidate asks for a vote"],
  ["A", "The leader sends log entries"],
  ["S", "The leader sends a snapshot"],
  ["K", "A client sends an operation"],
  ["T", "A worker asks for a task, or reports one"],
  ["F", "A file is read or written"],
  ["+ and –", "A reply: yes or done; no or refused"],
  ["a dot", "A heartbeat, or its reply"],
  ["t3 · 5", "On a server's disk: term 3 and 5 log entries"],
  ["#1", "A client's first operation"],
  ["1/10", "The run plays at a tenth of real time. “Auto” slows down when something happens"],
];

const MANUALS: Rows = [
  ["start", "Start"],
  ["playground", "Using this page"],
  ["raft", "Raft"],
  ["key-value", "Key/value"],
  ["mapreduce", "MapReduce"],
  ["glossary", "Glossary"],
  ["manuals", "All manuals"],
];

@customElement("sb-keys")
export class Keys extends Dialog {
  static override styles = css`
    dialog {
      width: min(860px, (100vw - 24px) / var(--zoom));
    }
    nav {
      display: flex;
      flex-wrap: wrap;
      gap: 0 16px;
      line-height: max(24px, var(--touch));
    }
    th {
      width: 9.5em;
    }
    h3 {
      margin: 0 0 -8px;
    }
    a {
      color: var(--accent);
    }
  `;
  protected readonly heading = "Shortcuts and legend";
  @state() private link: ManualLink | null = null;

  override async show() {
    this.link = await manualLink();
    super.show();
  }

  protected body() {
    const row = ([key, what]: Rows[number]) => html`<tr><th scope="row" class="mono">${key}</th><td>${what}</td></tr>`;
    const table = (label: string, rows: Rows) =>
      html`<h3>${label}</h3><table aria-label=${label}>${rows.map(row)}</table>`;
    const { link } = this;
    return html`<sb-help-legend></sb-help-legend>
      ${link ? html`<nav aria-label="Manuals"><b>Manuals</b>${MANUALS.map((manual) => link(...manual))}</nav>` : ""}
      <p class="soft">Click a link or a message to see its actions. Drag a message along its path to hurry it, or off the path to drop it.
        Drag a fault on the timeline to move it.</p>
      ${table("Messages and labels", SIGNS)}
      ${this.connection.view?.config.protocol ? table("Protocol shortcuts", PROTOCOL_KEYS) : ""}
      ${table("Run shortcuts", KEYS)} ${table("Navigation shortcuts", PLACE_KEYS)}
      <p class="soft">Letters go to the console if it is shown, and do nothing right after a button of the tools or faults.
        To use them as shortcuts, press Escape until nothing is open.</p>
      <p class="soft">Splitbrain is free software, and contains the work of others:
        see the <a href=${noticesAddress()} target="_blank">third-party notices</a>.</p>`;
  }
}

// The dialog that lists the page's keys, and what the signs on the stage mean.

import noticesAddress from "virtual:notices";
import { css, html } from "lit";
import { customElement } from "lit/decorators.js";
import { Dialog } from "../../ui/dialog.js";

type Rows = readonly (readonly [string, string])[];

/** The keys that lead to places. What they do is in page.ts. */
const PLACE_KEYS: Rows = [
  ["Ctrl K", "Search for a place, a lesson, a fault or a rule"],
  ["0", "Home"],
  ["1, 2, 4", "Raft, Key/value, MapReduce"],
  ["8", "Learn"],
  ["9", "Go labs"],
  ["l", "JavaScript protocols; there, choose another one"],
  ["v", "Server logs"],
  ["?", "This list"],
];

/** The keys for a run. What they do is in keys.ts. */
const KEYS: Rows = [
  ["space", "Play or pause"],
  ["→ and ←", "One step forward, one step back"],
  [", and .", "Slower, faster"],
  ["a", "Slow where something happens, quick in between"],
  ["[ and ]", "Previous, next election"],
  ["f", "More faults"],
  ["p", "Partition the servers…"],
  ["m", "Change the members of the cluster…"],
  ["h", "Heal the network"],
  ["c", "Crash or restart the selected node"],
  ["i", "Isolate the selected node"],
  ["t", "Fire the selected server's timer"],
  ["3, 5, 6, 7", "Unfold or fold History, Checks, Steps, Rules"],
  ["d", "The next view: Ring, Service, Diagram, Compare"],
  ["e", "Present on the whole screen; Escape leaves"],
  ["w", "Why? The causes of what just happened"],
  ["n", "New run…"],
  ["s", "Share, save or open a run"],
  ["Tab, then arrows", "Among servers, clients and workers; Enter selects"],
  ["Escape", "Close what is open, or deselect"],
];

/** The keys beside a protocol. What they do is in features/workshop/layout.ts. */
const PROTOCOL_KEYS: Rows = [
  ["g", "Into the editor. Escape, then Tab, leaves it"],
  ["k", "Protocol API reference"],
  ["o", "Change one thing…"],
  ["b", "Find a counterexample"],
  ["y", "Which assumptions does it need?"],
  ["q", "Make a request…"],
  ["r", "From the start, with the same faults"],
  ["z", "The planned requests, from the start"],
  ["Ctrl Space", "In the editor: complete a name, and explain it"],
  ["Ctrl Enter", "In the editor: find a counterexample, or test a challenge"],
];

/** What stands on messages, nodes and controls. */
const SIGNS: Rows = [
  ["V", "A candidate asks for a vote"],
  ["A", "The leader sends entries of its log"],
  ["S", "The leader sends a snapshot"],
  ["K", "A client sends an operation"],
  ["T", "A worker asks for a task, or reports one"],
  ["F", "A file is read or written"],
  ["+ and –", "The answer: yes or done; no or refused"],
  ["a dot", "A heartbeat, or its answer"],
  ["t3 · 5", "On the disk of a server: term 3 and 5 log entries"],
  ["#1", "The first operation of a client"],
  ["1/10", "The run goes at a tenth of real time. “Auto” slows it down where something happens"],
];

@customElement("sb-keys")
export class Keys extends Dialog {
  static override styles = css`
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
  protected readonly heading = "Keys and signs";

  /** Draws the tables of keys and signs. The keys for a protocol appear only if the run has one. */
  protected body() {
    const table = (label: string, rows: Rows) =>
      html`<h3>${label}</h3><table aria-label=${label}>${rows.map(([key, what]) => html`<tr><th scope="row" class="mono">${key}</th><td>${what}</td></tr>`)}</table>`;
    return html`${this.connection.view?.config.protocol ? table("Keys for a protocol", PROTOCOL_KEYS) : ""}
      ${table("Keys for a run", KEYS)} ${table("Keys for places", PLACE_KEYS)}
      <p class="soft">With a mouse or a finger: drag a line between servers or a loop around some to separate them;
        drag a message along its path, to its receiver or off its line; drag a fault above the timeline to another time.
        Click a link to cut it or to change its quality, and a message to see its actions. Keys work while Splitbrain has the focus.</p>
      ${table("Signs", SIGNS)}
      <p class="soft">Splitbrain is free software, and contains the work of others:
        see the <a href=${noticesAddress()} target="_blank">third-party notices</a>.</p>`;
  }
}

// The state of a node in the paper's terms. After a step it also shows what the step has changed.
// `view.before` has the nodes as they were before that step. A server's `base` is the last index in its snapshot.

import { bytes, span } from "@splitbrain/shared/format.js";
import type { Node, PersistentState, Server } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { driftName, rangeName } from "../../../model/faults.js";
import { timersOf } from "../../../model/toggles.js";
import { nameIn, nth } from "../../../model/view.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { controls } from "../../../ui/style/controls.js";

/** How a leader keeps a follower up to date. */
const SENDING = { replicating: "entries", probing: "probe", installing: "snapshot" } as const;

const PIPELINING = "Unlike Figure 2, this leader pipelines: it raises nextIndex when it sends, before any reply.";

/** Without batching, a disk can have a write queued for each open request. */
const MAX_WRITES = 6;

@customElement("sb-node-state")
export class Facts extends Panel {
  static override styles = [
    controls,
    css`
      dl {
        grid-template-columns: auto minmax(0, 1fr);
        margin: 0 0 12px;
      }
      .pipelining {
        margin: 0 0 6px;
        font-size: 12px;
      }
      .was {
        color: var(--accent);
      }
      td,
      th {
        padding: 2px 8px 2px 0;
      }
      .state {
        margin: 0 0 6px;
        font: 12px/1.5 var(--mono);
      }
      .state th:first-child {
        font: inherit;
        width: 104px;
      }
      .scroll .state {
        font-size: 11px;
      }
      .scroll .state :is(td, th) {
        width: auto;
        padding-right: 4px;
      }
      .state thead th {
        font-size: 11px;
      }
      .behind {
        color: var(--warn);
      }
    `,
  ];

  @property({ attribute: false }) node!: Node;
  @property({ type: Boolean }) playing = false;

  /**
   * Draws the node's state: the tables of Figure 2 for a running Raft server, and a list of the fields that apply for
   * any other node.
   */
  override render() {
    const { node } = this;
    if (node.server) return this.#server(node, node.server);
    // The inspector shows the fields of a user's protocol in another place.
    // `node.shown` has the fields that a node reports about itself, as pairs of name and value.
    const shown = this.view.frame.protocol ? undefined : node.shown;
    const fields = (shown?.fields ?? []).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`);
    const worker = node.worker ? this.#worker(node) : nothing;
    const storage =
      node.kind === "store" ? html`<dt>on disk</dt><dd>the job's files, which survive a crash</dd>` : nothing;
    return html`<dl aria-label="State of ${node.name}">${fields}${storage}${this.#client(node)}${worker}${this.#drawCrashedServer(
      node,
    )}${this.#drawCommonRows(node)}</dl>`;
  }

  /**
   * Draws a field that `read` takes from the state `current`. While paused, it adds the field's value in the state
   * `previous` before the step, if that differs.
   */
  #drawWithChange<T>(previous: T | null | undefined, current: T, read: (one: T) => string) {
    const is = read(current);
    const was = previous && !this.playing ? read(previous) : is;
    return html`${is}${was === is ? nothing : html` <span class="was">was ${was}</span>`}`;
  }

  /**
   * Draws the state of a server as in Figure 2 of the Raft paper. The persistent fields are shown both in memory and on
   * disk.
   */
  #server(node: Node, server: Server) {
    const { view } = this;
    const { frame } = view;
    const previous = view.before?.find((one) => one.id === node.id)?.server;
    /**
     * Draws the row `name` with the value that `read` takes from the server, and its value before the step if that
     * differs.
     */
    const fact = (name: string, read: (server: Server) => string) =>
      html`<dt>${name}</dt><dd>${this.#drawWithChange(previous, server, read)}</dd>`;
    /**
     * Draws a persistent field as a table row: its value in memory (`volatile`) and on disk (`durable`), marked if they
     * differ. The disk of a user's own Raft cannot be read (`known` is false).
     */
    const persistentRow = (
      name: string,
      volatile: (server: Server) => string,
      durable: (disk: PersistentState) => string,
    ) => {
      if (!server.durable.known)
        return html`<tr><th scope="row">${name}</th><td>${this.#drawWithChange(previous, server, volatile)}</td><td
          class="soft"
          title="Only your program can read what it saved. A restart shows what it finds there"
        >its own</td></tr>`;
      const differsFromDisk = volatile(server) !== durable(server.durable);
      return html`<tr><th scope="row">${name}</th><td>${this.#drawWithChange(previous, server, volatile)}</td>
        <td
          class=${differsFromDisk ? "behind" : ""}
          title=${differsFromDisk ? "A crash now would lose the difference" : nothing}
        >${this.#drawWithChange(previous, server, (one) => durable(one.durable))}</td></tr>`;
    };
    /**
     * Describes a log by its range of indexes and its last term, if known. `base` is the last index in the snapshot; 0
     * without one.
     */
    const describeLog = (base: number, last: number, term: number | null) =>
      last === 0 ? "empty" : `${base > 0 ? `${base + 1} ` : ""}to ${last}${term === null ? "" : `, term ${term}`}`;
    /** Describes a snapshot by the last index that it covers; 0 means that there is none. */
    const base = (index: number) => (index === 0 ? "none" : `to ${index}`);
    // `frame.maxRaftState` is set if the servers take snapshots. `server.waiting` lists the clients' requests that
    // await a reply, and `server.receiving` counts the bytes that have arrived of a snapshot.
    return html`
      <table class="state" aria-label="Persistent state of ${node.name}">
        <thead><tr><th scope="col">persistent</th><th scope="col">in memory</th><th scope="col">on disk</th></tr></thead>
        <tbody>
          ${persistentRow(
            "currentTerm",
            (s) => String(s.term),
            (d) => String(d.term),
          )}
          ${persistentRow(
            "votedFor",
            (s) => nameIn(frame, s.votedFor),
            (d) => nameIn(frame, d.votedFor),
          )}
          ${persistentRow(
            "log[]",
            (s) => describeLog(s.lastIncludedIndex, s.lastIndex, s.lastLogTerm),
            (d) =>
              describeLog(
                d.lastIncludedIndex,
                d.lastIndex,
                d.lastIndex === server.lastIndex ? server.lastLogTerm : null,
              ),
          )}
          ${
            server.lastIncludedIndex > 0 || server.durable.lastIncludedIndex > 0 || frame.maxRaftState
              ? persistentRow(
                  "snapshot",
                  (s) => base(s.lastIncludedIndex),
                  (d) => base(d.lastIncludedIndex),
                )
              : nothing
          }
        </tbody>
      </table>
      ${server.progress.length > 0 ? this.#progress(node, server) : nothing}
      <dl aria-label="State of ${node.name}">
      ${fact("commitIndex", (s) => String(s.commitIndex))}
      ${fact("leader known", (s) => nameIn(frame, s.leaderHint))}
      ${fact("lastApplied", (s) => String(s.lastApplied))}
      ${
        server.role === "candidate"
          ? fact("votes", (s) => `${s.votes.filter((one) => one.vote === "granted").length} granted`)
          : view.config.seating?.service
            ? nothing // Only a user's own service knows which clients wait for it.
            : fact("waiting", (s) =>
                s.waiting.length === 0
                  ? "nobody"
                  : s.waiting.map((one) => `${nameIn(frame, one.client)} #${one.number}`).join(", "),
              )
      }
      ${server.lastIncludedIndex > 0 ? fact("snapshot", (s) => `${bytes(s.snapshotBytes)}, of term ${s.lastIncludedTerm}`) : nothing}
      ${server.receiving === null ? nothing : fact("receiving", (s) => `${bytes(s.receiving ?? 0)} so far`)}
      ${this.#drawCommonRows(node)}</dl>`;
  }

  /** Draws the rows of a crashed server, of which only the disk is left. Draws nothing for other nodes. */
  #drawCrashedServer(node: Node) {
    if (node.server || !node.durable) return nothing;
    const { known, term, votedFor, lastIndex } = node.durable;
    return html`
      <dt>on disk</dt><dd>${
        known
          ? `term ${term}, vote ${nameIn(this.view.frame, votedFor)}, log to ${lastIndex}`
          : "what your program saved; a restart shows what it finds there"
      }</dd>
      <dt>in memory</dt><dd>nothing: it crashed</dd>`;
  }

  /** Draws a link to the path of a client's pending operation. `incarnation` tells the client's restarts apart. */
  #operationLink(client: number, incarnation: number, { number, text }: { number: number; text: string }) {
    return html`<button class="link" title="Trace it" @click=${() => send(this, "sb-follow", { client, incarnation, number })}>#${number} ${text}</button>`;
  }

  /** Draws a client's rows: session, pending operation, known leader and locks. Draws nothing for other nodes. */
  #client(node: Node) {
    const client = node.client;
    if (!client) return nothing;
    const { frame } = this.view;
    return html`
      <dt>session</dt><dd>${client.session}</dd>
      <dt>next number</dt><dd>${client.next}</dd>
      <dt>pending</dt><dd>${client.pending ? this.#operationLink(node.id, client.incarnation, client.pending) : "nothing"}</dd>
      <dt>attempt</dt><dd>${client.pending ? `${client.pending.attempt}, to ${nameIn(frame, client.pending.to)}` : "–"}</dd>
      <dt>leader known</dt><dd>${nameIn(frame, client.leaderHint)}</dd>
      <dt>queued</dt><dd>${client.queued}</dd>
      ${client.concurrent ? html`<dt>open requests</dt><dd>${client.concurrent.open}</dd>` : nothing}
      ${client.locks.map((lock) => html`<dt>lock ${lock.key}</dt><dd>${lock.state}</dd>`)}`;
  }

  /** Draws a MapReduce worker's rows: its task, the number of finished tasks, and its activity. */
  #worker(node: Node) {
    const task = node.worker?.task;
    return html`<dt>task</dt><dd>${task ? `${task.phase} ${task.number}, attempt ${nth(task.attempt)}` : "none"}</dd>
      <dt>tasks completed</dt><dd>${node.worker?.done ?? 0}</dd><dt>activity</dt><dd>${node.worker?.activity || "nothing"}</dd>`;
  }

  /** Draws the rows that any node can have: timers, disk writes, slowness, clock drift and restarts. */
  #drawCommonRows(node: Node) {
    // `node.disk` is the range of a write's duration; it is compared as text, and shown only if it differs from the
    // run's setting. `incarnation` counts the node's boots.
    const { now, config } = this.view;
    return html`
      ${timersOf(node).map(
        (timer) =>
          html`<dt>${timer.name} timer</dt><dd>${node.status === "up" ? `${span(Math.max(0, timer.firesAt - now))} left` : "stopped"}</dd>`,
      )}
      ${node.writes
        .slice(0, MAX_WRITES)
        .map(
          (write) =>
            html`<dt>writing</dt><dd>${write.what}${write.doneAt === null ? ", stalled" : `, ${span(Math.max(0, write.doneAt - now))} left`}</dd>`,
        )}
      ${node.writes.length > MAX_WRITES ? html`<dt>writing</dt><dd>and more</dd>` : nothing}
      ${node.site ? html`<dt>site</dt><dd>${node.site}</dd>` : nothing}
      ${node.slow > 0 ? html`<dt>slowed by</dt><dd>${span(node.slow)}</dd>` : nothing}
      ${node.drift === 0 || node.kind === "node" ? nothing : html`<dt>clock</dt><dd>${driftName(node.drift)}</dd>`}
      ${String(node.disk) === String(config.diskLatency) ? nothing : html`<dt>disk write</dt><dd>${rangeName(node.disk)}</dd>`}
      ${node.incarnation > 1 ? html`<dt>restarts</dt><dd>${node.incarnation - 1}</dd>` : nothing}`;
  }

  #progress(node: Node, server: Server) {
    const { frame } = this.view;
    const before = this.view.before?.find((one) => one.id === node.id)?.server?.progress;
    const row = (name: string, read: (one: (typeof server.progress)[number]) => number) =>
      html`<tr><th scope="row">${name}</th>${server.progress.map(
        (one) =>
          html`<td>${this.#drawWithChange(
            before?.find((was) => was.peer === one.peer),
            one,
            (p) => String(read(p)),
          )}</td>`,
      )}</tr>`;
    // A user's own Raft, whose disk cannot be read, may well follow Figure 2.
    const isOurRaft = server.durable.known;
    const pipelines = isOurRaft && this.view.config.pipelining !== false && !this.view.frame.byHand;
    return html`<div class="scroll" tabindex="0" role="group"
      aria-label="The followers, as the leader knows them"><table class="state" aria-label="Progress of followers">
      <thead><tr><th scope="col">leader</th>${server.progress.map((one) => html`<th scope="col">${nameIn(frame, one.peer)}</th>`)}</tr></thead>
      <tbody>${row("nextIndex[]", (one) => one.nextIndex)}${row("matchIndex[]", (one) => one.matchIndex)}
        <tr><th scope="row">sending</th>${server.progress.map((one) => html`<td class="soft">${SENDING[one.sending]}</td>`)}</tr></tbody></table></div>
      ${pipelines ? html`<p class="soft pipelining">${PIPELINING}</p>` : nothing}`;
  }
}

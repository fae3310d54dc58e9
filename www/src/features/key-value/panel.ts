// The key/value panel: a console for each client, its operations with their replies, and the store and the sessions of every server.

import { cut, seconds, span } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { live } from "lit/directives/live.js";
import type { Node, Way } from "splitbrain";
import { DEFAULT_MIX, toggled } from "../../model/load.js";
import { type Highlight, highlightOf, isOperation, type OperationRef } from "../../model/operation-trace.js";
import { nameIn } from "../../model/view.js";
import { send } from "../../ui/dom/dom.js";
import type { Console } from "./console.js";
import "./console.js";
import "./load.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import type { LoadSliders } from "./load.js";
import { drawWay, wayStyle } from "./operation-trace.js";
import { drawShardUsers } from "./shard-users.js";

/** The number of operations, of all clients together, that the engine reports: at first, and after “More of them”. */
const FOLLOWED = 60;
const FURTHER = 240;
/** The number of operations of one client that are listed at first. */
const NEWEST = 12;

@customElement("sb-key-value")
export class KeyValue extends Panel {
  static override styles = [
    wayStyle,
    css`
      sb-console,
      sb-load {
        margin-top: 8px;
      }
      td.mono {
        overflow-wrap: anywhere;
      }
      td .soft,
      td:first-child {
        white-space: nowrap;
      }
      tr.open > td {
        background: var(--sunk);
      }
      .follows > td {
        background: var(--sunk);
        padding: 6px 8px 12px;
      }
      td button.link {
        color: var(--ink);
        text-align: left;
      }
      .servers {
        display: grid;
        grid-template-columns: repeat(auto-fill, minmax(200px, 1fr));
        gap: 12px;
      }
      .servers article {
        border: 1px solid var(--line);
        border-radius: 10px;
        padding: 10px 12px;
        min-width: 0;
      }
      h3 span {
        float: right;
        font-weight: 400;
      }
      article dl {
        max-height: 150px;
        overflow: auto;
      }
      article dd {
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      .sessions {
        margin-top: 8px;
        padding-top: 6px;
        border-top: 1px dashed var(--line);
      }
    `,
  ];

  /** The operation whose trace through the cluster is shown. */
  @property({ attribute: false }) followed: OperationRef | null = null;
  @state() private chosenClient: number | null = null;
  @state() private showsOlder = false;
  @query("sb-load") private load!: LoadSliders | null;

  #scrolledTo: OperationRef | null = null;

  /** Stops asking the engine for operations, since this panel no longer shows them. */
  override disconnectedCallback() {
    super.disconnectedCallback();
    this.connection.operations = 0;
  }

  /** Asks the engine for as many operations as the panel lists, and switches to the client of a newly followed operation. */
  protected override willUpdate(changed: PropertyValues) {
    if (this.connection.operations !== this.#operationsWanted) {
      this.connection.operations = this.#operationsWanted;
      void this.connection.refresh();
    }
    if (changed.has("followed") && this.followed && "client" in this.followed) this.chosenClient = this.followed.client;
    // If the operation is named by a log entry, its client is known only once the engine has reported the operation.
    const way = this.#followedWay;
    if (way && this.followed !== this.#scrolledTo) this.chosenClient = way.client;
  }

  /** Highlights a newly followed operation on the stage, and scrolls its path into view. */
  protected override updated() {
    if (!this.#followedWay || this.followed === this.#scrolledTo) return;
    this.#scrolledTo = this.followed;
    this.#setHighlight(this.#selectedHighlight);
    this.renderRoot.querySelector(".follows")?.scrollIntoView({ block: "nearest" });
  }

  override focus() {
    void this.updateComplete.then(() => this.renderRoot.querySelector<Console>("sb-console")?.focus());
  }

  /** How many recent operations, of all clients together, the engine is to report. */
  get #operationsWanted(): number {
    return this.showsOlder ? FURTHER : FOLLOWED;
  }

  /** The selected operation with its path through the cluster; undefined if it is not among the recent operations. */
  get #followedWay(): Way | undefined {
    const followed = this.followed;
    return followed ? this.view.operations.find((one) => isOperation(one, followed)) : undefined;
  }

  /** Asks the page to highlight these nodes and log entries; null clears the highlight. */
  #setHighlight(highlight: Highlight | null) {
    send(this, "sb-highlight", highlight);
  }

  get #clients() {
    return this.view.frame.nodes.filter((node) => node.kind === "client");
  }

  get #client(): Node | undefined {
    return this.#clients.find((node) => node.id === this.chosenClient) ?? this.#clients[0];
  }

  override render() {
    // Nodes that run a user's own protocol have no key/value service.
    if (this.view.frame.protocol) return onlyRaft("Raft's key/value service");
    if (this.view.frame.shards) return drawShardUsers(this.view.frame, (action) => void this.connection.act(action));
    const node = this.#client;
    if (!node) return drawEmpty("This cluster has no clients. Start a new run with at least one.");
    return html`${this.#console(node)}${this.#history(node)}${this.#stores()}`;
  }

  #console(node: Node) {
    // `node.client` is missing while the client is crashed. Its `load` is set while it sends operations by itself; `toggled` starts or ends
    // that.
    const loaded = node.client?.load ?? null;
    return html`<section>
      <div class="row" role="group" aria-label="Client">
        ${this.#clients.map(
          (client) =>
            html`<button type="button" aria-pressed=${client.id === node.id} title="Operations by ${client.name}" @click=${() => {
              this.chosenClient = client.id;
            }}>${client.name}</button>`,
        )}
        <label class="row"><input
          type="checkbox"
          role="switch"
          .checked=${live(loaded !== null)}
          ?disabled=${!node.client}
          aria-label="Steady load by ${node.name}"
          @change=${() => void this.connection.act(toggled(node, this.load?.mix ?? DEFAULT_MIX))}
        />
          steady load</label>
        <span class="soft">${node.client ? describePending(node.client) : "crashed: operations are lost until it is restarted"}</span>
      </div>
      ${node.client?.locks.map(
        (lock) =>
          html`<p>Lock <span class="mono">${cut(lock.key, 24)}</span>: ${node.name} ${lock.state}.${
            lock.held
              ? html` <span class="soft">Its key holds the name of this client's session, <span class="mono">${sessionOf(node)}</span>.</span>`
              : nothing
          }</p>`,
      )}
      ${keyed(
        // Another run may have another service, which refuses what was chosen for this one.
        this.view.opened,
        html`<sb-console .connection=${this.connection} .node=${node} .keys=${this.#keys} .versions=${this.#versions} .service=${this.#service}></sb-console>
          <sb-load .connection=${this.connection} .clients=${this.#clients} .service=${this.#service}></sb-load>`,
      )}
    </section>`;
  }

  /** The kind of key/value service in this run: with client sessions, or with versioned keys. */
  get #service() {
    return this.view.config.service ?? "sessions";
  }

  /** The versions of the keys in the store that is furthest ahead. */
  get #versions(): ReadonlyMap<string, number> {
    const servers = this.view.frame.nodes.flatMap((node) => node.server ?? []);
    const ahead = servers.reduce(
      (a, b) => (b.lastApplied > a.lastApplied ? b : a),
      servers[0] ?? { lastApplied: 0, store: [] },
    );
    // An item of a store is its key, its value and its version.
    return new Map(ahead.store.map(([key, , version]) => [key, version]));
  }

  /** The keys that the console offers for completion: those in the stores and in recent operations. */
  get #keys(): string[] {
    const stored = this.view.frame.nodes.flatMap((node) => node.server?.store.map(([key]) => key) ?? []);
    const asked = this.view.operations.flatMap(({ key }) => key ?? []);
    // The frame has a long key of a store only shortened, so it cannot be offered.
    return [...new Set([...stored, ...asked])].filter((key) => key !== "" && !key.endsWith("…")).sort();
  }

  #history(node: Node) {
    const operations = this.view.operations.filter((way) => way.client === node.id);
    if (operations.length === 0) {
      const hasOnlyOlderOperations = (node.client?.next ?? 1) > 1 && !this.#isLoading;
      return html`<section><div class="empty"><p>${
        hasOnlyOlderOperations
          ? `${node.name}'s operations are older than the last ${this.#operationsWanted} of all clients. The History panel has them.`
          : html`${node.name} has not sent an operation yet.
              Type <span class="mono">${this.#service === "versions" ? "put x 1 at 0" : "put x 1"}</span> and press Enter,
              then <span class="mono">get x</span>.`
      }</p></div></section>`;
    }
    return html`<section>
      <h2>${node.name}'s operations, newest first: choose one to trace it</h2>
      <div class="scroll"><table aria-label="Operations of ${node.name}">
        <thead><tr>
          <th scope="col">#</th>
          <th scope="col">operation</th>
          <th scope="col">reply</th>
          <th scope="col" class="number">attempts</th>
          <th scope="col" class="number">took</th>
          <th scope="col" class="number">index</th>
        </tr></thead>
        <tbody>${operations.filter((way, i) => this.showsOlder || i < NEWEST || way === this.#followedWay).map((way) => this.#operation(way))}</tbody>
      </table></div>
      ${
        operations.length > NEWEST || this.showsOlder
          ? html`<p><button class="link" title="Show older operations" @click=${() => {
              this.showsOlder = !this.showsOlder;
            }}>${this.showsOlder ? `Only the newest ${NEWEST}` : "More of them"}</button></p>`
          : nothing
      }
    </section>`;
  }

  /** Draws one operation (`way`) as a table row. The selected one has its path through the cluster below it. */
  #operation(way: Way) {
    const open = this.followed !== null && isOperation(way, this.followed);
    const reply = way.returned?.reply;
    // `way.logged` says at which index each server has appended the operation. The server that committed it is preferred.
    const index = (way.logged.find((one) => one.node === way.committed?.node) ?? way.logged[0])?.index;
    /** Highlights this operation's nodes and entries while its row has the mouse or the focus. */
    const highlightRow = () => this.#setHighlight(highlightOf(way));
    const restoreHighlight = () => this.#setHighlight(this.#selectedHighlight);
    return html`<tr class=${open ? "open" : ""} @pointerenter=${highlightRow} @pointerleave=${restoreHighlight} @focusin=${highlightRow}
      @focusout=${restoreHighlight}>
        <td class="mono soft" title="called at ${seconds(way.called.at)}">${way.number}</td>
        <td class="mono"><button class="link" aria-expanded=${open} title="Trace it"
          @click=${() => this.#toggleFollowed(way)}>${cut(way.text, 80)}</button></td>
        <td class="mono">${
          reply === undefined
            ? html`<span class="soft">waiting</span>`
            : reply === ""
              ? html`<span class="soft">(empty)</span>`
              : cut(reply, 80)
        }</td>
        <td class="number ${way.attempts.length > 1 ? "hold" : ""}">${way.attempts.length}</td>
        <td class="number">${way.returned ? span(way.returned.at - way.called.at) : "…"}</td>
        <td class="number">${index ?? "–"}</td></tr>
      ${open ? html`<tr class="follows"><td colspan="6">${drawWay(way, this.connection, this.view)}</td></tr>` : nothing}`;
  }

  /** The highlight to show while the mouse points at no row: that of the selected operation; null if none is selected. */
  get #selectedHighlight(): Highlight | null {
    const way = this.#followedWay;
    return way ? highlightOf(way) : null;
  }

  #toggleFollowed(way: Way) {
    const { client, number, life } = way;
    const detail = this.followed && isOperation(way, this.followed) ? null : { client, number, life };
    this.#setHighlight(detail && highlightOf(way));
    send(this, "sb-follow", detail);
  }

  get #isLoading(): boolean {
    return this.connection.operations === 0 || this.view.operations.length === 0;
  }

  #stores() {
    if (this.view.config.seating?.service)
      return html`<section><p class="soft">Each store is inside your program. Click a server, and open “Stack traces in your code”.</p></section>`;
    const servers = this.view.frame.nodes.filter((node) => node.kind === "server");
    return html`<section>
      <h2>${
        this.#service === "versions"
          ? "The store of each server: a put must name the version that its key has"
          : "The store of each server, and its session table, by which it recognises repeated requests"
      }</h2>
      <div class="servers">
        ${servers.map((node) => {
          const server = node.server;
          if (!server) {
            return html`<article aria-label="${node.name}'s store"><h3>${node.name} <span class="fine">crashed</span></h3>
              <p class="soft">Its store was in memory. After a restart it is rebuilt from the log on its disk.</p></article>`;
          }
          return html`<article aria-label="${node.name}'s store">
            <h3>${node.name} <span class="fine">applied ${server.lastApplied}</span></h3>
            ${
              server.store.length === 0
                ? html`<p class="soft">empty</p>`
                : html`<dl>${server.store.map(([key, value, version]) => storedKey(key, value, version))}</dl>`
            }
            ${server.storeSize > server.store.length ? html`<p class="soft">and ${server.storeSize - server.store.length} more keys</p>` : nothing}
            <div class="sessions fine" ?hidden=${this.#service === "versions"}>${
              server.sessions.length === 0
                ? "no sessions"
                : server.sessions.map(
                    (one) =>
                      html`<div>last of ${nameIn(this.view.frame, one.client)}: ${this.#operationLink(one.client, one.number)}${
                        one.reply === null
                          ? ""
                          : html`, reply <span class="mono">${cut(one.reply, 18) || "(empty)"}</span>`
                      }</div>`,
                  )
            }</div>
          </article>`;
        })}
      </div>
    </section>`;
  }

  /** Draws the number of a client's operation. It is a link to the operation's path if the operation is among the recent ones. */
  #operationLink(client: number, number: number) {
    const detail: OperationRef = { client, number };
    if (!this.view.operations.some((way) => isOperation(way, detail))) return `operation ${number}`;
    return html`<button class="link" title="Trace it" @click=${() => send(this, "sb-follow", detail)}>operation ${number}</button>`;
  }
}

/** Draws a key of a server's store with its value. `version` is 0 if the store has no versions. */
function storedKey(key: string, value: string, version: number) {
  const badge = version > 0 ? html`<span class="fine" title="Version ${version}">v${version}</span> ` : nothing;
  const text = value === "" ? html`<span class="soft">(empty)</span>` : cut(value, 200);
  return html`<dt>${cut(key, 24)}</dt><dd title=${value}>${badge}${text}</dd>`;
}

/** Returns the session name that a client writes into a lock's key: `n5`, or `n5'2` after its first restart. */
const sessionOf = ({ id, client }: Node) => `n${id}${client && client.life > 1 ? `'${client.life}` : ""}`;

/** Describes the operation whose reply a client waits for; empty if there is none. */
function describePending({ pending, queued }: NonNullable<Node["client"]>): string {
  const more = queued > 0 ? `, ${queued} more to send` : "";
  return pending ? `waits for the reply to operation ${pending.number}${more}` : "";
}

// The tools of the key/value service and of the sharded one: the console, the demonstrations, the steady traffic and
// the switches.

import type { Action, Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import type { OperationRef } from "../../model/operation-trace.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import { ShownNeed } from "../../ui/shown-need.js";
import type { Console } from "./console.js";
import "./console.js";
import { drawWarning, warning } from "../../ui/rules-off.js";
import "../../ui/show-me.js";
import { drawGroups } from "./groups.js";
import "./load.js";
import "./performance.js";
import { snapshotNow } from "./snapshot-now.js";
import { heading, PHONE, switches } from "./style.js";
import { drawWhatIf } from "./what-if.js";

/** The number of the user's own operations that the console lists. */
const LISTED = 64;

@customElement("sb-key-value")
export class KeyValue extends Panel {
  static override styles = [
    heading,
    switches,
    warning,
    css`
      .tools {
        /* The transcript takes the height that the other tools leave in the window. */
        --transcript: clamp(98px, 100dvh - 648px, 360px);
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
        padding: 8px 16px 8px;
        overflow-anchor: none;
      }
      .tools.short {
        --transcript: clamp(56px, 100dvh - 640px, 100px);
      }
      /* The first operation must not push the buttons down. */
      .tools.by-hand {
        --empty-transcript: flex;
      }
      .tools > .warning {
        margin-top: -4px;
      }
      .groups li {
        display: flex;
        align-items: center;
        gap: 8px;
        margin-top: 4px;
        font-size: 13px;
      }
      .groups button {
        margin-left: auto;
        width: 60px;
      }
      @container ${PHONE} {
        .tools,
        .tools.short {
          --transcript: clamp(44px, 38dvh - 277px, 132px);
          gap: 4px;
          padding: 4px 12px 8px;
        }
      }
    `,
  ];

  @property({ attribute: false }) followed: OperationRef | null = null;

  constructor() {
    super();
    new ShownNeed(this, { askedOperations: LISTED });
  }

  override focus() {
    void this.updateComplete.then(() => this.renderRoot.querySelector<Console>("sb-console")?.focus());
  }

  /** Sends a line through the console. */
  async run(line: string) {
    await this.updateComplete;
    await this.renderRoot.querySelector<Console>("sb-console")?.run(line);
  }

  /** Whether a story stages the events of the run. */
  get #isStory(): boolean {
    const { story } = this.connection;
    return story !== null && !story.isQuiz;
  }

  /** Whether the run is the user's to change. A user's own program has none of our rules to switch off. */
  get #isFreePlay(): boolean {
    const { program, host } = this.view.config;
    return !this.#isStory && !program && host !== "tester";
  }

  readonly #act = (...actions: Action[]) => void this.connection.act(...actions);

  override render() {
    const { frame } = this.view;
    // Nodes that run a user's own protocol have no key/value service.
    if (frame.protocol) return onlyRaft("Raft's key/value service");

    const clientKind = frame.shards ? "user" : "client";
    const clients = frame.nodes.filter(({ kind }) => kind === clientKind);
    if (clients.length === 0 && !frame.shards)
      return drawEmpty("This cluster has no clients. Start a new run with at least one.");

    const isShort = this.#isStory || frame.byHand;
    return html`<div class="tools ${isShort ? "short" : ""} ${frame.byHand ? "by-hand" : ""}">
      ${this.#drawConsole(clients)}
      <slot></slot>
      ${this.#drawDemonstrations()}
      ${this.#drawLoad(clients)}
      ${this.#isFreePlay ? this.#drawFreePlay(clients) : nothing}
      ${frame.shards ? drawGroups(frame, this.#act) : nothing}
    </div>`;
  }

  #drawConsole(clients: readonly Node[]) {
    if (clients.length === 0) return nothing;
    return html`<sb-console .connection=${this.connection} .view=${this.view} .clients=${clients} .followed=${this.followed}></sb-console>`;
  }

  #drawDemonstrations() {
    const { byHand, shards } = this.view.frame;
    if (!this.#isFreePlay || byHand) return nothing;
    return html`<sb-show-me place=${shards ? "shards" : "kv"}></sb-show-me>`;
  }

  #drawLoad(clients: readonly Node[]) {
    const { connection, view } = this;
    const service = view.frame.shards ? "shards" : (view.config.service ?? "sessions");
    const isForbidden = connection.story?.allowed(view)?.some("load", "quiet") === false;
    const load = html`<sb-load ?hidden=${isForbidden} .connection=${connection} .clients=${clients}
      .service=${service}>${this.#drawSnapshotButton()}</sb-load>`;
    // Another run may have another service, which refuses the settings that were chosen for this one.
    return keyed(view.opened, load);
  }

  #drawSnapshotButton() {
    const { frame } = this.view;
    if (!this.#isFreePlay || frame.shards) return nothing;

    const snapshots = snapshotNow(frame);
    const isPossible = snapshots.length > 0;
    const title = isPossible
      ? "Every server replaces its applied entries with a snapshot"
      : "No server has applied an entry since its last snapshot";
    return html`<span class="small"><button ?disabled=${!isPossible} @click=${() => this.#act(...snapshots)}
      title=${title}>Snapshot now</button></span>`;
  }

  /** Draws the switches, the warning about rules that are off, and the tools for latency and throughput. */
  #drawFreePlay(clients: readonly Node[]) {
    const { connection, view } = this;
    const whatIf = view.frame.shards ? nothing : drawWhatIf(view, this.#act);
    // Its links lead to other places, which an embedded cluster does not have.
    const performance =
      connection.needed.focus === "kv"
        ? html`<sb-performance .connection=${connection} .view=${view} .clients=${clients}></sb-performance>`
        : nothing;
    return html`${whatIf} ${drawWarning(connection, view)} ${performance}`;
  }
}

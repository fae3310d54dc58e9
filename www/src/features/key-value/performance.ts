// The tools for latency and throughput: concurrent requests, the settings that decide their cost, and the links to the
// experiments.

import { bytes } from "@splitbrain/shared/format.js";
import type { Config, Frame, Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import {
  type Concurrent,
  concurrentLoads,
  keepOpen,
  percent,
  reordersEntries,
  withOrderedLinks,
} from "../../model/load.js";
import type { View } from "../../model/view.js";
import { isChecked, textOf } from "../../ui/dom/dom.js";
import { addFocusFallback } from "../../ui/dom/focus-fallback.js";
import "../../ui/model-limits.js";
import { PLACES } from "../../model/places.js";
import { drawFold, isUnfolded } from "../../ui/fold.js";
import { Panel } from "../../ui/panel.js";
import "../run/setup/deployment.js";
import { beforePaint } from "../../engine/clock.js";
import { type Group, groupOf } from "../run/setup/settings.js";

/**
 * The load of a client without concurrent requests. Its values are as large as in the measurements of the dissertation
 * (§10.3).
 */
const NO_LOAD: Concurrent = { requests: 0, writes: 1000, valueBytes: 1024 };

/**
 * Returns true if maxraftstate is too low for a load. The page's usual one holds one value, so the servers
 * would do little but take snapshots.
 */
const snapshotsTooOften = ({ maxRaftState }: Frame): boolean => !!maxRaftState && maxRaftState < 100_000;
const MAX_RAFT_STATE = 20_000_000;

/** Each preset of the experiment page, with the question that it answers. */
const EXPERIMENTS = {
  clients: "Why are many clients faster than one?",
  "slow-follower": "Does a slow follower hurt?",
  continents: "What must change across continents?",
  kv: "Vary one setting of this run",
};

const requestsInWords = (requests: number): string => (requests > 0 ? requests.toLocaleString("en") : "none");

/** Names a mix of requests by its writes per thousand. */
function mixInWords(writes: number): string {
  if (writes === 0) return "gets";
  if (writes === 1000) return "puts";
  return `${percent(writes)} puts`;
}

const drawExperimentLink = ([name, question]: [string, string]) =>
  html`<li><a href="#experiment/${name}" title="Run this experiment">${question}</a></li>`;

@customElement("sb-performance")
export class Performance extends Panel {
  static override styles = css`
    h2 {
      margin: 4px 0 0;
    }
    fieldset {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 6px;
      min-width: 0;
      margin: 8px 0;
    }
    .row {
      justify-content: space-between;
    }
    label select {
      width: 150px;
    }
    p {
      margin: 0;
    }
    ul {
      margin-bottom: 8px;
    }
    a {
      display: flex;
      align-items: center;
      min-height: max(24px, var(--touch));
      font-size: 13px;
      color: var(--accent);
    }
  `;

  @property({ attribute: false }) clients: readonly Node[] = [];
  @state() private isOpen = isUnfolded("beyond-the-labs");
  /** The labels of the switches, which the engine has. */
  @state() private raftSettings: Group = {};
  #changed: Promise<void> = Promise.resolve();

  constructor() {
    super();
    addFocusFallback(this, "summary");
  }

  /** The client that keeps the requests open. The first one stays free for the console. */
  get #source(): Node {
    return this.clients.find(({ client }) => client?.concurrent) ?? (this.clients.at(-1) as Node);
  }

  get #load(): Concurrent {
    return this.#source.client?.concurrent ?? NO_LOAD;
  }

  override render() {
    const shards = html`<a href=${PLACES.shards.address} title=${PLACES.shards.about}>Shards</a>`;
    const tools = this.isOpen ? html`${shards}<h2>Latency and throughput</h2>${this.#drawTools()}` : nothing;
    return html`${drawFold("beyond-the-labs", "Beyond the labs", tools, (isOpen) => void this.#onToggle(isOpen))}
      ${this.isOpen ? nothing : this.#drawOverload()}`;
  }

  /** Warns of a load that is too high without batching, also while the tools are folded away. */
  #drawOverload() {
    const { requests, writes } = this.#load;
    if (requests < 100 || writes === 0 || this.view.config.batching) return nothing;
    return html`<p class="fine warn">Each put waits for its own disk write. A long queue delays heartbeats, which causes elections.
      <button class="link" title="Start a new run with the same load" @click=${() => this.#restart({ batching: true })}>Switch on batching</button></p>`;
  }

  #drawTools() {
    const { config } = this.view;
    return html`<fieldset>
        ${
          config.service === "versions"
            ? html`<p class="fine">Concurrent requests need the service with sessions. Choose it in New run.</p>`
            : [
                this.#drawList("Open requests", "requests", [0, 1, 10, 100, 1000], requestsInWords),
                this.#drawList("Kind of request", "writes", [0, 500, 1000], mixInWords),
              ]
        }
        ${this.#drawOverload()}
        <p class="fine">These settings restart the run:</p>
        <sb-deployment .connection=${this.connection} .config=${config} .choose=${this.#restart}></sb-deployment>
        <div class="row">${this.#drawSwitch("batching")}${this.#drawSwitch("parallelWrite")}</div>
      </fieldset>
      <ul aria-label="Experiments">${Object.entries(EXPERIMENTS).map(drawExperimentLink)}</ul>
      <sb-model-limits .hasServiceTime=${!!config.serviceTime}></sb-model-limits>`;
  }

  #drawSwitch(name: "batching" | "parallelWrite") {
    const setting = this.raftSettings[name];
    if (!setting) return nothing;
    const { title = nothing, label } = setting;
    return html`<label class="switch" title=${title}><input type="checkbox" role="switch" .checked=${live(this.view.config[name] ?? false)}
      @change=${(event: Event) => this.#restart({ [name]: isChecked(event) })} />${label}</label>`;
  }

  /** Draws a setting of the load. A shared run may have a value that is not among the `usual` ones. */
  #drawList(label: string, field: "requests" | "writes", usual: number[], inWords: (value: number) => string) {
    const load = this.#load;
    const values = [...new Set([...usual, load[field]])].sort((a, b) => a - b);
    const options = values.map(
      (value) => html`<option value=${value} .selected=${live(value === load[field])}>${inWords(value)}</option>`,
    );

    const { name, status } = this.#source;
    const title = status === "down" ? `${name} has crashed` : `${name} sends a new request for each answer`;
    const isDisabled = status === "down" || (field === "writes" && load.requests === 0);

    return html`<label class="row small" title=${title}>${label}
      <select aria-label=${label} ?disabled=${isDisabled}
        @change=${(event: Event) => this.#setLoad({ ...load, [field]: Number(textOf(event)) })}>${options}</select></label>`;
  }

  async #onToggle(isOpen: boolean) {
    const isOpenedNow = isOpen && !this.isOpen;
    this.isOpen = isOpen;
    const settings = await this.connection.settings().catch(this.connection.showError);
    if (settings) this.raftSettings = groupOf(settings.fields, "raft");

    // The elements inside get their height when they have drawn themselves.
    await beforePaint();
    if (isOpenedNow) this.scrollIntoView({ block: "nearest" });
  }

  #setLoad(load: Concurrent) {
    const { name } = this.#source;
    const playback = this.connection.deferPlayback();
    this.#enqueue(async ({ config, frame }) => {
      const client = frame.nodes.findIndex((node) => node.name === name);
      const action = keepOpen(client, load);

      // Without pipelining, each message would repeat all entries that are not yet acknowledged.
      const needsNewRun = snapshotsTooOften(frame) || reordersEntries(config) || config.pipelining === false;
      if (load.requests > 0 && needsNewRun) await this.#open({ ...config, pipelining: true }, frame);
      await this.connection.act(action);
      playback.play();
      if (load.requests > 0 && config.pipelining === false)
        this.connection.appendToNotice("Under load, pipelining is on.");
    });
  }

  /** Opens a run with other settings, and the same concurrent requests. */
  readonly #restart = (change: Partial<Config>) =>
    this.#enqueue(async ({ config, frame }) => {
      await this.#open({ ...config, ...change }, frame);

      // The clients are numbered after the servers.
      const added = (change.servers ?? config.servers) - config.servers;
      const nodes = frame.nodes.map((node) => ({ ...node, id: node.id + added }));
      for (const action of concurrentLoads(nodes)) await this.connection.act(action);
    });

  async #open(wanted: Config, frame: Frame) {
    const config = withOrderedLinks(wanted);
    if (!snapshotsTooOften(frame))
      return this.connection.openKeepingPrevious({ ...config, maxRaftState: frame.maxRaftState });
    await this.connection.openKeepingPrevious({ ...config, maxRaftState: MAX_RAFT_STATE });
    this.connection.showNotice(`In this new run maxraftstate is ${bytes(MAX_RAFT_STATE)}, so snapshots are rare.`);
  }

  /** Each change starts from the run that the last one has left, so that none is lost. */
  #enqueue(change: (view: View) => Promise<void>) {
    const { connection } = this;
    this.#changed = this.#changed.then(() => change(connection.view ?? this.view)).catch(connection.showError);
  }
}

// The dialog for a new run: its nodes, the settings of their protocols, and the behaviour of the network and the disks.

import { html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Config } from "splitbrain";
import { DEFAULT_GUEST_OPTIONS } from "../../engine/guest.js";
import { Dialog } from "../../ui/dialog.js";
import { textOf } from "../../ui/dom/dom.js";

interface Setting<T = unknown> {
  readonly label: string;
  readonly title?: string;
  /** The values to choose from, with their names. Other settings are numbers, or a shortest and a longest time. */
  readonly choices?: Readonly<Record<`${NonNullable<T> & (string | boolean)}`, string>>;
  readonly min?: number;
  readonly max?: number;
  /** How many of the engine's units the unit in the label has. */
  readonly unit?: number;
  /** What an empty field means. Other fields must not be empty. */
  readonly empty?: string;
}

const MS = 1000;
const ON_OFF = { false: "off", true: "on" };

type Group = { readonly [K in keyof Config]?: Setting<Config[K]> };

const GROUPS: readonly [Group, ...Group[]] = [
  {
    servers: { label: "Servers", min: 1, max: 9 },
    spares: { label: "Spare servers", title: "They stand by, until a change of the members adds them (§6)", max: 6 },
    clients: { label: "Clients", max: 6 },
    workers: { label: "MapReduce workers", max: 10 },
    seed: { label: "Seed", max: Number.MAX_SAFE_INTEGER },
  },
  {
    latency: { label: "Network, one hop, ms", unit: MS },
    diskLatency: { label: "Disk write, ms", unit: MS },
    loss: { label: "Messages lost, in 1000", max: 1000 },
    duplication: { label: "Messages duplicated, in 1000", max: 1000 },
    reordering: { label: "Messages reordered, in 1000", max: 1000 },
  },
  {
    heartbeat: { label: "Heartbeat every, ms", min: 1, max: 10_000, unit: MS },
    electionTimeout: { label: "Election timeout, ms", unit: MS },
    preVote: {
      label: "Pre-votes",
      title:
        "A server asks whether it would be elected before it raises its term, so a server that rejoins does not disrupt the leader",
      choices: ON_OFF,
    },
    checkQuorum: {
      label: "Leader checks its quorum",
      title: "A leader that no majority answers steps down",
      choices: ON_OFF,
    },
    service: {
      label: "Key/value service",
      title:
        "With sessions the servers remember each client's last request (§8). " +
        "With versions a put names the version that it replaces, as in the course since 2025",
      choices: { sessions: "with sessions", versions: "with versions" },
    },
    reads: {
      label: "Reads",
      title:
        "Through the log; after a majority has confirmed the leader; without asking while a lease lasts; or at once from any server, which can be stale",
      choices: {
        log: "through the log",
        "read-index": "ReadIndex",
        lease: "under a lease",
        local: "local, maybe stale",
      },
    },
    leaseLook: {
      label: "Check the lease every, ms",
      title:
        "With reads under a lease: how often a leader checks whether its lease has expired; empty to check at every read",
      min: 1,
      unit: MS,
      empty: "read",
    },
    entriesPerMessage: {
      label: "Entries in a message",
      title: "The most entries that a leader sends in one message; empty for all that the follower lacks",
      min: 1,
      max: 4e9,
      empty: "all",
    },
    maxRaftState: {
      label: "Snapshot threshold, bytes",
      title: "A server whose log grows near this size takes a snapshot; empty for never (§7)",
      min: 256,
      max: 4e9,
      empty: "never",
    },
    snapshotChunk: {
      label: "Snapshot chunk, bytes",
      title: "The most bytes of a snapshot in one message; empty to send it whole",
      min: 1,
      max: 4e9,
      empty: "whole",
    },
  },
  {
    intermediate: {
      label: "Intermediate files",
      title:
        "On a shared store as in the lab, or on the workers' disks as in the paper (§3.1), where a crash loses the output of finished map tasks",
      choices: { shared: "shared store", local: "workers' disks" },
    },
    coordinator: {
      label: "Coordinator",
      title: "Plain: a crash of the coordinator ends the job (§3.3). Replicated: the Raft servers keep its state",
      choices: { plain: "plain", replicated: "replicated" },
    },
    backupAfter: {
      label: "Backup tasks after, s",
      title:
        "Near the end of a job, a task that has run for this long is also given to a second worker (§3.6); empty for never",
      min: 0.001,
      max: 3600,
      unit: 1e6,
      empty: "off",
    },
  },
];

/** The nodes of the sharded service are fixed. */
const SEED_ONLY: Group = { seed: GROUPS[0].seed };

/**
 * Returns the form's initial configuration: `defaults`, with the values of the run `last` for the settings that the form shows,
 * and with its user's Raft, if any. Other settings are not copied: the new run would inherit a switched-off rule unseen. Nothing is copied
 * from a test's run.
 */
function initialConfig(defaults: Config, last: Config | null): Config {
  // The engine leaves these out if they are as usual.
  const base: Config = { spares: 0, service: "sessions", ...structuredClone(defaults) };
  if (!last || last.protocol || last.others?.replica || last.host === "tester") return base;
  // A number above the form's maximum is not copied.
  const copied = GROUPS.flatMap((settings) => Object.entries(settings)).filter(([name, { max }]) => {
    const value = last[name as keyof Config];
    return value !== undefined && !(typeof value === "number" && max !== undefined && value > max);
  });
  const ownRaft = last.program
    ? { program: last.program, host: last.host, seating: last.seating?.service ? last.seating : DEFAULT_GUEST_OPTIONS }
    : {};
  return { ...base, ...Object.fromEntries(copied.map(([name]) => [name, last[name as keyof Config]])), ...ownRaft };
}

@customElement("sb-new-run")
export class NewRun extends Dialog {
  protected readonly heading = "New run";
  /** How the usual run of the place differs from the engine's default. */
  @property({ attribute: false }) usual: Partial<Config> = {};
  @state() private config: Config | null = null;

  override show() {
    super.show();
    void this.#fillForm(null);
  }

  /** Fills the form with the default settings, or with those of the run `last`. */
  async #fillForm(last: Config | null) {
    this.config = initialConfig({ ...(await this.connection.defaults()), ...this.usual }, last);
  }

  /** Draws the form: the first group of settings, the others folded away, and the buttons. */
  protected body() {
    const config = this.config;
    if (!config) return html`<p class="soft">The engine is still starting.</p>`;
    return html`
      <form @submit=${this.#submit}>
        ${this.#drawGroup(config.others ? SEED_ONLY : GROUPS[0], config)}
        <details><summary>Network, disks, protocol and jobs</summary>${GROUPS.slice(1).map((group) => this.#drawGroup(group, config))}</details>
        <p class="soft">The same settings, seed and actions always give the same run. Share or save the current run if you want to keep it.</p>
        <div class="row end"><button
          type="button"
          title="Take the settings of the run on the stage"
          @click=${() => void this.#fillForm(this.view?.config ?? null)}
        >Like the last run</button>
          <button type="button" title="Draw a fresh seed" @click=${this.#drawSeed}>Another seed</button>
          <button type="button" title="Keep this run (Escape)" @click=${() => this.close()}>Cancel</button>
          <button class="primary" type="submit" title="Begin at time 0 (Enter)">Start</button></div>
      </form>`;
  }

  /** Draws a group of settings. The MapReduce group is disabled if there are no workers. */
  #drawGroup(group: Group, config: Config) {
    // A group that disappeared would move the button that is being clicked.
    return html`<fieldset
      class="fields"
      ?disabled=${"coordinator" in group && config.workers === 0}
    >${Object.entries(group).map(([name, one]) => this.#drawSetting(name as keyof Config, one))}</fieldset>`;
  }

  /** Draws one setting with its label: a drop-down list, a pair of numbers, or a number. */
  #drawSetting(name: keyof Config, setting: Setting) {
    const { label, title, choices } = setting;
    const current = this.config?.[name];
    const set = (value: unknown) => this.#set({ [name]: value });
    const field = choices
      ? html`<select aria-label=${label} @change=${(event: Event) => set(typeof current === "boolean" ? textOf(event) === "true" : textOf(event))}>
          ${Object.entries(choices).map(([value, name]) => html`<option value=${value} ?selected=${value === String(current)}>${name}</option>`)}</select>`
      : Array.isArray(current)
        ? html`<span class="pair">${["shortest", "longest"].map((bound, end) =>
            this.#numberField(setting, `${label}, ${bound}`, current[end], (value) =>
              set(current.map((old, i) => (i === end ? value : old))),
            ),
          )}</span>`
        : this.#numberField(setting, label, current, set);
    return html`<label title=${title ?? nothing}>${label}${field}</label>`;
  }

  /** Draws a number input. Its value `current` and the value for `set` are in the engine's units; null means an empty field. */
  #numberField(
    { min = 0, max = 60_000, unit = 1, empty }: Setting,
    label: string,
    current: unknown,
    set: (value: number | null) => void,
  ) {
    return html`<input type="number" step="any" min=${min} max=${max} ?required=${empty === undefined} placeholder=${empty ?? nothing}
      aria-label=${label} .value=${current == null ? "" : String(Number(current) / unit)}
      @change=${(event: Event) => set(textOf(event) === "" ? null : Math.round(Number(textOf(event)) * unit))} />`;
  }

  /** Changes settings in the form. The open run is not affected. */
  #set(change: Partial<Config>) {
    if (this.config) this.config = { ...this.config, ...change };
  }

  async #drawSeed() {
    this.#set({ seed: await this.connection.freshSeed() });
  }

  /** Closes the dialog, and opens a new run with the form's settings. The connection shows any error as a notice. */
  async #submit(event: Event) {
    event.preventDefault();
    if (!this.config) return;
    this.close();
    await this.connection.open(this.config).then(
      () => this.dispatchEvent(new Event("sb-started")),
      () => {},
    );
  }
}

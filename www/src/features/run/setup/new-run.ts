// The dialog for a new run: its nodes, the settings of their protocols, and the behaviour of the network and the disks.

import type { Config, FormField } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { System } from "../../../model/fault-table.js";
import { Dialog } from "../../../ui/dialog.js";
import { textOf } from "../../../ui/dom/dom.js";
import { focusSetting } from "../../../ui/dom/setting.js";
import { drawFold } from "../../../ui/fold.js";
import "./deployment.js";
import {
  FIRST_GROUP,
  type Group,
  type GroupName,
  groupOf,
  HEADINGS,
  initialConfig,
  type Setting,
  SHARD_NODES,
  splitByLabs,
} from "./settings.js";

@customElement("sb-new-run")
export class NewRun extends Dialog {
  static override styles = css`
    dialog {
      width: min(720px, 100vw - 24px);
    }
    .fields {
      grid-template-columns: repeat(auto-fill, minmax(min(190px, 46%), 1fr));
    }
    .nodes {
      grid-template-columns: repeat(auto-fit, minmax(110px, 1fr));
    }
    sb-deployment {
      max-width: 280px;
    }
    legend {
      padding: 0;
      margin-bottom: 6px;
      font-size: 13px;
      font-weight: 600;
    }
    .fields .fields {
      display: contents;
    }
    details > :is(fieldset, sb-deployment) {
      margin-top: 12px;
    }
  `;

  protected readonly heading = "New run";
  @property() system: System = "raft";
  /** The settings in which the place's usual run differs from the engine's defaults. */
  @property({ attribute: false }) usual: Partial<Config> = {};
  @state() private config: Config | null = null;
  #fields: readonly FormField[] = [];
  #filled = Promise.resolve();

  override show() {
    super.show();
    this.#filled = this.#fillForm(null);
  }

  /** Moves the focus to a setting of the open form. */
  async showSetting(name: keyof Config): Promise<void> {
    await this.#filled;
    await this.updateComplete;
    focusSetting(this.renderRoot, name);
  }

  /** Fills the form with the place's usual settings, or with those of the run `last`. */
  async #fillForm(last: Config | null) {
    const settings = await this.connection.settings().catch(this.connection.showError);
    if (!settings) return;
    this.#fields = settings.fields;
    this.config = initialConfig(settings.fields, { ...settings.defaults, ...this.usual }, last);
  }

  /** Draws the form: the nodes, the settings of the place's system, the other settings folded away, and the buttons. */
  protected body() {
    const config = this.config;
    if (!config) return html`<p class="soft">The engine is still starting.</p>`;
    const isSharded = Boolean(config.others?.replica);
    const first = FIRST_GROUP[this.system];
    // A sharded service has a key/value service of its own, and no workers.
    const others = (Object.keys(HEADINGS) as GroupName[]).filter(
      (name) => name !== first && (!isSharded || name === "network"),
    );
    const [ofLabs, beyond] = splitByLabs(groupOf(this.#fields, first));
    const { spares } = groupOf(this.#fields, "nodes");
    const more = html`<fieldset class="fields"><legend>Beyond the labs</legend>${this.#drawSettings(isSharded ? beyond : { spares, ...beyond })}</fieldset>
      <sb-deployment .connection=${this.connection} .config=${config} .choose=${(change: Partial<Config>) => this.#set(change)}></sb-deployment>
      ${others.map((name) => this.#drawGroup(name, config))}`;
    return html`
      <form @submit=${this.#submit}>
        <fieldset class="fields nodes"><legend>${isSharded ? "Sharded service" : "Nodes"}</legend>
          ${isSharded ? this.#drawShardNodes(config) : this.#drawNodes()}</fieldset>
        <fieldset class="fields"><legend>${HEADINGS[first]}</legend>${this.#drawSettings(ofLabs)}</fieldset>
        ${drawFold("settings", "More settings", more)}
        <p class="soft">The same settings, seed and actions always give the same run. Share or save the current run if you want to keep it.</p>
        <div class="row end"><button
          type="button"
          title="Copy the settings of the current run"
          @click=${() => void this.#fillForm(this.view && { ...this.view.config, maxRaftState: this.view.frame.maxRaftState })}
        >Like the last run</button>
          <button type="button" title="Pick a random seed" @click=${this.#drawSeed}>Another seed</button>
          <button type="button" title="Keep this run (Escape)" @click=${() => this.close()}>Cancel</button>
          <button class="primary" type="submit" title="Begin at time 0 (Enter)">Start</button></div>
      </form>`;
  }

  #drawShardNodes({ others = {} }: Config) {
    const fields = Object.entries(SHARD_NODES).map(([kind, setting]) => {
      const set = (value: number | null) => this.#set({ others: { ...others, [kind]: value ?? 0 } });
      return html`<label title=${setting.title ?? nothing}>${setting.label}${this.#numberField(setting, setting.label, others[kind], set)}</label>`;
    });
    const { seed } = groupOf(this.#fields, "nodes");
    return html`${fields}${this.#drawSettings({ seed })}`;
  }

  #drawNodes() {
    const { servers, clients, workers, seed } = groupOf(this.#fields, "nodes");
    return this.#drawSettings({ servers, clients, ...(this.system === "mapreduce" && { workers }), seed });
  }

  #drawGroup(name: GroupName, config: Config) {
    // Outside MapReduce's place, the number of workers is folded away with the other settings of MapReduce.
    const hasWorkers = name === "mapreduce" && this.system !== "mapreduce";
    const { workers } = groupOf(this.#fields, "nodes");
    // Fields that disappeared would move the button that is being clicked.
    const isUnused = name === "mapreduce" && config.workers === 0;
    return html`<fieldset class="fields"><legend>${HEADINGS[name]}</legend>
      ${hasWorkers ? this.#drawSettings({ workers }) : nothing}
      <fieldset class="fields" role="none" ?disabled=${isUnused}>${this.#drawSettings(groupOf(this.#fields, name))}</fieldset></fieldset>`;
  }

  #drawSettings(group: Group) {
    return Object.entries(group).map(([name, one]) => this.#drawSetting(name as keyof Config, one));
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
    return html`<label data-setting=${name} title=${title ?? nothing}>${label}${field}</label>`;
  }

  /**
   * Draws a number input. Its value `current` and the value for `set` are in the engine's units; null means an empty
   * field.
   */
  #numberField(
    { min = 0, max = 60_000, unit = 1, empty, isWhole }: Setting,
    label: string,
    current: unknown,
    set: (value: number | null) => void,
  ) {
    return html`<input type="number" step=${isWhole ? 1 : "any"} min=${min} max=${max} ?required=${empty === undefined} placeholder=${empty ?? nothing}
      aria-label=${label} .value=${current == null ? "" : String(Number(current) / unit)}
      @change=${(event: Event) => set(textOf(event) === "" ? null : Math.round(Number(textOf(event)) * unit))} />`;
  }

  /** Changes settings in the form. The open run is not affected. */
  #set(change: Partial<Config>) {
    if (!this.config) return;
    // A replicated coordinator keeps its state in the servers' log.
    const needsServers = change.coordinator === "replicated" && this.config.servers === 0;
    this.config = { ...this.config, ...change, ...(needsServers && { servers: 3 }) };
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

// The switch of the steady traffic, and its sliders: how many clients are under load, and what they do. Releasing a
// slider is an action.

import { count, span } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { Service } from "../../model/console-command.js";
import {
  changed,
  hasSteadyLoad,
  inBrief,
  loaded,
  type Mix,
  mixOf,
  PAUSES,
  percent,
  renewed,
  sliderPositionOf,
} from "../../model/load.js";
import { isChecked, textOf } from "../../ui/dom/dom.js";
import { Connected } from "../../ui/panel.js";
import { switches } from "./style.js";

interface Slider {
  readonly name: string;
  readonly title: string;
  readonly max: number;
  readonly min?: number;
  readonly step?: number;
  readonly value: number;
  readonly format: (value: number) => string;
  /** Converts the slider's value to a change of the load's settings. */
  readonly toChange: (value: number) => Partial<Mix>;
}

/** The settings that are shares, in thousandths. `only` names the service that has the setting, unless both do. */
const SHARES: readonly { field: keyof Mix; name: string; title: string; only?: Service }[] = [
  { field: "hot", name: "On the first key", title: "The share of operations that always go to the first key" },
  { field: "writes", name: "Writes", title: "The share of operations that write; the others read" },
  { field: "cas", name: "Compare-and-sets", title: "The share of writes that compare and set", only: "sessions" },
  { field: "deletes", name: "Deletes", title: "The share of writes that delete", only: "sessions" },
  {
    field: "locks",
    name: "Locks",
    title: "The share of operations that take or release the lock “lock”",
    only: "versions",
  },
];

@customElement("sb-load")
export class LoadSliders extends Connected {
  static override styles = [
    switches,
    css`
    .row {
      gap: 8px;
    }
    .row .link {
      margin-right: auto;
      min-height: var(--touch);
      font-size: 12px;
    }
    p {
      margin: 6px 0 0;
    }
    .sliders {
      display: grid;
      grid-template-columns: max-content minmax(80px, 1fr) 72px;
      gap: 4px 12px;
      align-items: center;
      margin-top: 4px;
    }
    input[type="range"] {
      width: 100%;
      min-width: 0;
    }
  `,
  ];

  @property({ attribute: false }) clients: readonly Node[] = [];
  @property({ attribute: false }) service: Service = "sessions";
  @state() private showsSettings = false;
  /** The settings and the number of clients while a slider is moved; null once the run has them. */
  @state() private draggedMix: Mix | null = null;
  @state() private draggedClientCount: number | null = null;

  /** The settings for the next client that comes under load. */
  private get mix(): Mix {
    return this.draggedMix ?? mixOf(this.clients);
  }

  get #loadedClientCount(): number {
    return this.clients.filter(hasSteadyLoad).length;
  }

  override render() {
    // The users of a sharded service do not report their settings, so sliders could not show them.
    const hasSettings = this.service !== "shards";
    return html`<div class="row">
        <label class="switch" title="The clients send random operations">
          <input type="checkbox" role="switch" .checked=${live(this.#loadedClientCount > 0)}
            @change=${(event: Event) => this.#setClients(isChecked(event) ? this.clients.length : 0)} />Steady traffic</label>
        <button class="link" ?hidden=${!hasSettings} aria-label="Settings of the traffic" aria-expanded=${this.showsSettings} @click=${() => {
          this.showsSettings = !this.showsSettings;
        }}>Settings</button>
        <slot></slot>
      </div>
      ${this.showsSettings ? this.#settings() : nothing}`;
  }

  #settings() {
    const { mix } = this;
    const sliders: Slider[] = [
      {
        name: "Pause",
        title: "The time from a reply to the next request",
        max: PAUSES.length - 1,
        // `every` is the pause in microseconds. The slider's value (“notch”) is an index into `PAUSES`, the pauses that
        // are offered.
        value: sliderPositionOf(mix.every),
        format: (position) => span(PAUSES[position] ?? 0),
        toChange: (position) => ({ every: PAUSES[position] ?? mix.every }),
      },
      {
        name: "Keys",
        title: "The number of different keys",
        min: 1,
        max: 20,
        value: mix.keys,
        format: String,
        toChange: (keys) => ({ keys }),
      },
      ...SHARES.filter(({ only }) => !only || only === this.service).map(({ field, name, title }) => ({
        name,
        title,
        max: 1000,
        step: 50,
        value: mix[field],
        format: percent,
        toChange: (share: number) => ({ [field]: share }),
      })),
    ];
    const busy = this.draggedClientCount ?? this.#loadedClientCount;
    return html`<p class="fine">Now: ${inBrief(busy, mix)}.</p>
      <div class="sliders" role="group" aria-label="Steady traffic">
        <label class="fine" for="clients">Clients under load</label>
        <input
          id="clients"
          type="range"
          min="0"
          max=${this.clients.length}
          .value=${String(busy)}
          title="How many clients are under load"
          aria-valuetext=${count(busy, "client")}
          @input=${(event: Event) => {
            this.draggedClientCount = numberOf(event);
          }}
          @change=${(event: Event) => this.#setClients(numberOf(event))}
        /><output class="number fine">${busy} of ${this.clients.length}</output>
        ${sliders.map((one, i) => this.#slider(one, i))}
      </div>`;
  }

  /** Draws slider number `i`. Dragging it changes only the settings shown, and releasing it applies them to the run. */
  #slider({ name, title, min = 0, max, step = 1, value, format, toChange }: Slider, i: number) {
    return html`<label class="fine" for="slider-${i}">${name}</label>
      <input id="slider-${i}" type="range" min=${min} max=${max} step=${step} .value=${String(value)} title=${title} aria-valuetext=${format(value)}
        @input=${(event: Event) => {
          this.draggedMix = changed(this.mix, toChange(numberOf(event)));
        }} @change=${() => void this.#applyMix()} /><output class="number fine">${format(value)}</output>`;
  }

  /** Starts or stops clients' loads, so that `wanted` clients are under load. */
  async #setClients(wanted: number) {
    const actions = loaded(this.clients, wanted, this.mix);
    if (actions.length > 0) await this.connection.act(...actions).catch(() => {});
    if (this.draggedClientCount === wanted) this.draggedClientCount = null;
  }

  /** Changes the load of all clients under load. If there are none, the settings are kept for the next one. */
  async #applyMix() {
    const { mix } = this;
    // One action for each client under load, which gives it the new settings.
    const actions = renewed(this.clients, mix);
    if (actions.length === 0) return;
    await this.connection.act(...actions).catch(() => {});
    // A slider that was moved meanwhile has settings that the run does not have yet.
    if (this.draggedMix === mix) this.draggedMix = null;
  }
}

const numberOf = (event: Event): number => Number(textOf(event));

// The list that chooses where a cluster runs, with the round trips between its regions. The engine has the figures
// of each preset.

import { span } from "@splitbrain/shared/format.js";
import type { Config, Preset, PresetName, Topology } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Connected } from "../../../ui/panel.js";

const NAMES: Readonly<Record<PresetName, string>> = {
  "one-data-centre": "one data centre",
  racks: "two racks",
  "three-regions": "three regions",
  "five-regions": "five regions",
};

const TITLE =
  "Sets the delays of the network and the disks, the bandwidth and the election timeout. " +
  "The slow network lets you watch each message";

@customElement("sb-deployment")
export class Deployment extends Connected {
  static override styles = css`
    label {
      display: flex;
      align-items: center;
      justify-content: space-between;
      gap: 8px;
    }
    select {
      width: 150px;
    }
    table {
      margin-top: 4px;
      font-size: 11px;
      line-height: 1.2;
    }
    caption {
      caption-side: bottom;
      text-align: left;
    }
    :is(td, th) {
      padding: 1px 0 1px 4px;
      text-align: right;
      vertical-align: bottom;
    }
    tbody th {
      padding-left: 0;
      text-align: left;
      white-space: nowrap;
    }
  `;

  @property({ attribute: false }) config!: Config;
  @property({ attribute: false }) choose!: (change: Partial<Config>) => void;
  /** The presets, by their labels. */
  @state() private presets = new Map<string, Preset>();

  protected override async firstUpdated() {
    const { connection } = this;
    const { latency, diskLatency, electionTimeout } = await connection.defaults();
    const presets = new Map<string, Preset>([
      ["slow network", { latency, diskLatency, electionTimeout, bandwidth: null, diskBandwidth: null, topology: null }],
    ]);
    for (const [name, label] of Object.entries(NAMES)) presets.set(label, await connection.preset(name as PresetName));
    this.presets = presets;
  }

  override render() {
    const { topology } = this.config;
    const [current] = [...this.presets].find(([, preset]) => keyOf(preset) === keyOf(this.config)) ?? [];
    const isCustom = current === undefined && this.presets.size > 0;
    const options = [...this.presets.keys()].map(
      (label) => html`<option .selected=${live(label === current)}>${label}</option>`,
    );

    return html`<label class="small" title=${TITLE}>Deployment
        <select aria-label="Deployment" @change=${this.#onChange}>
          ${isCustom ? html`<option selected disabled>custom</option>` : nothing}
          ${options}
        </select></label>
      ${hasRegions(topology) ? drawRoundTrips(topology, current !== undefined) : nothing}`;
  }

  #onChange(event: Event) {
    const preset = this.presets.get(textOf(event)) as Preset;
    const { program, others, servers } = this.config;
    const { topology = null } = preset;
    const isSharded = Boolean(others?.replica);

    // Each region gets a server.
    const regions = hasRegions(topology) && servers > 0 && !isSharded ? topology.sites.length : 0;
    const change: Partial<Config> = { ...preset, serviceTime: 0, servers: Math.max(servers, regions) };

    // The engine does not know the sizes of the messages of a guest or a sharded service.
    if (program || isSharded) {
      change.bandwidth = null;
      change.topology = topology && { ...topology, bandwidth: null };
    }
    this.choose(change);
  }
}

const hasRegions = (topology: Config["topology"]): topology is Topology => !!topology?.roundTrips.flat().some(Boolean);

const keyOf = ({ latency, topology }: Partial<Preset>): string =>
  JSON.stringify([latency, topology?.sites, topology?.roundTrips]);

/** Draws each pair of sites once. */
function drawRoundTrips({ sites, roundTrips }: Topology, isPreset: boolean) {
  const caption = isPreset ? "Median round trips, as published for Azure" : "Round trips";
  const heads = sites.slice(0, -1).map((site) => html`<th scope="col">${site}</th>`);
  const drawCell = (time: number) => html`<td class="number">${span(time)}</td>`;
  const drawRow = (times: readonly number[], index: number) =>
    html`<tr><th scope="row">${sites[index]}</th>${times.slice(0, index).map(drawCell)}</tr>`;

  // The first site has no earlier one, and so no row.
  return html`<table><caption class="soft">${caption}</caption>
    <thead><tr><td></td>${heads}</tr></thead>
    <tbody>${roundTrips.map(drawRow).slice(1)}</tbody></table>`;
}

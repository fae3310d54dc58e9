// The controls of time: play and pause, one step back and forward, and the speed.

import { html, nothing } from "lit";
import type { Connection } from "../../engine/connection.js";
import type { Parts } from "../../model/parts.js";
import { FASTEST, SLOWEST, speedLabel } from "../../model/speed.js";
import { textOf } from "../../ui/dom/dom.js";

/** Draws Play or Pause, and the step and speed controls if they are enabled. With `all`, the step tooltips name their keys. */
export function timeControls(connection: Connection, { all, controls }: Parts) {
  const { playing, view } = connection;
  return html`<button class="primary play" title="${playing ? "Pause" : "Play"} (space)" ?disabled=${!view} @click=${() => connection.toggle()}>
      ${playing ? "Pause" : "Play"} <kbd aria-hidden="true">space</kbd></button>
    ${
      controls.has("step")
        ? html`<button
            title=${all ? "One step back (←)" : "One step back"}
            ?disabled=${!view}
            @click=${() => void connection.stepBack()}
          ><span class="wide">Step back</span><span class="narrow" aria-hidden="true">◂</span><kbd aria-hidden="true">←</kbd></button>
            <button
              title=${all ? "One step forward (→)" : "One step forward"}
              ?disabled=${!view}
              @click=${() => void connection.step()}
            ><span class="wide">Step</span><span class="narrow" aria-hidden="true">▸</span><kbd aria-hidden="true">→</kbd></button>`
        : nothing
    }
    ${controls.has("speed") ? speed(connection) : nothing}`;
}

function speed(connection: Connection) {
  const label = speedLabel(connection.notch);
  return html`<button
    class="auto"
    aria-pressed=${connection.auto}
    title="Slow where something happens, and quick in between (a)"
    @click=${() => connection.setAuto(!connection.auto)}
  >auto</button>
    <label class="speed" title="How fast the cluster's time passes: ${label} of real time (, and .)"><b>${label}</b>
      <input type="range" min=${SLOWEST} max=${FASTEST} step="1" .value=${String(connection.notch)} aria-label="Speed" aria-valuetext="${label} of real time"
        @input=${(event: Event) => connection.setSpeed(Number(textOf(event)))} /></label>`;
}

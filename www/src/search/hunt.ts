// Looks for a run that breaks a property, from the moment shown, and makes it small.

import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { ENOUGH, type Find, hunt } from "../engine/hunt.js";
import { count, inWords, seconds } from "../model/format.js";
import { Panel } from "../panels/panel.js";
import { controls } from "../style/controls.js";
import { shrinking } from "./shrinking.js";

@customElement("sb-hunt")
export class HuntView extends Panel {
  static override styles = [
    controls,
    css`
      :host([brief]) section {
        padding: 0;
        border: 0;
      }
      .finding {
        border-left: 3px solid var(--broken);
        padding: 2px 0 2px 10px;
        margin: 12px 0 0;
        text-wrap: pretty;
      }
      .finding p {
        margin: 0;
      }
    `,
  ];

  /** Whether only the button and what was found are shown. */
  @property({ type: Boolean, reflect: true }) brief = false;
  readonly #changed = () => this.requestUpdate();

  override connectedCallback() {
    super.connectedCallback();
    hunt.changed = this.#changed;
    shrinking.watchers.add(this.#changed);
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    shrinking.watchers.delete(this.#changed);
    hunt.changed = () => {};
  }

  override render() {
    const { isRunning, tried, found, problem, from } = hunt;
    return html`<section aria-label="Break it">
      ${
        this.brief
          ? nothing
          : html`<h2>Break it</h2>
      <p>Looks for the crashes, splits and late messages that break a property from this moment on. It goes on from what led furthest, and makes the run that it finds small.</p>`
      }
      ${
        isRunning
          ? html`<div class="row" role="group" aria-label="Trying to break it"><progress aria-label="Runs tried" max=${ENOUGH} .value=${tried}></progress>
            <span>${tried === 0 ? "Starting…" : count(tried, "run")}</span>
            <button title="Stop here; what was found is kept" @click=${() => hunt.stop()}>Cancel</button></div>`
          : html`<div class="row"><button class="primary" title="Looks in the background for the crashes, splits and late messages that break a property from this moment on. The run shown stays as it is" @click=${this.begin}>Find a run that breaks it</button></div>`
      }
      ${problem ? html`<p role="alert" class="broken">${problem}</p>` : nothing}
      ${found ? this.#found(found) : nothing}
      ${from && !found && !isRunning && !problem ? html`<p role="status">Nothing broke in ${count(tried, "run")} from ${seconds(from.at)}. That is a good sign, and no proof. Switch a rule off, and look again.</p>` : nothing}
    </section>`;
  }

  #found({ property, why, script }: Find) {
    const isSmall = shrinking.progress?.property === property && shrinking.progress.found !== null;
    return html`<div class="finding">
      <p role="status"><strong>${inWords(property)}</strong> can break${isSmall ? ". This small run shows it from the beginning:" : `: ${why}`}</p>
      ${
        hunt.isRunning
          ? html`<p class="soft">This is a promise among the servers. The search goes on for a run in which it matters to others.</p>`
          : html`<sb-smaller .connection=${this.connection} broken=${property} .script=${script}></sb-smaller>`
      }
    </div>`;
  }

  readonly begin = async () => {
    this.connection.pause();
    const script = await this.connection.script();
    const place = this.connection.view?.frame.moment ?? this.view.frame.moment;
    await hunt.begin(script, { at: place.at, step: place.step }, this.connection.programs === "run");
    if (hunt.found) await shrinking.begin(hunt.found.script, hunt.found.property);
  };
}

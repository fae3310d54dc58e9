// The caption below the home page's cluster: a sentence about the cluster, and a button that breaks it.

import type { Action } from "@splitbrain/shared/internal/engine.js";
import { html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { tracked } from "../engine/clock.js";
import { type HomeAction, homeAction } from "../model/home-action.js";
import { PLACES } from "../model/places.js";
import type { View } from "../model/view.js";
import { send } from "../ui/dom/dom.js";
import { Connected } from "../ui/panel.js";
import { captionStyle } from "./style/home.js";

@customElement("sb-home-caption")
export class HomeCaption extends Connected {
  static override styles = captionStyle;

  @property({ attribute: false }) view: View | null = null;
  #wasPressed = false;

  override render() {
    if (!this.view) return html`<p>A Raft cluster is starting in your browser.</p>`;
    if (this.view.frame.byHand)
      return html`<p>This Raft cluster waits for your next move.</p>
        <button title="Go to Raft, which has the moves" @click=${() => send(this, "sb-go", PLACES.raft.address)}>Continue by hand</button>`;

    const { label, hint, effect } = homeAction(this.view);
    const isWaiting = effect !== "repair" && effect.length === 0 && this.connection.playing;
    // A button with `disabled` would lose the focus.
    return html`<p>${this.#wasPressed ? "" : "This Raft cluster runs in your browser."} ${this.view.frame.headline}</p>
      <button title=${hint} aria-disabled=${isWaiting} @click=${() => void this.#press(effect)}>${label}</button>`;
  }

  async #press(effect: HomeAction["effect"]) {
    this.#wasPressed = true;
    const playback = this.connection.deferPlayback();
    const actions = effect === "repair" ? await this.#repairs() : effect;
    if (actions.length > 0) await this.connection.act(...actions);
    playback.play();
  }

  async #repairs(): Promise<readonly Action[]> {
    const repairs = await tracked(import("../model/repairs.js")).catch(this.connection.showError);
    return repairs && this.view ? repairs.repairAll(this.view).effect : [];
  }
}

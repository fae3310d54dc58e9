// The card that announces an achievement in free play, and says where to read more.

import { css, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { send } from "../../ui/dom/dom.js";
import { Panel } from "../../ui/panel.js";
import { type Achieved, remember } from "./achievements.js";
import { cardStyle } from "./style.js";

@customElement("sb-feat")
export class AchievementCard extends Panel {
  static override styles = [
    cardStyle,
    css`
      :host {
        padding: 10px 16px;
      }
      .card {
        display: flex;
        gap: 8px;
        align-items: start;
        color: inherit;
        padding: 8px 8px 8px 12px;
      }
      p {
        flex: 1;
        margin: 4px 0;
      }
      .soft {
        white-space: nowrap;
      }
    `,
  ];

  /** The achievements that are not dismissed, the last one first. */
  @property({ attribute: false }) done: readonly Achieved[] = [];
  #announcedName = "";

  /** When a new achievement is shown, saves it in this browser and has the page announce it (`sb-told`). */
  protected override updated() {
    const [last] = this.done;
    if (!last || this.#announcedName === last.name) return;
    this.#announcedName = last.name;
    remember(this.done.map(({ name }) => name));
    send(this, "sb-told", `${last.sentence} ${last.managed.text}`);
  }

  /** Draws the latest achievement. Dismissing it hides all achievements up to its step. */
  override render() {
    const [last] = this.done;
    if (!last) return html``;
    const { step, text } = last.managed;
    return html`<div class="card good" role="region" aria-label="Achievement">
      <span class="mark" aria-hidden="true">★</span>
      <p><b>${last.sentence}</b> ${text}
        <button class="link" title="Show the chain of causes" @click=${() => send(this, "sb-why", step)}>Why?</button>
        <span class="soft">· ${last.section} ·</span>
        <button class="link" title="Show the other achievements" @click=${() => send(this, "sb-tab", "stories")}>More ideas</button></p>
      <button class="icon" aria-label="Dismiss the achievement" title="Dismiss" @click=${() => this.connection.hideAchievementsUpTo(step)}>✕</button></div>`;
  }
}

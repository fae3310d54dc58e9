// The note that announces an achievement in free play, says where to read more, and then fades. It covers no control,
// and moves none.

import { css, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { type Achieved, remember } from "./achievements.js";

@customElement("sb-feat")
export class AchievementCard extends Panel {
  static override styles = [
    css`
      .line {
        min-height: 32px;
        box-sizing: border-box;
        display: flex;
        gap: 8px;
        align-items: center;
        padding: 4px 8px 4px 12px;
        font-size: 12px;
        line-height: 16px;
        background: color-mix(in oklab, var(--good) 5%, var(--card));
        border-top: 1px solid var(--line);
        box-shadow: inset 4px 0 var(--good);
        animation: fade 1s 14s both;
      }
      /* It stays while it is being read or used. */
      .line:is(:hover, :focus-within) {
        animation: none;
      }
      @keyframes fade {
        to {
          opacity: 0;
        }
      }
      @media (prefers-reduced-motion: reduce) {
        .line {
          animation-timing-function: step-end;
        }
      }
      p {
        flex: 1;
        margin: 0;
      }
      a {
        color: var(--accent);
        text-underline-offset: 3px;
        white-space: nowrap;
      }
      .star {
        color: var(--good);
      }
      button:not(.link) {
        padding: 0 8px;
        min-height: max(24px, var(--touch));
        border-color: transparent;
        background: none;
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
    const hide = () => this.connection.hideAchievementsUpTo(step);
    // Each achievement gets a new element, so that its time begins anew.
    return keyed(
      step,
      html`<div class="line" role="region" aria-label="Achievement" @animationend=${hide}>
      <span class="star" aria-hidden="true">★</span>
      <p><b title=${text}>${last.sentence}</b>
        <button class="link" title="Show the chain of causes" @click=${() => send(this, "sb-why", step)}>Why?</button>
        <span class="soft">· ${last.section} ·</span>
        <a href="#learn/free-play" title="Show the other achievements">More ideas</a></p>
      <button class="icon" aria-label="Dismiss the achievement" title="Dismiss" @click=${hide}>✕</button></div>`,
    );
  }
}

// The part of the catalogue about free play: the switch of the quiz, and the achievements that are still to be earned.

import { errorText, inWords } from "@splitbrain/shared/format.js";
import type { Achievement } from "@splitbrain/shared/internal/engine.js";
import { css, html } from "lit";
import { customElement, state } from "lit/decorators.js";
import { splitbrain } from "../../../engine/extras.js";
import { isChecked } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import { progress, saveProgress } from "../../../ui/progress.js";
import { earnedAchievements } from "../achievements/achievements.js";

@customElement("sb-free-play")
export class FreePlay extends Styled {
  static override styles = css`
    label,
    summary {
      padding: 12px 8px;
      font-size: 14px;
      font-weight: 600;
    }
    label {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr);
      gap: 2px 8px;
      align-items: center;
    }
    label span {
      grid-column: 2;
      font-weight: 400;
    }
    details > :not(summary) {
      margin: 0 8px 12px;
    }
    .fine {
      white-space: nowrap;
    }
    ul {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(min(250px, 100%), 1fr));
      gap: 12px 24px;
    }
  `;

  @state() private achievements: readonly Achievement[] | null = null;
  @state() private problem: string | null = null;

  override connectedCallback() {
    super.connectedCallback();
    this.requestUpdate();
  }

  override render() {
    return html`<label><input type="checkbox" role="switch" .checked=${progress().quiz} aria-label="Quiz me"
        @change=${(event: Event) => saveProgress({ quiz: isChecked(event) })} />Quiz me in free play
        <span class="soft">Before a crash, a cut or a heal plays out, the page asks what will happen.</span></label>
      <details @toggle=${this.#load}><summary>Achievements: ${earnedAchievements().size} earned</summary>${this.#drawAchievements()}</details>`;
  }

  #drawAchievements() {
    if (!this.achievements)
      return html`<p class="soft" role="status">${this.problem ?? "Loading the achievements…"}</p>`;
    const missing = this.achievements.filter(({ name }) => !earnedAchievements().has(name));
    return html`<p class="soft">${missing.length > 0 ? "Make each of these happen in your own run, with every rule on." : "You have every achievement."}</p>
      <ul aria-label="Ideas for free play">${missing.map(
        ({ name, section, hint }) =>
          html`<li><b>${inWords(name)}</b> <span class="fine">${section}</span><div class="soft">${hint}</div></li>`,
      )}</ul>`;
  }

  /** Only a run knows the achievements, and the catalogue has none. So this opens one for a moment. */
  readonly #load = async () => {
    if (this.achievements) return;
    try {
      const run = await splitbrain.Playground.open(await splitbrain.Playground.defaultConfig());
      this.achievements = await run.achievements();
      await run.free();
    } catch (error) {
      this.problem = errorText(error);
    }
  };
}

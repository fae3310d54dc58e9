// The controls of everything that is narrated: demonstrations, lessons, and the two runs of a rule.

import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Styled } from "./panel.js";

/** A way to move. Without `go`, its button is disabled. */
export interface StepperButton {
  readonly label: string;
  readonly title: string;
  readonly go: (() => void) | null;
}

/** Where the reader is in a narration, and the ways from there. */
export interface Stops {
  /** The number of the stop, from 1. */
  readonly position: number;
  /** With 0, no position is drawn, and Back only if it leads somewhere. */
  readonly count: number;
  readonly back: (() => void) | null;
  readonly next: StepperButton | null;
  /** Plays the way to this stop once more. Null disables its button, and without it there is none. */
  readonly again?: (() => void) | null;
  /** Goes on from this moment in free play. */
  readonly tryIt: (() => void) | null;
}

/** An element that narrates. The workspace's keys turn its stops. */
export interface Narrating extends HTMLElement {
  readonly stops: Stops | null;
  /** Shows the next text of this stop. Returns false if there is none, or if the run is playing. */
  nextSlide?(): boolean;
}

/** Its children are further ways from the stop. Those in the slot `turns` stand beside Next. */
@customElement("sb-stepper")
export class Stepper extends Styled {
  static override styles = css`
    :host {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      gap: 4px 8px;
    }
    .navigation {
      flex: 1 1 var(--navigation, auto);
      display: flex;
      align-items: center;
      gap: 8px;
      min-width: 0;
    }
    .primary {
      flex: 0 1 auto;
      min-width: 96px;
      white-space: normal;
    }
    [aria-disabled="true"] {
      opacity: 0.45;
    }
    .position {
      font-size: 13px;
      color: var(--soft);
      white-space: nowrap;
    }
    button.link {
      min-height: max(24px, var(--touch));
      font-size: 13px;
    }
  `;

  @property({ attribute: false }) stops!: Stops;

  override focus() {
    this.renderRoot.querySelector<HTMLElement>(".primary")?.focus({ preventScroll: true });
  }

  /** The buttons stay in their places from stop to stop, and so keep the focus. */
  override render() {
    const { position, count, back, next, again, tryIt } = this.stops;
    const drawButton = ({ label, title, go }: StepperButton, className = "") =>
      html`<button class=${className} title=${title} aria-disabled=${!go} @click=${() => go?.()}>${label}</button>`;
    return html`<div class="navigation">
        ${count > 0 || back ? drawButton({ label: "Back", title: "Go to the previous stop", go: back }) : nothing}
        ${next ? drawButton({ ...next, title: `${next.title} (Enter)` }, "primary") : nothing}
        ${again === undefined ? nothing : drawButton({ label: "Again", title: "Play the way to this stop once more", go: again })}
        ${count > 0 ? html`<span class="position">${position} of ${count}</span>` : nothing}
        <slot name="navigation"></slot>
      </div>
      <slot></slot>
      ${tryIt ? drawButton({ label: "Try it yourself", title: "Go on from this moment in free play", go: tryIt }, "link") : nothing}`;
  }
}

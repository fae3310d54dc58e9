// Keeps the card of a demonstration in sight, whatever else opens beside the picture.

import { clock } from "../../engine/clock.js";
import { Controller, redraws } from "./controller.js";

export class CardRoom extends Controller {
  @redraws private card: HTMLElement | null = null;
  readonly #observer = new ResizeObserver(() => clock.beforePaint(() => this.#fit()));

  get hasCard(): boolean {
    return this.card?.isConnected ?? false;
  }

  /** Makes the column at least as high as `card`, and scrolls to it whenever one of the two changes its size. */
  keep(card: HTMLElement | null): void {
    const column = this.#column;
    if (card === this.card || !column) return;
    this.card = card;
    this.#observer.disconnect();
    if (!card) return;
    this.#observer.observe(card);
    this.#observer.observe(column);
  }

  get #column(): HTMLElement | null {
    return this.workspace.renderRoot.querySelector(".column");
  }

  #fit(): void {
    if (!this.card) return;
    // The size also changes when the card leaves the page or comes back, and `hasCard` with it.
    this.workspace.requestUpdate();
    this.#column?.style.setProperty("--card-height", `${this.card.offsetHeight}px`);
    this.#column?.scrollTo(0, 0);
    this.card.scrollIntoView({ block: "nearest" });
  }
}

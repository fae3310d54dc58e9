// The key of a lesson's picture. It lists the marks that the picture has drawn, and no others.

import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { drawnFlights } from "../../model/geometry/queues.js";
import { keyOf, MEANINGS } from "../../model/key.js";
import { LETTERED } from "../../model/marks.js";
import { Connected } from "../../ui/panel.js";
import { hues } from "../../ui/style/controls.js";
import { drawSign, signStyle } from "./signs.js";

@customElement("sb-picture-key")
export class PictureKey extends Connected {
  static override styles = [
    hues,
    signStyle,
    css`
      ul {
        display: flex;
        flex-wrap: wrap;
        justify-content: var(--key-alignment, start);
        gap: 1px 12px;
        margin: 0;
        padding: 0;
        font-size: 12px;
        line-height: 16px;
        color: var(--soft);
      }
      li {
        display: flex;
        align-items: center;
        gap: 4px;
        white-space: nowrap;
      }
    `,
  ];

  /** The element whose child is the picture. It is set whenever that element is drawn. */
  @property({ attribute: false, hasChanged: () => true }) screen!: HTMLElement;

  override connectedCallback() {
    super.connectedCallback();
    this.screen.addEventListener("sb-drawn", () => this.requestUpdate(), { signal: this.signal });
  }

  /** Messages come and go while the run plays. The key would flicker, so it waits for the next stop. */
  protected override shouldUpdate(): boolean {
    return !this.connection.playing;
  }

  override render() {
    const { view, story } = this.connection;
    const drawn = marksWithin(this.screen);
    if (!view || drawn.length === 0) return nothing;

    const drawItem = (sign: TemplateResult, meaning: string) => html`<li>${sign}${meaning}</li>`;
    const hasLetters = drawn.some((value) => value.includes(LETTERED));
    const lettered = hasLetters ? drawnFlights(view.frame).filter(({ letter }) => letter !== "") : [];
    const letters = new Map(lettered.map(({ kind, letter }) => [kind, letter]));
    return html`<ul aria-label="Key of the picture">
      ${keyOf(drawn, !!story?.asked(view)).map((mark) => drawItem(drawSign(mark), MEANINGS[mark]))}
      ${[...letters].map(([kind, letter]) => drawItem(html`<b>${letter}</b>`, kind))}
    </ul>`;
  }
}

/** Returns the values of all attributes `data-mark` below an element, also within the shadow trees there. */
function marksWithin(root: ParentNode): string[] {
  return [...root.querySelectorAll<HTMLElement>("*")].flatMap(({ dataset, shadowRoot }) => [
    ...(dataset.mark ? [dataset.mark] : []),
    ...(shadowRoot ? marksWithin(shadowRoot) : []),
  ]);
}

// An address as a QR code, for phones that point at the screen. A click makes it as large as the window, and again
// small.

import { MAX_QR_LENGTH } from "@splitbrain/shared/link.js";
import { css, html, LitElement, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import encodeQR from "qr";

/** The width of the white border, in squares. Scanners need it. */
const BORDER = 4;

export interface Code {
  /** The number of squares along an edge, with the border. */
  readonly size: number;
  /** The dark squares as an SVG path: a rectangle for each row of neighbours. */
  readonly path: string;
}

/** Encodes a URL as a QR code; null if it is too long for one. */
export function codeOf(address: string): Code | null {
  if (address.length > MAX_QR_LENGTH) return null;
  const rows = encodeQR(address, "raw", { ecc: "low", border: BORDER });
  // Turns row `y` of the code into SVG rectangles, one for each stretch of dark squares.
  const rowRectangles = (row: readonly boolean[], y: number) => {
    const text = row.map((dark) => (dark ? "#" : " ")).join("");
    return [...text.matchAll(/#+/g)].map(({ 0: run, index }) => `M${index} ${y}h${run.length}v1h-${run.length}z`);
  };
  return { size: rows.length, path: rows.flatMap(rowRectangles).join("") };
}

@customElement("sb-qr")
export class Qr extends LitElement {
  static override styles = css`
    :host {
      display: block;
    }
    button {
      display: block;
      box-sizing: border-box;
      width: 100%;
      aspect-ratio: 1;
      padding: 0;
      border: 0;
      border-radius: 6px;
      overflow: hidden;
      cursor: zoom-in;
      /* Dark on white in every theme: many scanners cannot read the opposite. */
      background: #fff;
      fill: #000;
      forced-color-adjust: none;
    }
    button:focus-visible {
      outline: 2px solid var(--accent);
      outline-offset: 2px;
    }
    :host([large]) button {
      position: fixed;
      z-index: 30;
      inset: 0;
      margin: auto;
      width: calc(min(94vw, 94dvh) / var(--zoom, 1));
      cursor: zoom-out;
      box-shadow: 0 0 0 100vmax rgb(0 0 0 / 0.7);
    }
    svg {
      display: block;
      width: 100%;
      height: 100%;
      shape-rendering: crispEdges;
    }
  `;

  /** What the code holds. */
  @property() address = "";
  @property({ type: Boolean, reflect: true }) large = false;
  @state() private code: Code | null = null;

  protected override willUpdate(changed: Map<PropertyKey, unknown>) {
    if (changed.has("address")) this.code = this.address ? codeOf(this.address) : null;
  }

  override render() {
    const { code } = this;
    if (!code) return nothing;
    return html`<button
      type="button"
      aria-label="QR code of the link"
      aria-pressed=${this.large}
      title=${this.large ? "Smaller" : "As large as the window"}
      @click=${this.#toggleSize}
      @keydown=${this.#onKeydown}
    >${svg`<svg viewBox="0 0 ${code.size} ${code.size}" aria-hidden="true"><path d=${code.path} /></svg>`}</button>`;
  }

  readonly #toggleSize = () => {
    this.large = !this.large;
  };

  /** Handles Escape while the code is large: makes it small, and keeps the surrounding dialog open. */
  readonly #onKeydown = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || !this.large) return;
    event.preventDefault();
    event.stopPropagation();
    this.large = false;
  };
}

// The button of a fault or a repair. It is never `disabled`, because it would lose the focus as soon as it is pressed.

import { css, html, nothing, type TemplateResult } from "lit";
import type { Connection } from "../../../engine/connection.js";
import type { Offer } from "../../../model/fault-table.js";
import { applyOffer } from "./apply-offer.js";

export function drawOffer({ label, hint, effect }: Offer, connection: Connection, classes = ""): TemplateResult {
  return html`<button
    class="offer ${classes}"
    title=${hint}
    aria-disabled=${effect === null}
    aria-pressed=${effect === "next-reply" ? !!connection.view?.frame.dropping : nothing}
    @click=${({ target }: Event) => effect && void applyOffer(effect, connection, target as EventTarget)}
  ><span>${label}</span></button>`;
}

export const offerStyle = css`
  .offer[aria-disabled="true"] {
    opacity: 0.45;
    cursor: default;
  }
`;

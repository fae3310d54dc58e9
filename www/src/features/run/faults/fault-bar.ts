// The bar at the lower edge of the picture: the state of the network, the main faults of a system, the repairs, and the
// menu of all faults. A repair appears when something is broken, and no other button moves for it. A task shows only
// what it allows.

import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { tracked } from "../../../engine/clock.js";
import { faultsOf, mainSystemOf, type Offer, type System } from "../../../model/fault-table.js";
import { heal, networkInWords, restart } from "../../../model/repairs.js";
import type { View } from "../../../model/view.js";
import { addFocusFallback } from "../../../ui/dom/focus-fallback.js";
import { unlessDismissed } from "../../../ui/dom/late-opening.js";
import { Connected } from "../../../ui/panel.js";
import { applyOffer } from "./apply-offer.js";
import type { FaultMenu } from "./fault-menu.js";
import { drawOffer, offerStyle } from "./offer-button.js";

@customElement("sb-fault-bar")
export class FaultBar extends Connected {
  static override styles = css`
    :host {
      flex: none;
      container: bar / inline-size;
    }
    .bar {
      display: flex;
      align-items: center;
      gap: 6px;
      height: max(44px, var(--touch) + 6px);
      padding: 0 var(--gutter, 16px);
    }
    .state {
      flex: 1 1 0;
      min-width: 0;
      display: flex;
      align-items: center;
      gap: 12px;
    }
    .state p {
      margin: 0;
      font-size: 12px;
      line-height: 1.25;
      max-height: 2.5em;
      overflow: hidden;
      text-overflow: ellipsis;
    }
    .state p:empty {
      position: absolute;
    }
    .repair {
      color: var(--accent);
    }
    ${offerStyle}
    .repair[aria-disabled="true"]:not(:focus-visible) {
      visibility: hidden;
    }
    .restart {
      width: 104px;
      padding: 0 4px;
      line-height: 1.05;
      white-space: normal;
    }
    .fault {
      min-width: 44px;
    }
    :is(.restart, .fault) span {
      overflow: hidden;
      text-overflow: ellipsis;
    }
    @container bar (max-width: 620px) {
      .bar {
        gap: 4px;
        padding: 0 8px;
        justify-content: end;
      }
      /* The picture shows the cut links. The words stay for screen readers. */
      .state {
        position: absolute;
        width: 1px;
        height: 1px;
        overflow: hidden;
        clip-path: inset(50%);
      }
      button {
        min-width: 44px;
        padding: 0 8px;
        font-size: 12px;
        line-height: 1.15;
        white-space: normal;
      }
      .fault {
        flex: 0 1 auto;
      }
      .restart {
        flex: none;
        width: 66px;
      }
    }
    @container bar (max-width: 340px) {
      button {
        padding: 0 2px;
      }
    }
  `;

  @property({ attribute: false }) view: View | null = null;
  /** Without one, or if the run lacks that system, the run decides. */
  @property() system: System | null = null;
  /** Whether only the first fault and the repairs are offered. */
  @property({ type: Boolean }) brief = false;
  /** The label of a fault that has its button elsewhere. The menu still lists it. */
  @property() omits = "";
  @state() private isMenuOpen = false;
  @query("sb-fault-menu") private menu!: FaultMenu | null;
  @query(".more") private more!: HTMLElement | null;

  constructor() {
    super();
    // A lesson's task removes the buttons that it no longer allows.
    addFocusFallback(this, ".bar");
  }

  /** Opens the menu of all faults, or closes it if it is open. */
  async show(): Promise<void> {
    if (this.isMenuOpen) return this.menu?.close();
    if (this.more?.hidden || this.inert) return;
    const code = await unlessDismissed(tracked(import("./fault-menu.js"))).catch(this.connection.showError);
    if (code) this.isMenuOpen = true;
  }

  override render() {
    const { view } = this;
    if (!view) return html`<div class="bar"></div>`;
    const chosen = this.system ? faultsOf(view, this.system) : [];
    const allowed = this.connection.story?.allowed(view);
    const isOffered = (offer: Offer) => allowed?.accepts(offer) ?? true;
    const all = faultsOf(view).filter(isOffered);
    const main = chosen.length > 0 ? chosen : faultsOf(view, mainSystemOf(view.frame));
    const needsMenu = !allowed || all.length > 2 || allowed.some("flush", "reseed");
    const faults = (needsMenu ? main.filter(isOffered) : all).filter(({ label }) => label !== this.omits);
    const button = (offer: Offer, classes: string) => drawOffer(offer, this.connection, classes);
    const repair = (offer: Offer, classes: string) => (isOffered(offer) ? button(offer, classes) : nothing);
    return html`<div class="bar" role="group" tabindex="-1" aria-label="Break and repair">
      <div class="state"><p class="warn">${view.frame.dropping ? "The next reply will be dropped" : networkInWords(view.frame)}</p></div>
      ${repair(heal(view), "repair")} ${repair(restart(view), "repair restart")}
      ${faults.slice(0, this.brief ? 1 : undefined).map((fault) => button(fault, "fault"))}
      <button class="more" ?hidden=${this.brief || !needsMenu} aria-haspopup="menu" aria-expanded=${this.isMenuOpen}
        title="Further faults, and repairs (f)" @click=${this.show}
        ><span>More faults <span aria-hidden="true">▾</span></span></button>
      </div>
      ${
        this.isMenuOpen
          ? html`<sb-fault-menu .view=${view} .isOffered=${isOffered} .opener=${this.more} .choose=${this.#choose}
              @sb-close=${this.#onMenuClosed}></sb-fault-menu>`
          : nothing
      }`;
  }

  readonly #choose = ({ effect }: Offer) => {
    if (effect) void applyOffer(effect, this.connection, this);
  };

  #onMenuClosed() {
    this.isMenuOpen = false;
  }
}

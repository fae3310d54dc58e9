// The link to the moment shown as a QR code, so that the audience of a presentation can open the run.

import { encode, isReachable, MAX_QR_LENGTH, PREFIX } from "@splitbrain/shared/link.js";
import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { clock, type Timer } from "../../engine/clock.js";
import { withPlace } from "../../model/places.js";
import { Panel } from "../../ui/panel.js";
import type { Qr } from "../../ui/qr.js";
import "../../ui/qr.js";

/** The time for which a moment must be shown before its link is made, in milliseconds. */
const REST_MS = 500;

@customElement("sb-moment-code")
export class MomentCode extends Panel {
  static override styles = css`
    sb-qr {
      width: 72px;
    }
    p {
      max-width: 200px;
      margin: 0;
      font-size: 12px;
      line-height: 14px;
    }
  `;

  /** The system that the presentation shows. The link opens in its place. */
  @property({ attribute: false }) system: string | null = null;

  /** Empty until it is made. */
  @state() private link = "";
  @state() private isAskedFor = false;
  @query("sb-qr") private qr!: Qr | null;
  /** The moment whose link is there or being made. */
  #linkedMoment = "";
  #timer: Timer | undefined;

  get isLarge(): boolean {
    return Boolean(this.qr?.large);
  }

  /** Enlarges or shrinks the code. If there is none, shows or hides the reason. */
  toggle(): void {
    if (this.qr) this.qr.large = !this.qr.large;
    else this.isAskedFor = !this.isAskedFor;
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    clock.cancel(this.#timer);
  }

  /** The reason why there is no code; empty if there is one. */
  get #whyNone(): string {
    if (!isReachable(location)) return "No QR code: this page runs on this computer only, and phones cannot reach it.";
    if (this.link.length > MAX_QR_LENGTH)
      return "No QR code: the run is too long for one. Press s, and share it as a file.";
    return "";
  }

  override render() {
    const why = this.#whyNone;
    if (why) return this.isAskedFor ? html`<p class="warn" role="status">${why}</p>` : nothing;
    return this.link ? html`<sb-qr .address=${this.link}></sb-qr>` : nothing;
  }

  protected override updated() {
    const { at, step, branch } = this.view.frame.moment;
    const moment = this.connection.playing ? "" : `${this.view.opened} ${branch} ${step} ${at}`;
    if (moment === this.#linkedMoment || !isReachable(location)) return;
    this.#linkedMoment = moment;
    clock.cancel(this.#timer);
    if (moment) this.#timer = clock.after(REST_MS, () => void this.#makeLink(moment));
  }

  async #makeLink(moment: string): Promise<void> {
    const saved = await this.connection.savedRun().catch(() => null);
    const savedRun = saved && withPlace(saved, this.system);
    // A run that is too long for a link is too long for a code as well.
    const code = savedRun === null ? "" : await encode(savedRun).catch(() => "-".repeat(MAX_QR_LENGTH));
    if (moment === this.#linkedMoment) this.link = code && `${location.origin}${location.pathname}${PREFIX}${code}`;
  }
}

// The dialog that chooses what is in the editor: one of the user's own protocols, an example or a challenge.

import { errorText } from "@splitbrain/shared/format.js";
import { type CSSResultGroup, css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Dialog } from "../../../ui/dialog.js";
import { savedProtocol } from "./drafts.js";
import { type Example, loadExamples } from "./examples.js";
import type { WorkshopLayout } from "./layout.js";
import "./own-protocols.js";
import { tracked } from "../../../engine/clock.js";
import { CHALLENGE, STARTER, sourceNamed } from "./sources.js";

interface Entry {
  readonly key: string;
  readonly title: string;
  readonly about: string;
  /** A few words beside the title. */
  readonly note?: string;
}

@customElement("sb-protocol-menu")
export class ProtocolMenu extends Dialog {
  static override styles: CSSResultGroup = [
    Dialog.styles,
    css`
      dialog {
        width: min(1040px, 100vw - 24px);
      }
      ul {
        display: grid;
        grid-template-columns: repeat(auto-fill, minmax(min(230px, 100%), 1fr));
        gap: 6px;
      }
      li {
        display: flex;
      }
      .entry {
        flex: 1;
        min-width: 0;
        display: grid;
        place-content: start stretch;
        gap: 1px;
        padding: 6px 12px;
        white-space: normal;
        text-align: left;
        overflow-wrap: anywhere;
      }
      .entry[aria-current="true"] {
        border-color: var(--accent);
        box-shadow: inset 0 0 0 1px var(--accent);
      }
    `,
  ];

  protected readonly heading = "Choose a protocol";
  @property({ attribute: false }) layout!: WorkshopLayout;
  @state() private examples: readonly Example[] = [];
  @state() private challenges: readonly Entry[] = [];
  @state() private credit = "";
  @state() private problem = "";

  override show() {
    this.problem = "";
    super.show();
    this.#fetchEntries().catch((error: unknown) => {
      this.problem = errorText(error);
    });
  }

  /** Ignores the Enter key, which in other dialogs clicks the primary button. This dialog has no default choice. */
  protected override enter() {}

  async #fetchEntries() {
    this.examples = (await loadExamples()).protocols;
    const [{ CHALLENGES, credit }, { levelsPassed }] = await Promise.all([
      tracked(import("./challenges/challenges.js")),
      tracked(import("./challenges/progress.js")),
    ]);
    this.credit = credit;
    this.challenges = CHALLENGES.map((challenge) => {
      const passed = levelsPassed(challenge);
      const all = challenge.levels.length;
      const note = passed === 0 ? "" : passed === all ? "✓ passed" : `${passed} of ${all} passed`;
      return { key: CHALLENGE + challenge.name, title: challenge.title, about: challenge.about, note };
    });
  }

  protected body() {
    const examples = this.examples.map(({ name, title, about }) => ({ key: name, title, about }));
    return html`${this.problem ? html`<p class="warn" role="alert">${this.problem}</p>` : nothing}
      <sb-own-protocols .workshop=${this.layout.workshop} .examples=${this.examples} @opened=${() => this.close()}
        @choose=${(event: CustomEvent<string>) => this.#choose(event.detail)}></sb-own-protocols>
      ${this.#group("Example protocols: read, run and break", examples)}
      ${this.#group("Challenges: write a protocol, and test it", this.challenges)}
      <p class="fine">${this.credit} What you write in each of these is kept in this browser.</p>`;
  }

  /** Draws a heading with its list of entries; nothing if there are none. */
  #group(heading: string, entries: readonly Entry[]) {
    if (entries.length === 0) return nothing;
    return html`<div><h3>${heading}</h3><ul>${entries.map((entry) => this.#entry(entry))}</ul></div>`;
  }

  #entry({ key, title, about, note }: Entry) {
    const isOpen = key === this.layout.workshop.source?.key;
    const draft = savedProtocol(key);
    const notes = [note, draft && draft.text !== draft.original && "edited"].filter(Boolean).join(", ");
    return html`<li><button class="entry" aria-current=${isOpen} @click=${() => this.#choose(key)}>
        <span><b>${title}</b> ${notes ? html`<span class="fine">· ${notes}</span>` : nothing}</span> <span class="fine">${about}</span></button></li>`;
  }

  /** Closes the dialog and opens the protocol with this key in the editor. A notice shows any error. */
  async #choose(key: string) {
    this.close();
    try {
      // The stage runs `STARTER` if no version of the chosen protocol can run.
      await this.layout.workshop.open(await sourceNamed(key), STARTER);
    } catch (error) {
      this.connection.showError(error);
    }
  }
}

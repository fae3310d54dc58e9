// The dialog that chooses what is in the editor: an example, the starter, a challenge, a file, or an earlier text of the user.

import { errorText } from "@splitbrain/shared/format.js";
import { type CSSResultGroup, css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Dialog } from "../../ui/dialog.js";
import { download, fileOf } from "../../ui/dom/dom.js";
import { drawFileButton } from "../../ui/files/button.js";
import { protocolDraft, savedProtocol, savedUnder } from "./drafts.js";
import { loadExamples } from "./examples.js";
import type { WorkshopLayout } from "./layout.js";
import { CHALLENGE, fileNameOf, OWN, STARTER, sourceNamed } from "./sources.js";
import { openFile } from "./workshop.js";

const FILE_BUTTON = {
  label: "Open a file…",
  title: "Put a JavaScript file into the editor",
  name: "Protocol file",
  accept: ".js,text/javascript",
};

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
        gap: 4px;
      }
      .entry {
        flex: 1;
        min-width: 0;
        display: grid;
        place-content: start stretch;
        gap: 1px;
        padding: 7px 11px;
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
  @state() private examples: readonly Entry[] = [];
  @state() private challenges: readonly Entry[] = [];
  @state() private credit = "";
  @state() private problem = "";
  @state() private keyToDelete: string | null = null;

  override show() {
    this.problem = "";
    this.keyToDelete = null;
    super.show();
    this.#fetchEntries().catch((error: unknown) => {
      this.problem = errorText(error);
    });
  }

  /** Ignores the Enter key, which in other dialogs clicks the primary button. This dialog has no default choice. */
  protected override enter() {}

  async #fetchEntries() {
    const { protocols } = await loadExamples();
    this.examples = protocols.map(({ name, title, about }) => ({ key: name, title, about }));
    const [{ CHALLENGES, credit }, { levelsPassed }] = await Promise.all([
      import("./challenges.js"),
      import("./challenge-progress.js"),
    ]);
    this.credit = credit;
    this.challenges = CHALLENGES.map((challenge) => {
      const [passed, all] = [levelsPassed(challenge), challenge.levels.length];
      const note = passed === 0 ? "" : passed === all ? "✓ passed" : `${passed} of ${all} passed`;
      return { key: CHALLENGE + challenge.name, title: challenge.title, about: challenge.about, note };
    });
  }

  /** Draws the content of the dialog: the buttons for files, and the three groups of protocols. */
  protected body() {
    const starter = { ...STARTER, about: "Begin with a dozen lines that show the structure." };
    const own = savedUnder(OWN).map(({ key, title, at }) => ({
      key,
      title,
      about: `Changed on ${new Date(at).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" })}`,
    }));
    return html`${this.problem ? html`<p class="hold" role="alert">${this.problem}</p>` : nothing}
      <div class="row">
        ${drawFileButton(FILE_BUTTON, (event) => this.#openFile(event))}
        <button title="Download the text in the editor" @click=${this.#save}>Save as a file</button>
      </div>
      ${this.#group("Your own", [starter, ...own])} ${this.#group("Example protocols: read, run and break", this.examples)}
      ${this.#group("Challenges: write a protocol, and test it", this.challenges)}
      <p class="fine">${this.credit} What you write in each of these is kept in this browser.</p>`;
  }

  /** Draws a heading with its list of entries; nothing if there are none. */
  #group(heading: string, entries: readonly Entry[]) {
    if (entries.length === 0) return nothing;
    return html`<div><h3>${heading}</h3><ul>${entries.map((entry) => this.#entry(entry))}</ul></div>`;
  }

  /** Draws the button that opens one protocol. A text of the user that is not open also gets a Delete button. */
  #entry({ key, title, about, note }: Entry) {
    const isOwn = key.startsWith(OWN);
    const isOpen = key === this.layout.workshop.source?.key;
    const draft = isOwn ? null : savedProtocol(key);
    const notes = [note, draft && draft.text !== draft.original && "edited"].filter(Boolean).join(", ");
    /** Asks for confirmation at the first click, and deletes the draft at the second. */
    const forget = () => {
      if (this.keyToDelete === key) protocolDraft(key).delete();
      this.keyToDelete = this.keyToDelete === key ? null : key;
    };
    return html`<li><button class="entry" aria-current=${isOpen} @click=${() => this.#choose(key)}>
        <span><b>${title}</b> ${notes ? html`<span class="fine">· ${notes}</span>` : nothing}</span> <span class="fine">${about}</span></button>
      ${
        isOwn && !isOpen
          ? html`<button class="danger" title="Remove “${title}” from this browser"
            @click=${forget}>${this.keyToDelete === key ? "Really?" : "Delete"}</button>`
          : nothing
      }</li>`;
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

  /** Opens the chosen file in the editor. If that fails, the dialog stays open and says why. */
  async #openFile(event: Event) {
    const file = fileOf(event);
    if (!file) return;
    try {
      await openFile(this.connection, file);
      this.close();
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  #save() {
    const { source, text } = this.layout.workshop;
    if (source) download(fileNameOf(source), [text], "text/javascript");
  }
}

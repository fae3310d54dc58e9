// The protocol in the editor: its source, its text, and the draft that stores them.

import type { Connection } from "../../engine/connection.js";
import type { Draft } from "../../ui/drafts/draft.js";
import {
  keepLastCode,
  keepLastKey,
  lastCode,
  lastKey,
  protocolDraft,
  type SavedProtocol,
  savedProtocol,
  type Version,
} from "./drafts.js";
import { draftKeyOf, OWN, ownSource, type Source, sourceNamed } from "./sources.js";

export class ProtocolDocument {
  /** Both are null until a protocol is open. */
  source: Source | null = null;
  draft: Draft | null = null;
  /** Whether the source was opened by its name or from a file, and did not come with a run. */
  isChosen = false;
  nodes = 3;
  /** The version on the stage. */
  working: Version = { code: "", whole: "", nodes: 0 };

  constructor(private readonly connection: Connection) {}

  get text(): string {
    return this.draft?.text ?? "";
  }

  /** Whether the stage runs the text in the editor. */
  get isCurrent(): boolean {
    return this.text === this.working.code && this.nodes === this.working.nodes;
  }

  saved(source: Source): SavedProtocol | null {
    return savedProtocol(draftKeyOf(source, this.connection.draftScope));
  }

  load(source: Source, nodes: number): void {
    const { draftScope } = this.connection;
    const draft = protocolDraft(draftKeyOf(source, draftScope));
    draft.original = source.code;
    draft.reload();
    Object.assign(this, { source, draft, nodes });
    if (!draftScope) keepLastKey(source.key);
  }

  /** Returns the source for code that came with a run: the last source if the code belongs to it, or else a new one. */
  async sourceOf(code: string, nodes: number): Promise<Source> {
    const key = this.connection.draftScope ? null : lastKey();
    const lastSource = this.source ?? (key === null ? null : await sourceNamed(key).catch(() => null));
    const draft = lastSource && this.saved(lastSource);
    const runsDraft = draft?.working.code === code || (!this.source && key !== null && code === lastCode(key));
    // A story of the open protocol runs the original, and the user's changes stay in the editor.
    const isFromLastSource = runsDraft || (lastSource?.code === code && (!draft || this.connection.story !== null));
    return lastSource && isFromLastSource ? lastSource : ownSource(code, nodes);
  }

  edit(text: string): void {
    this.draft?.edit(text, this.#entryFor(text));
  }

  /** Replaces the text, and sets the user's own text aside. */
  replace(text: string): void {
    this.draft?.replace(text, this.#entryFor(text));
  }

  /** Stores `working` with the draft, as the last version that ran. */
  saveWorking(): void {
    this.edit(this.text);
    if (this.source && !this.connection.draftScope)
      keepLastCode(this.source.key, this.draft?.isSaved ? this.working.code : "");
  }

  /** Returns the entry in which `text` is stored. An unchanged example or link needs none, but a file does. */
  #entryFor(text: string): string | null {
    const { source, nodes, working } = this;
    if (!source) return null;
    const isUnchanged = text === source.code && nodes === source.nodes;
    const isListed = source.key.startsWith(OWN) && (this.isChosen || this.draft?.entry !== null);
    if (isUnchanged && !isListed) return null;
    const saved: SavedProtocol = { title: source.title, original: source.code, text, nodes, working, at: Date.now() };
    return JSON.stringify(saved);
  }
}

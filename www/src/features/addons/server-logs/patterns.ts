// The user's log patterns. This browser keeps them for later logs.
// The draft is the text in the editor. Until the user asks for it, the logs are read with the text from before the
// typing.

import type { Draft } from "../../../ui/drafts/draft.js";
import { draftAt } from "../../../ui/drafts/store.js";

const KEY = "splitbrain.log-lesson";

/** The text in the editor, and the one that the logs are read with. */
interface Texts {
  readonly typed: string;
  readonly used: string;
}

export class LogPatterns {
  readonly draft: Draft = draftAt(KEY, (entry) => textsIn(entry).typed);
  /** The text that the logs are read with. */
  text = textsIn(this.draft.entry ?? "").used;
  /** The changes of this visit, the latest last, each with the text before it. */
  readonly #changes: { readonly before: string; readonly wasTyped: boolean }[] = [];

  /** Whether the editor has a text that the logs are not read with. */
  get isEdited(): boolean {
    return this.draft.text !== this.text;
  }

  get canUndo(): boolean {
    return this.#changes.length > 0;
  }

  /** The number of its lines that are no comments. */
  get size(): number {
    return linesOf(this.text).filter((line) => !line.startsWith("#")).length;
  }

  edit(typed: string): void {
    this.draft.edit(typed, entryOf({ typed, used: this.text }));
  }

  /** Puts another version into the editor. The text that is there is set aside. */
  replace(typed: string): void {
    this.draft.replace(typed, entryOf({ typed, used: this.text }));
  }

  /** Takes a text that the engine has accepted. */
  set(text: string): void {
    if (text === this.text) return;
    const wasTyped = text === this.draft.text;
    this.#changes.push({ before: this.text, wasTyped });
    this.#use(text, this.isEdited && !wasTyped);
  }

  undo(): void {
    const change = this.#changes.pop();
    if (change) this.#use(change.before, this.isEdited || change.wasTyped);
  }

  /** Returns the text with those lines of `more` that it does not have yet. */
  with(more: string): string {
    const known = new Set(linesOf(this.text));
    const added = linesOf(more).filter((line) => !known.has(line));
    return added.length === 0 ? this.text : `${[this.text.trimEnd(), ...added].join("\n").trimStart()}\n`;
  }

  /**
   * Reads the logs with `text` from now on, and puts it into the editor. `dropsTyping` says that this would lose
   * something typed.
   */
  #use(text: string, dropsTyping: boolean): void {
    this.text = text;
    if (dropsTyping) this.replace(text);
    else this.edit(text);
  }
}

/** A text that is in use is stored as it is. No valid pattern is JSON, so the two formats cannot be confused. */
const entryOf = (texts: Texts): string | null =>
  texts.typed === texts.used ? texts.used || null : JSON.stringify(texts);

function textsIn(entry: string): Texts {
  try {
    const { typed, used } = JSON.parse(entry) as Texts;
    if (typeof typed === "string" && typeof used === "string") return { typed, used };
  } catch {
    // The entry is the text itself.
  }
  return { typed: entry, used: entry };
}

const linesOf = (text: string) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);

// The lesson: lines of text that say what the sentences of a user's logs mean. This browser keeps it for later logs.

import { store, stored } from "../dom/storage.js";

const KEY = "splitbrain.log-lesson";

export class Lesson {
  text = stored(KEY) ?? "";
  /** The texts that it had in this visit, the latest last. */
  readonly #earlier: string[] = [];

  get canUndo(): boolean {
    return this.#earlier.length > 0;
  }

  /** The number of its lines that are no comments. */
  get size(): number {
    return linesOf(this.text).filter((line) => !line.startsWith("#")).length;
  }

  set(text: string): void {
    if (text === this.text) return;
    this.#earlier.push(this.text);
    this.#keep(text);
  }

  undo(): void {
    this.#keep(this.#earlier.pop() ?? this.text);
  }

  /** Returns the text with those lines of `more` that it does not have yet. */
  with(more: string): string {
    const known = new Set(linesOf(this.text));
    const added = linesOf(more).filter((line) => !known.has(line));
    return added.length === 0 ? this.text : `${[this.text.trimEnd(), ...added].join("\n").trimStart()}\n`;
  }

  #keep(text: string): void {
    this.text = text;
    store(KEY, text);
  }
}

const linesOf = (text: string) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);

// The lines that were typed into a console, for the up and down arrows. Refused lines are kept too, so that they can be
// corrected.

const MAX_LINES = 100;

export class LineHistory {
  /** Oldest first. */
  readonly #lines: string[] = [];
  /** The index of the line shown; null for a new line. */
  #index: number | null = null;
  /** The new line, saved while the user browses. */
  #draft = "";

  add(line: string): void {
    if (line.trim() !== "" && this.#lines.at(-1) !== line) this.#lines.push(line);
    if (this.#lines.length > MAX_LINES) this.#lines.shift();
    this.stopBrowsing();
  }

  stopBrowsing(): void {
    this.#index = null;
  }

  /** Returns the line before (-1) or after (1) the one that is `shown`. */
  browse(by: -1 | 1, shown: string): string {
    if (this.#index === null) this.#draft = shown;
    const index = Math.max(0, (this.#index ?? this.#lines.length) + by);
    this.#index = index < this.#lines.length ? index : null;
    return this.#lines[index] ?? this.#draft;
  }
}

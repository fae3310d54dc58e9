// Keeps a value that seldom changes out of the answers, as long as the page has it.

import type { Versioned } from "./contract.js";

export class Versions<T> {
  #json = "";
  #version = 0;

  /** Returns the value with its version; undefined if the page has that version. A page without any passes 0. */
  unlessKnown(known: number, value: T): Versioned<T> | undefined {
    const json = JSON.stringify(value);
    if (json !== this.#json) this.#version++;
    this.#json = json;
    return known === this.#version ? undefined : { version: this.#version, value };
  }
}

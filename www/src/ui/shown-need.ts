// Tells the connection what an element needs from the engine, for as long as the element is in the page.

import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { Connection } from "../engine/connection.js";
import type { Need } from "../engine/needs.js";

type Host = ReactiveControllerHost & { readonly connection: Connection; readonly isConnected: boolean };

export class ShownNeed implements ReactiveController {
  /** The connection that knows the need. */
  #told: Connection | null = null;

  /** An element whose need never changes gives it here. */
  constructor(
    private readonly host: Host,
    private need: Need | null = null,
  ) {
    host.addController(this);
  }

  /** Replaces the element's need; null ends it. */
  declare(need: Need | null): void {
    this.need = need;
    if (this.host.isConnected) this.#tell();
  }

  hostConnected(): void {
    this.#tell();
  }

  /** An element can get its connection after it was inserted, and can get another one later. */
  hostUpdate(): void {
    if (this.host.isConnected && this.#told !== this.host.connection) this.#tell();
  }

  hostDisconnected(): void {
    this.#told?.need(this, null);
    this.#told = null;
  }

  #tell(): void {
    const connection: Connection | undefined = this.host.connection;
    if (connection !== this.#told) this.#told?.need(this, null);
    this.#told = connection ?? null;
    this.#told?.need(this, this.need);
  }
}

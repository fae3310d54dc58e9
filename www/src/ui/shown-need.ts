// Tells the connection what an element needs from the engine, for as long as the element is in the page.

import type { ReactiveController, ReactiveControllerHost } from "lit";
import type { Connection } from "../engine/connection.js";
import type { Need } from "../engine/needs.js";

type Host = ReactiveControllerHost & { readonly connection: Connection; readonly isConnected: boolean };

export class ShownNeed implements ReactiveController {
  /** The connection that knows the need. */
  #declaredTo: Connection | null = null;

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
    if (this.host.isConnected) this.#declare();
  }

  hostConnected(): void {
    this.#declare();
  }

  /** An element can get its connection after it was inserted, and can get another one later. */
  hostUpdate(): void {
    if (this.host.isConnected && this.#declaredTo !== this.host.connection) this.#declare();
  }

  hostDisconnected(): void {
    this.#declaredTo?.need(this, null);
    this.#declaredTo = null;
  }

  #declare(): void {
    const connection: Connection | undefined = this.host.connection;
    if (connection !== this.#declaredTo) this.#declaredTo?.need(this, null);
    this.#declaredTo = connection ?? null;
    this.#declaredTo?.need(this, this.need);
  }
}

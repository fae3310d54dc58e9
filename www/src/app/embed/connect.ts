// The cluster in a frame of another site, used like an element of this page.

import type { Cluster } from "splitbrain/element";
import { type FromFrame, messageOf, type ToFrame } from "./messages.js";

const connectedFrames = new WeakMap<HTMLIFrameElement, Frame>();

/** Returns an object that sends commands to the cluster in an iframe and emits its events. Each iframe has only one. */
export function connect(frame: HTMLIFrameElement): Cluster {
  const one = connectedFrames.get(frame) ?? new Frame(frame);
  connectedFrames.set(frame, one);
  return one;
}

class Frame extends EventTarget implements Cluster {
  readonly #frame: HTMLIFrameElement;
  readonly #pendingCommands = new Map<number, (error: string | null) => void>();
  #lastCommandId = 0;
  #resolveReady: () => void = () => {};
  #ready = this.#untilReady();
  #isReady = false;

  /** Starts to listen to the iframe, and greets it. The iframe answers "ready" when it can take commands. */
  constructor(frame: HTMLIFrameElement) {
    super();
    this.#frame = frame;
    window.addEventListener("message", this.#onMessage);
    // If the frame is still loading, it does not hear this, and says by itself when it has loaded.
    this.#post({ splitbrain: "hello" });
  }

  /**
   * Sends a command such as `crash leader` to the iframe, and waits until it is done. Rejects with the iframe's error.
   */
  async do(command: string): Promise<void> {
    // A frame that loads lazily does so now.
    this.#frame.loading = "eager";
    await this.#ready;
    const id = ++this.#lastCommandId;
    const error = await new Promise<string | null>((done) => {
      this.#pendingCommands.set(id, done);
      this.#post({ splitbrain: "do", id, command });
    });
    if (error !== null) throw new Error(error);
  }

  #untilReady(): Promise<void> {
    return new Promise((ready) => {
      this.#resolveReady = ready;
    });
  }

  /** Sends a message to the iframe, whatever its origin. */
  #post(message: ToFrame) {
    this.#frame.contentWindow?.postMessage(message, "*");
  }

  /** Handles a message from the iframe. If the iframe has left the page, removes this listener instead. */
  readonly #onMessage = (event: MessageEvent) => {
    if (!this.#frame.isConnected) {
      window.removeEventListener("message", this.#onMessage);
      connectedFrames.delete(this.#frame);
      return;
    }
    const message = event.source === this.#frame.contentWindow ? messageOf<FromFrame>(event) : null;
    switch (message?.splitbrain) {
      case "loaded":
        for (const done of this.#pendingCommands.values()) done("the frame was reloaded");
        this.#pendingCommands.clear();
        // Commands that wait for the first load must go on waiting for the same promise.
        if (this.#isReady) this.#ready = this.#untilReady();
        this.#isReady = false;
        return this.#post({ splitbrain: "hello" });
      case "ready":
        this.#isReady = true;
        return this.#resolveReady();
      case "done":
        this.#pendingCommands.get(message.id)?.(message.error);
        this.#pendingCommands.delete(message.id);
        return;
      case "event":
        this.dispatchEvent(new CustomEvent(message.name, { detail: message.detail }));
        return;
      case "height":
        this.#frame.style.height = `${message.height}px`;
    }
  };
}

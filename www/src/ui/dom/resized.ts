// Tells an element its size whenever that changes, while the element is in the page.

import type { ReactiveController, ReactiveControllerHost } from "lit";

export class Resized implements ReactiveController {
  static readonly #connected = new Set<Resized>();

  /** Tells all elements their sizes now. A browser reports none in a frame of another site that is out of sight. */
  static measureAll(): void {
    for (const one of Resized.#connected)
      if (one.#host.offsetWidth > 0) one.onResize(one.#host.offsetWidth, one.#host.offsetHeight);
  }

  readonly #host: ReactiveControllerHost & HTMLElement;
  readonly #observer: ResizeObserver;

  /**
   * `onResize` is called with the width and the height of `host` in pixels after each change, unless the width is 0.
   */
  constructor(
    host: ReactiveControllerHost & HTMLElement,
    private readonly onResize: (width: number, height: number) => void,
  ) {
    this.#host = host;
    this.#observer = new ResizeObserver((entries) => {
      // On a slide that is scaled, this is the size before that.
      const size = entries.at(-1)?.borderBoxSize[0];
      if (size && size.inlineSize > 0) onResize(size.inlineSize, size.blockSize);
    });
    host.addController(this);
  }

  hostConnected() {
    Resized.#connected.add(this);
    this.#observer.observe(this.#host);
  }

  hostDisconnected() {
    Resized.#connected.delete(this);
    this.#observer.disconnect();
  }
}

// Tells an element its size whenever that changes, while the element is in the page.

import type { ReactiveController, ReactiveControllerHost } from "lit";

export class Resized implements ReactiveController {
  readonly #host: ReactiveControllerHost & Element;
  readonly #observer: ResizeObserver;

  /** `onResize` is called with the width and the height of `host` in pixels after each change, unless the width is 0. */
  constructor(host: ReactiveControllerHost & Element, onResize: (width: number, height: number) => void) {
    this.#host = host;
    this.#observer = new ResizeObserver((entries) => {
      // On a slide that is scaled, this is the size before that.
      const size = entries.at(-1)?.borderBoxSize[0];
      if (size && size.inlineSize > 0) onResize(size.inlineSize, size.blockSize);
    });
    host.addController(this);
  }

  hostConnected() {
    this.#observer.observe(this.#host);
  }

  hostDisconnected() {
    this.#observer.disconnect();
  }
}

// The base of the objects that hold the page's state, each for one concern.

import type { Page } from "../page.js";

export abstract class Controller {
  constructor(readonly page: Page) {}
}

/** Makes a change of a controller's field redraw the page, as Lit's `@state` does for a field of the page itself. */
export function redraws(prototype: Controller, name: string): void {
  const values = new WeakMap<Controller, unknown>();
  Object.defineProperty(prototype, name, {
    get(this: Controller) {
      return values.get(this);
    },
    set(this: Controller, value: unknown) {
      if (Object.is(value, values.get(this))) return;
      values.set(this, value);
      this.page.requestUpdate();
    },
  });
}

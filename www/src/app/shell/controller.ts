// The base of the objects that hold a workspace's state, each for one concern.

import type { Workspace } from "../workspace.js";

export abstract class Controller {
  constructor(readonly workspace: Workspace) {}
}

/**
 * Makes a change of a controller's field redraw the workspace, as Lit's `@state` does for a field of the element
 * itself.
 */
export function redraws(prototype: Controller, name: string): void {
  const values = new WeakMap<Controller, unknown>();
  Object.defineProperty(prototype, name, {
    get(this: Controller) {
      return values.get(this);
    },
    set(this: Controller, value: unknown) {
      if (Object.is(value, values.get(this))) return;
      values.set(this, value);
      this.workspace.requestUpdate();
    },
  });
}

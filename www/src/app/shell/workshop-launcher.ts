// Shows the workshop while the run has a protocol. Its code is downloaded with the first such run.

import type { WorkshopLayout } from "../../features/addons/workshop/layout.js";
import type { View } from "../../model/view.js";
import { Controller, redraws } from "./controller.js";
import { loadWorkshop } from "./load-later.js";

export class WorkshopLauncher extends Controller {
  /** What is shown around the stage; null while the run has no protocol. */
  @redraws layout: WorkshopLayout | null = null;
  #loaded: Promise<WorkshopLayout> | null = null;
  #hasProtocol = false;

  /** Shows or hides the workshop if the run has gained or lost a protocol. */
  async follow(view: View): Promise<void> {
    if (Boolean(view.config.protocol) === this.#hasProtocol) return;
    const { workspace } = this;
    this.#hasProtocol = !this.#hasProtocol;
    try {
      this.#loaded ??= loadWorkshop().then(({ WorkshopLayout }) => new WorkshopLayout(workspace, workspace.connection));
      const layout = await this.#loaded;
      this.layout = this.#hasProtocol ? layout : null;
    } catch (error) {
      this.#loaded = null;
      workspace.connection.showError(error);
    }
  }
}

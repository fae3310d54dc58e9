// Shows the workshop while the run has a protocol. Its code is downloaded with the first such run.

import type { WorkshopLayout } from "../../features/workshop/layout.js";
import { PROTOCOL } from "../../model/fragments.js";
import type { View } from "../../model/view.js";
import { wantsDetails } from "../../ui/visitor.js";
import { Controller, redraws } from "./controller.js";
import { loadWorkshop } from "./load-later.js";

export class WorkshopLauncher extends Controller {
  /** What is shown around the stage; null while the run has no protocol. */
  @redraws layout: WorkshopLayout | null = null;
  #loaded: Promise<WorkshopLayout> | null = null;
  #hasProtocol = false;

  /** Opens the workshop, with Paxos as the example to begin with. */
  readonly open = () => void this.page.router.open(`${PROTOCOL}paxos`);

  /** Shows or hides the workshop if the run has gained or lost a protocol. A protocol opens in the simple view. */
  async follow(view: View): Promise<void> {
    if (Boolean(view.config.protocol) === this.#hasProtocol) return;
    const { page } = this;
    this.#hasProtocol = !this.#hasProtocol;
    try {
      this.#loaded ??= loadWorkshop().then(({ WorkshopLayout }) => new WorkshopLayout(page, page.connection));
      const layout = await this.#loaded;
      this.layout = this.#hasProtocol ? layout : null;
      if (page.parts.all) page.setSmall(this.#hasProtocol || !wantsDetails(), { remember: false });
    } catch (error) {
      this.#loaded = null;
      page.connection.showError(error);
    }
  }
}

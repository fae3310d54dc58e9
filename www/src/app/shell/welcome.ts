// How a visit begins: the welcome screen for a new visitor, and the offer of the next lesson for a returning one.

import { OWN_RAFT } from "../../model/fragments.js";
import type { Tab } from "../../model/parts.js";
import type { View } from "../../model/view.js";
import { noteVisit } from "../../ui/visitor.js";
import { Controller, redraws } from "./controller.js";
import { drawWelcome } from "./headline.js";

export class Welcome extends Controller {
  @redraws isShown = false;
  @redraws offeredLesson: string | null = null;

  draw(view: View | null) {
    const { page } = this;
    return drawWelcome(view, {
      learn: this.openNextLesson,
      test: () => {
        page.router.hash = location.hash = OWN_RAFT;
        this.leave("labs");
      },
      write: page.workshop.open,
      logs: () => void page.logs.open(),
      play: () => this.leave(),
    });
  }

  /** Closes the welcome screen, remembers the visit, and opens the panel `tab` if one is given. */
  leave(tab: Tab | null = null): void {
    noteVisit();
    this.isShown = false;
    if (tab) void this.page.panels.open(tab);
  }

  /** Opens the first lesson that is not done. */
  readonly openNextLesson = async () => {
    try {
      await (await import("./later.js")).goOn(this.page.connection);
      this.offeredLesson = null;
    } catch (error) {
      this.page.connection.showError(error);
    }
  };

  readonly declineLesson = () => {
    this.offeredLesson = null;
  };
}

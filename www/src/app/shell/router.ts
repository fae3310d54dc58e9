// Decides which run the page opens: the one before a reload, the one in a link, or a new one.

import { OWN_RAFT } from "../../model/fragments.js";
import { isFirstVisit } from "../../ui/visitor.js";
import { isLink, linkOf, openLink } from "./address.js";
import { Controller } from "./controller.js";
import { restoreRun, saveRun } from "./reload.js";

export class Router extends Controller {
  /** The fragment of the address whose run or story was opened last. */
  hash = location.hash;

  async openFirstRun(): Promise<void> {
    const { page } = this;
    const { connection } = page;
    const { all, panels } = page.parts;
    const isOwnRaft = all && location.hash === OWN_RAFT;
    page.panels.tab = isOwnRaft ? "labs" : (panels[0] ?? null);
    // A text about Raft has no use for the workers of MapReduce.
    const defaultConfig = all || panels.includes("mapreduce") ? {} : { workers: 0 };
    const isRestored = all && (await restoreRun(connection));
    // A visitor who opens a link came for that run.
    page.welcome.isShown = all && !isRestored && !isLink(page.link) && !isOwnRaft && isFirstVisit();
    try {
      if (page.first) await page.first(connection);
      else if (!isRestored && isLink(page.link)) await openLink(connection, page.link);
    } catch (error) {
      connection.showError(error);
    }
    // If a link does not open, the page still shows a running cluster.
    if (!connection.view)
      await connection
        .start(defaultConfig)
        .catch(() => connection.start(defaultConfig))
        .catch(() => {});
    if (!all && matchMedia("(prefers-reduced-motion: reduce)").matches) connection.pause();
  }

  /** Opens the story or the run that `story` names, in the syntax of the attribute `story`. A notice shows any error. */
  async open(story: string): Promise<void> {
    const { connection } = this.page;
    await openLink(connection, linkOf(story)).catch((error: unknown) => connection.showError(error));
    this.hash = location.hash;
  }

  /** Saves the run, so that a reload restores it. An embedded cluster saves nothing. */
  readonly saveForReload = () => {
    if (this.page.parts.all) saveRun(this.page.connection, this.hash);
  };
}

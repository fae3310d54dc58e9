// The places that have no run of their own. Each fills the room below the navigation, and its code is downloaded at the
// first visit.

import { html, type TemplateResult } from "lit";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import type { FullPage } from "../../model/places.js";
import type { Theme } from "../../ui/style/palette.js";
import type { Page } from "../page.js";

interface Context {
  readonly page: Page;
  /** The connection of the lessons, which may have no run yet. If a story opens in it, the page goes to that story. */
  readonly connection: Connection;
  /** The run that was shown last, other than a lesson's. */
  readonly visited: Connection | null;
  /** The run that was shown last, even if it is a lesson's. */
  readonly shownLast: Connection | null;
  readonly theme: Theme;
  /** What follows the place's own address, such as `museum`. */
  readonly section: string;
}

interface Content {
  /** Is called at every visit, before `draw`. */
  load(section: string, page: Page): Promise<unknown>;
  draw(context: Context): TemplateResult;
}

const experiment = (name?: string): Content => ({
  load: () => tracked(import("../../features/analysis/experiment/page.js")),
  draw: ({ page, section }) => html`<sb-experiments .places=${page} .name=${name ?? section}></sb-experiments>`,
});

export const FULL_PAGES: Readonly<Record<FullPage, Content>> = {
  learn: {
    load: () => tracked(import("../../features/lessons/catalogue/catalogue.js")),
    draw: ({ page, connection, visited, section }) =>
      html`<sb-learn .connection=${connection} .bar=${connection.busy} .visited=${visited}
        .section=${section} .isReturn=${page.router.isReturn}></sb-learn>`,
  },
  drawing: {
    load: () => tracked(import("../../features/addons/log-questions/page.js")),
    draw: ({ connection, shownLast, section }) =>
      html`<sb-drawing .connection=${connection} .run=${shownLast} .section=${section}></sb-drawing>`,
  },
  practice: {
    load: () => tracked(import("../../features/addons/log-questions/practice.js")),
    draw: ({ connection, section }) => html`<sb-practice .connection=${connection} .section=${section}></sb-practice>`,
  },
  experiments: experiment(),
  elections: experiment("election-timeouts"),
  sort: experiment("sort"),
  logs: {
    // The section holds log patterns.
    load: async (section) =>
      void (await tracked(import("../../features/addons/server-logs/view.js"))).receive([], section),
    draw: ({ connection, theme }) => html`<sb-server-logs .connection=${connection} .theme=${theme}></sb-server-logs>`,
  },
  histories: {
    load: () => tracked(import("../../features/addons/histories/page.js")),
    draw: ({ theme, section }) => html`<sb-histories .theme=${theme} .section=${section}></sb-histories>`,
  },
};

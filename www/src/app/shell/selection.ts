// What the user has picked out of the run: a node or a message for the inspector, a traced operation, and highlighted
// log entries.

import { beforePaint, tracked } from "../../engine/clock.js";
import { followedOperation, type Highlight, highlightOf, type OperationRef } from "../../model/operation-trace.js";
import type { Selection } from "../../model/selection.js";
import type { View } from "../../model/view.js";
import { isNarrow } from "../../ui/dom/dom.js";
import { Controller, redraws } from "./controller.js";
import { loadLaterOrReport } from "./load-later.js";

export class SelectionState extends Controller {
  @redraws selected: Selection = null;
  /** The operation that the console, the picture and the timeline light up. */
  @redraws followed: OperationRef | null = null;
  @redraws highlight: Highlight | null = null;

  /** Stands in place of the run until another is opened, such as a failed job of a user's lab. */
  @redraws cover: unknown = null;

  /** Resolves when the open story's lines `select` and `follow` have taken effect. */
  storyApplied: Promise<void> = Promise.resolve();

  /** What the ring and the logs highlight: the highlight, or else the followed operation. */
  get shownHighlight(): Highlight | null {
    const operation =
      this.followed && followedOperation(this.workspace.connection.view?.operations ?? [], this.followed);
    return this.highlight ?? (operation ? highlightOf(operation) : null);
  }

  select(selection: Selection): void {
    const { connection } = this.workspace;
    if (this.selected && !selection && isNarrow()) this.workspace.scrollColumnTo("*");
    this.selected = selection;
    if (!selection) return;
    this.workspace.leaveHome();
    void loadLaterOrReport(connection).then(async (later) => {
      if (!later) return;
      await beforePaint();
      this.workspace.scrollColumnTo("sb-inspector");
    });
    // A message in flight would arrive and disappear if the run played on.
    if ("flight" in selection) connection.pause();
  }

  follow(operation: OperationRef | null): void {
    this.followed = operation;
    this.pinFollowed();
    // The picture Service shows the operation by itself.
    const { panels, pictures } = this.workspace;
    if (operation && pictures.shown !== "service") void panels.open("kv", { focus: false });
  }

  /** Keeps the followed operation in the view, however many others come after it. */
  pinFollowed(): void {
    const { connection } = this.workspace;
    const { followed } = this;
    const numbered = followed && "client" in followed ? { incarnation: 1, ...followed } : null;
    const named = followed && (followedOperation(connection.view?.operations ?? [], followed) ?? numbered);
    // An entry names its operation only while the view lists that. It stays pinned while the run is rewound.
    if (followed && !named) return;
    connection.need(
      this,
      named && { pinned: { client: named.client, incarnation: named.incarnation, number: named.number } },
    );
  }

  /** Clears everything, because `view` is of a newly opened run. Its story may select and follow something. */
  clearFor(view: View): void {
    // A protocol is opened anew at each pause in typing, and its node stays selected.
    const keepsNode =
      this.workspace.workshop.layout && view.config.protocol && this.selected && "node" in this.selected;
    this.cover = null;
    this.clear(keepsNode ? this.selected : null);
    const { story, connection } = this.workspace;
    if (story?.shows.select || story?.shows.follow)
      this.storyApplied = tracked(import("./emphasis.js"))
        // `story` may be that of the previous run, which ends just after this call.
        .then(({ emphasizeStory }) => emphasizeStory(this.workspace, this.workspace.story?.shows ?? {}))
        .catch(connection.showError);
  }

  clear(except: Selection = null): void {
    this.selected = except;
    this.followed = null;
    this.pinFollowed();
    this.highlight = null;
  }

  /**
   * Crashes or restarts the selected node, isolates or reconnects it, or fires its timer. A notice says why if that is
   * not possible.
   */
  async act(command: "crash" | "isolate" | "fire"): Promise<void> {
    const { connection } = this.workspace;
    const { view } = connection;
    if (!view || !this.selected || !("node" in this.selected))
      return connection.showNotice("Select a node first: click it, or Tab to the stage and press Enter on it.");

    const { node } = this.selected;
    const later = await loadLaterOrReport(connection);
    if (!later) return;
    const why = later.whyNothing(view.frame, node, command);
    if (why) connection.showNotice(why);
    else await connection.act(...later.toggles(view.frame, node)[command]);
  }
}

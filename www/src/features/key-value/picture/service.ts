// The picture of the key/value service: the clients, a row for each server, the messages between them, and the path of
// one operation.
//
// The rows are HTML, and are drawn again only when the engine has sent new logs. In the animation frames between, only
// the canvas is painted.

import type { ClientOperation, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import type { Need } from "../../../engine/needs.js";
import { followedOperation, type OperationRef } from "../../../model/operation-trace.js";
import type { Selection } from "../../../model/selection.js";
import { CARD_GAP, type ClientCard, clientCards, NAME_CARD } from "../../../model/service/client-cards.js";
import { cutOff } from "../../../model/service/evidence.js";
import { extraPathHeight, layoutOfFigure, layoutOfService, type ServiceLayout } from "../../../model/service/layout.js";
import {
  type Column,
  capacity,
  columnsOf,
  type LogPage,
  oldestIndex,
  startShowing,
  withRoomForCommands,
} from "../../../model/service/log-columns.js";
import { type Port, trunkX } from "../../../model/service/routes.js";
import { type Span, storyColumns } from "../../../model/service/story-columns.js";
import { COLUMN, layoutOfStory } from "../../../model/service/story-layout.js";
import { isSimplified, type Spotlight, subjectsOf } from "../../../model/spotlight.js";
import { hasConcurrentRequests, type View } from "../../../model/view.js";
import { onPictureKey } from "../../../ui/dom/arrow-keys.js";
import { boxOf } from "../../../ui/dom/box.js";
import { send } from "../../../ui/dom/dom.js";
import { addFocusFallback } from "../../../ui/dom/focus-fallback.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Connected } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { hues } from "../../../ui/style/controls.js";
import type { Theme } from "../../../ui/style/palette.js";
import { TOUCH_RADIUS } from "../../run/ring/flights.js";
import { namedMessageStyle } from "../../run/ring/named-message.js";
import { drawClients } from "./clients.js";
import { contentsOf } from "./contents.js";
import { type Context, classes } from "./context.js";
import { drawLegend, legendStyle } from "./legend.js";
import { flightAt, type Moment, marksOnCanvas, paint } from "./motion.js";
import { drawNamedMessages } from "./named-messages.js";
import { drawEmptyState, drawPath } from "./path.js";
import { widthWantedBy } from "./server/log.js";
import { logStyle } from "./server/log-style.js";
import { noteStyle } from "./server/notes.js";
import { rowStyle } from "./server/row-style.js";
import { drawRow } from "./server/server-row.js";
import { stateMachineStyle } from "./server/state-machine-style.js";
import { setSizes } from "./sizes.js";
import { stopStyle } from "./stop-style.js";
import { stopsStyle } from "./stops.js";
import "./server/snapshot-dialog.js";
import "./server/store-dialog.js";
import type { SnapshotDialog } from "./server/snapshot-dialog.js";
import type { StoreDialog } from "./server/store-dialog.js";
import { drawOmissions, drawStoryTitles } from "./story-titles.js";
import { serviceStyle } from "./style.js";
import { drawPager, drawTitles } from "./titles.js";
import { drawFaultNames, drawWires } from "./wires.js";

/** The width that the buttons for paging the log take from the clients, unless they are beside the path. */
const PAGER_WIDTH = 150;
/** With this width below the log, a story's stores and tables are aligned from row to row. */
const WIDE_LINE = 400;
/** The most keys that the picture shows of one store. */
const KEYS = 6;

@customElement("sb-service")
export class Service extends Connected {
  static override styles = [
    hues,
    stopsStyle,
    serviceStyle,
    rowStyle,
    logStyle,
    stateMachineStyle,
    noteStyle,
    legendStyle,
    stopStyle,
    namedMessageStyle,
  ];

  @property({ attribute: false }) view: View | null = null;
  @property({ attribute: false }) selected: Selection = null;
  @property({ attribute: false }) spotlight: Spotlight | null = null;
  /** The operation that is highlighted; null for the user's newest one. */
  @property({ attribute: false }) followed: OperationRef | null = null;
  @property({ type: Boolean }) playing = false;
  /** In a figure it has no controls. */
  @property({ type: Boolean }) figure = false;
  /** Whether each row ends with the child whose slot is its server's name: the moves of a run by hand. */
  @property({ type: Boolean }) moves = false;
  @property() theme: Theme = "light";

  @state() private width = 0;
  @state() private height = 0;
  /** The first log index that the user has paged to; null leaves the choice to the picture. */
  @state() private page: LogPage | null = null;
  /** The position of the first client in view, if not all have room. */
  @state() private firstClient = 0;

  @query("canvas") private canvas!: HTMLCanvasElement | null;
  @query("sb-store") private dialog!: StoreDialog | null;
  @query("sb-snapshots") private snapshots!: SnapshotDialog | null;

  #context: Context | null = null;
  readonly #need = new ShownNeed(this);

  constructor() {
    super();
    addFocusFallback(this, ".server");
    new Resized(this, (width, height) => {
      this.width = Math.floor(width);
      this.height = Math.floor(height);
    });
  }

  override connectedCallback() {
    super.connectedCallback();
    this.requestUpdate();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.dialog?.close();
    this.snapshots?.close();
  }

  get wantedHeight(): number {
    const servers = this.view?.logs.rows.length ?? 0;
    if (isSimplified(this.spotlight)) return 76 + servers * (servers <= 3 ? 100 : 64);
    return 112 + extraPathHeight(this.width) + servers * (servers <= 3 ? 70 : 54);
  }

  protected override shouldUpdate(changed: PropertyValues): boolean {
    const isOnlyTime = changed.size === 1 && changed.has("view") && this.view?.logs === this.#context?.view.logs;
    if (isOnlyTime) this.#paint();
    return !isOnlyTime;
  }

  protected override willUpdate(changed: PropertyValues) {
    const { view } = this;
    if (changed.has("followed") || view?.opened !== this.#context?.view.opened) this.page = null;
    this.#context = view && this.width > 0 ? this.#contextOf(view) : null;
  }

  #contextOf(view: View): Context {
    const { frame, logs } = view;
    const { spotlight } = this;
    const clients = frame.nodes.filter(({ kind }) => kind === "client").map(({ id }) => id);
    const contents = contentsOf(view, spotlight, this.moves);
    const layoutOf = contents.simplified ? layoutOfStory : this.figure ? layoutOfFigure : layoutOfService;
    const layout = layoutOf(this.width, this.height, contents);
    // A story with a simplified picture says itself what is highlighted.
    const followed =
      contents.simplified && !this.followed ? undefined : followedOperation(view.operations, this.followed);
    const room = layout.width - (layout.isPhone || this.figure || contents.simplified ? 0 : PAGER_WIDTH);
    const cards = clientCards(clients, room, followed?.client ?? null, this.firstClient);
    const span = contents.simplified
      ? storyColumns(
          { rows: logs.rows, committed: frame.committed },
          contents,
          subjectsOf(spotlight, "entries"),
          layout.log,
        )
      : null;
    const isAllowed = this.connection.story?.allowed(view)?.some("ask") ?? true;
    const maySnapshot = contents.hasStore && !contents.simplified && !this.figure && isAllowed;
    return {
      view,
      contents,
      layout,
      columns: span ? columnsIn(span) : this.#pagedColumns({ view, contents, layout }, followed),
      span,
      cards,
      ports: portsOf(view, layout, clients, cards),
      cutOff: cutOff(frame),
      followed,
      selected: this.selected,
      spotlight,
      select: (node) => send(this, "sb-select", { node }),
      follow: (operation) => send(this, "sb-follow", operation),
      openSnapshots: maySnapshot ? (server) => this.snapshots?.showFor(server) : null,
      openStore: (server) => this.dialog?.showStoreOf(server),
    };
  }

  #pagedColumns(
    context: Pick<Context, "view" | "contents" | "layout">,
    followed: ClientOperation | undefined,
  ): readonly Column[] {
    const { view, layout } = context;
    const { rows, from } = view.logs;
    const start = this.#logStart(view, layout, followed);
    const columns = columnsOf(rows, typeof start === "number" ? from : start, view.frame.committed, layout);
    return withRoomForCommands(columns, rows, layout, (entry) => widthWantedBy(context, entry));
  }

  /**
   * Returns where the log is shown: at the user's page, at the entries of the followed operation, or at the last
   * committed entry.
   */
  #logStart({ logs, frame }: View, layout: ServiceLayout, followed: ClientOperation | undefined): LogPage {
    const { page } = this;
    if (typeof page === "string") return page;
    if (page !== null && page > logs.longest) return "latest";
    if (page !== null) return Math.max(page, Math.min(oldestIndex(logs.rows), logs.longest));
    const indexes = followed?.logged.map(({ index }) => index) ?? [];
    if (this.followed && followed) return startShowing(indexes, logs.rows, layout);
    // The end of the log can be a thousand entries beyond the last committed one.
    if (hasConcurrentRequests(frame)) return Math.max(1, frame.committed - 1);
    return indexes.length > 0 && !followed?.returned ? "latest" : "commit";
  }

  override render() {
    const context = this.#context;
    if (!context) return nothing;
    const { view, layout, followed, cards, span } = context;
    const classNames = classes(
      "picture",
      layout.density,
      `words-${layout.words}`,
      layout.isPhone && "phone",
      layout.isStacked && "stacked",
      layout.lines === 1 && "one-line",
      span && "simplified",
      span && layout.snapshot + layout.log >= WIDE_LINE && "wide",
      span && span.width < COLUMN.term && "numbers",
      span && layout.caption === 0 && "no-captions",
    );
    const showOthers = () => {
      this.firstClient += Math.max(1, cards.length - 1);
    };
    const goToPage = (page: LogPage) => {
      this.page = page;
    };
    // The latency is the subject where the user has chosen an operation, or where servers are far apart.
    const showsLatency = !this.figure && (this.followed !== null || context.contents.hasSites);
    const invite = () => (this.figure ? nothing : drawEmptyState(this.connection, view, this.followed !== null));
    return html`<div class="box scroll"><div class=${classNames}>
        <div class="cluster" role="group" aria-label="The cluster" @keydown=${onPictureKey} @pointerdown=${this.#onPointerDown}>
          ${drawWires(context)}
          ${context.contents.hasClients ? drawClients(context, showOthers) : nothing}
          ${span ? drawStoryTitles(context, span) : drawTitles(context)}
          ${view.logs.rows.map((row, position) => drawRow(context, row, position))}
          <canvas aria-hidden="true" data-mark=${marksOnCanvas(context)}></canvas>
          ${drawFaultNames(context)}
          ${drawNamedMessages(context)}
        </div>
        ${
          span
            ? drawOmissions(context, span)
            : html`<div class="foot">
          ${followed ? drawPath(followed, this.connection, view, layout.width, showsLatency) : invite()}
          ${this.figure ? nothing : drawLegend(context)}
          ${this.figure ? nothing : drawPager(context, this.#logStart(view, layout, followed), this.playing, goToPage)}
        </div>`
        }
      </div></div>
      <sb-store .connection=${this.connection} .view=${view}></sb-store>
      <sb-snapshots .connection=${this.connection} .view=${view}></sb-snapshots>`;
  }

  protected override updated() {
    const context = this.#context;
    if (!context || !this.isConnected) return;
    setSizes(this.renderRoot.querySelector(".picture") as HTMLElement, context);
    this.#paint();
    send(this, "sb-drawn", null);
    const from = context.span
      ? startOf(context.span, context.view)
      : this.#logStart(context.view, context.layout, context.followed);
    this.#need.declare(needOf(context, from === "commit" ? "latest" : from));
  }

  get #moment(): Moment | null {
    return this.view && { frame: this.view.frame, now: this.view.now, isPaused: !this.playing, theme: this.theme };
  }

  #paint() {
    const moment = this.#moment;
    if (this.canvas && this.#context && moment) paint(this.canvas, this.#context, moment);
  }

  /** Selects the message under the pointer. A click would come too late for one that moves. */
  #onPointerDown(event: PointerEvent) {
    const context = this.#context;
    const moment = this.#moment;
    if (!context || !moment || event.button !== 0 || (event.target as Element).closest("[role=button]")) return;
    const box = boxOf(event.currentTarget as HTMLElement);
    const scale = box.width / context.layout.width;
    const at = { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale };
    const flight = flightAt(context, moment, at, TOUCH_RADIUS);
    if (flight) send(this, "sb-select", { flight: flight.id });
  }
}

/** Returns what the picture needs, which is no more than it has room for. */
function needOf({ view, layout, followed, columns, span }: Context, logsFrom: number | "latest"): Need {
  const key = followed?.key ?? null;
  return {
    logsFrom,
    // Each client may have an entry after the last committed one.
    logsCount: span ? columns.length : capacity(layout) + view.config.clients,
    operations: 2 * view.config.clients + 4,
    askedOperations: 4,
    machines: { keys: KEYS, ...(key !== null && { key }) },
    // Under load, the place in the logs changes with every answer.
    canWait: true,
  };
}

const columnsIn = ({ first, last }: Span): Column[] =>
  Array.from({ length: last - first + 1 }, (_, i) => ({ index: first + i, hasDuplicate: false }));

/** Columns that end with a long log move on with it, without a request to the engine for each entry. */
const startOf = ({ first, last }: Span, { logs }: View): LogPage =>
  first > 1 && last === logs.longest ? "latest" : first;

/** Returns where the messages of each node start and end. Clients without a card share the one that counts them. */
function portsOf({ logs }: View, layout: ServiceLayout, clients: readonly NodeId[], cards: readonly ClientCard[]) {
  const ports = new Map<NodeId, Port>(logs.rows.map(({ server }, row) => [server, { row }]));
  const last = cards.at(-1);
  const others = { x: last ? last.x + last.width + CARD_GAP : 0, width: NAME_CARD };
  for (const id of clients) {
    const { x, width } = cards.find((card) => card.id === id) ?? others;
    ports.set(id, { x: x + Math.min(trunkX(layout), width - 8) });
  }
  return ports;
}

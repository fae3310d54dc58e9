// The chart of a history: each operation is a bar from its call to its answer, and the order that the checker found is
// a line.

import type { HistoryOperation, TestNote } from "@splitbrain/shared/internal/extras.js";
import { css, html, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import { extentOf, type OperationStates, pointsOf, windowAround } from "../../../model/history.js";
import { BarChart, chartStyle } from "../../../ui/bar-chart/bar-chart.js";
import { lanesOf } from "../../../ui/bar-chart/bars.js";
import type { Scale } from "../../../ui/bar-chart/draw.js";
import { controls } from "../../../ui/style/controls.js";
import { drawHistory } from "./draw.js";
import { noteLanes, rowName, rowsOf } from "./record-chart.js";

@customElement("sb-history-chart")
export class HistoryChart extends BarChart {
  static override styles = [
    controls,
    chartStyle,
    css`
      .row {
        margin-top: 8px;
      }
      .row p {
        flex: 1 1 180px;
      }
    `,
  ];

  @property({ attribute: false }) operations: readonly HistoryOperation[] = [];
  @property({ attribute: false }) states: OperationStates = { numbers: [], states: [] };
  /** What a test's record has besides operations. Their places follow those of the operations. */
  @property({ attribute: false }) notes: readonly TestNote[] = [];
  /** The order that is drawn as a line. */
  @property({ attribute: false }) order: readonly number[] = [];
  @property({ attribute: false }) chosen: number | null = null;
  @property({ attribute: false }) now: number | null = null;
  @property({ attribute: false }) name: (process: number) => string = String;
  @property({ attribute: false }) tick: (at: number) => string = String;

  /** The tags of the notes, one for each of their lanes. */
  #rows: readonly string[] = [];
  /** The lane of each bar, by place. */
  #laneOf = new Map<number, number>();
  /** The time at which each operation of `order` took effect. */
  #points: readonly number[] = [];

  /**
   * Zooms to the operation with the index `place` and the time around it. For a note it only scrolls, because most
   * notes have no length.
   */
  show(place: number): void {
    const operation = this.operations[place];
    if (operation) this.window = windowAround(operation, this.extent);
    this.reveal(place);
  }

  /**
   * Recomputes the time range and the lanes when the operations or notes change, and the line's points when the order
   * does.
   */
  protected override willUpdate(changed: PropertyValues) {
    if (changed.has("operations") || changed.has("notes")) {
      const [first, last] = extentOf([
        ...this.operations,
        ...this.notes.map(({ from, to }) => ({ called: from, returned: to })),
      ]);
      const margin = (last - first) * 0.015;
      this.extent = [first - margin, last + margin];
      this.#rows = rowsOf(this.notes);
      this.lanes = [...noteLanes(this.notes, this.#rows, this.operations.length), ...lanesOf(this.operations)];
      this.#laneOf = new Map(
        this.lanes.flatMap(({ bars }, lane) => bars.map((bar): [number, number] => [bar.place, lane])),
      );
      // Resets the zoom and the scrolling, so that the whole history is in view.
      this.fit();
    }
    if (changed.has("operations") || changed.has("order"))
      this.#points = pointsOf(this.order, this.operations, this.extent[1]);
  }

  protected override choose(place: number) {
    this.dispatchEvent(new CustomEvent("choose", { detail: place }));
  }

  protected override draw(canvas: HTMLCanvasElement, scale: Scale) {
    const { operations, notes, lanes, states, chosen, now, tick, theme, order } = this;
    /** Returns a lane's label. Lanes of notes have negative process numbers; the others belong to clients. */
    const name = (process: number) =>
      process < 0 ? rowName(this.#rows[process + this.#rows.length] ?? "") : this.name(process);
    const line = { order, points: this.#points, laneOf: this.#laneOf };
    drawHistory(canvas, { ...scale, operations, notes, lanes, states, line, chosen, now, name, tick, theme });
  }

  override render() {
    return html`${this.gestures.surface("Operations over time", "instructions")}
      <div class="row">${this.gestures.zoomButtons("The whole history")}
        <p id="instructions" class="fine">Drag to move, pinch or Ctrl and wheel to zoom, ← → to walk from bar to bar, ↑ ↓ to change lanes.</p>
      </div>`;
  }
}

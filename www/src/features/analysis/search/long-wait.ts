// Looks for the shortest run in which a client waits longer than a limit, from the moment shown.

import { count } from "@splitbrain/shared/format.js";
import type { WaitProgress } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { openRun, type Start } from "../../../engine/extras.js";
import { perConnection } from "../../../engine/per-connection.js";
import { RunSearch } from "../../../engine/run-search.js";
import { SearchPanel, statusOf } from "../../../ui/search-panel.js";

const MAX_RUNS = 3_000;

/** `limit` is the wait to exceed, in seconds. */
class LongWait extends RunSearch<{ readonly limit: number; readonly reached: WaitProgress | null }> {
  begin(start: Start, limit: number): Promise<void> {
    return this.start(start.script, { limit, reached: null }, async ([extras]) => {
      const search = await new extras.LongWait(await openRun(extras, start), Math.round(limit * 1e6), MAX_RUNS);
      await this.advance(search, (reached) => {
        this.result = { limit, reached };
        return { words: count(reached.tried, "run"), done: reached.tried, of: MAX_RUNS };
      });
    });
  }
}

const longWaitOf = perConnection(() => new LongWait());

@customElement("sb-long-wait")
export class LongWaitView extends SearchPanel {
  static override styles = css`
    input {
      width: 6em;
    }
    .finding :is(p, ol) {
      margin: 0 0 8px;
    }
  `;

  protected get searches() {
    return [longWaitOf(this.connection)];
  }
  protected override readonly scrollsTo = ".finding";

  override render() {
    const { isRunning, result } = longWaitOf(this.connection);
    const { limit = 1, reached } = result ?? {};
    return html`<section aria-label="A long wait">
      <h2>A long wait</h2>
      <p>Looks for the fewest faults of single servers that keep a client waiting, from the moment shown.</p>
      <form class="row" @submit=${this.#begin}>
        <label title="Simulated time from the client's request, without an answer">Longer than
          <input name="limit" type="number" required min="0.001" max="60" step="any" value=${limit} /> seconds</label>
        <button class="primary" title="The run itself does not change (Enter)" ?disabled=${isRunning}>Find the shortest run</button>
      </form>
      ${statusOf(longWaitOf(this.connection), { label: "Looking for a long wait", bar: "Runs tried" })}
      ${reached && !isRunning ? this.#result(reached, limit) : nothing}
    </section>`;
  }

  #result({ tried, client, script, faults }: WaitProgress, limit: number) {
    if (!script) return html`<p role="status">${client} was answered within ${limit} s in ${count(tried, "run")}.</p>`;
    const cause =
      faults.length > 0
        ? `after ${count(faults.length, "fault")}, the fewest in ${count(tried, "run")}:`
        : "without any fault.";
    return html`<div class="finding">
      <p role="status">${client} waits longer than ${limit} s ${cause}</p>
      <ol>${faults.map((fault) => html`<li>${fault}.</li>`)}</ol>
      <button title="Opens it as a branch of this run" @click=${() => this.openBranch(script, `${client} waits ${limit} s`)}>See the client wait</button>
    </div>`;
  }

  async #begin(event: SubmitEvent) {
    event.preventDefault();
    const limit = Number(new FormData(event.target as HTMLFormElement).get("limit"));
    await longWaitOf(this.connection).begin(await this.startHere(), limit);
  }
}

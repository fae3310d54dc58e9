// The place Histories: a user's file, pasted text or a sample, with its verdict and a wide chart. Bars that are drawn
// as text can be edited in that chart, and have exercises.

import { cut } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import { PLACES } from "../../../model/places.js";
import { isNarrow, send } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import type { Theme } from "../../../ui/style/palette.js";
import { exerciseIn, textIn } from "./drawn/addresses.js";
import { usersEditor as editor } from "./drawn/editor.js";
import "./drawn/practice.js";
import "./drawn/view.js";
import { usersHistories as histories } from "./histories.js";
import "./operations.js";
import { headOf } from "./record.js";
import "./source.js";
import { drawSaveButtons, drawUnfinished, drawVerdict, verdictStyle } from "./verdict.js";

const FORMATS = [
  ["Exams and lectures", "Bars such as C1: |--Wx1--|, with R? for an unknown answer"],
  ["Jepsen", "Its events as EDN, JSON or CSV, or its log"],
  ["MIT 6.5840", "The page porcupine-*.html that a failed test writes"],
  ["etcd", "The files operations.json of a robustness test"],
  ["Your own tests", "A line of JSON for each operation"],
] as const;

@customElement("sb-histories")
export class HistoriesPage extends Styled {
  static override styles = [
    verdictStyle,
    css`
      :host {
        display: grid;
        grid-template: minmax(0, 1fr) / auto minmax(0, 1fr);
      }
      sb-history-practice {
        grid-column: 1 / -1;
      }
      sb-history-source {
        position: relative;
        width: 340px;
        overflow: auto;
        background: var(--card);
        border-right: 1px solid var(--line);
      }
      sb-history-source[drawing] {
        width: clamp(340px, 34cqw, 560px);
      }
      .result {
        position: relative;
        overflow: auto;
        padding: 16px 24px 24px;
      }
      .result > section {
        padding: 0 0 12px;
        border: 0;
      }
      .name {
        margin: 0 0 4px;
        font-size: 13px;
        font-weight: 600;
        color: var(--soft);
        overflow-wrap: anywhere;
      }
      .verdict {
        font-size: 26px;
        letter-spacing: -0.02em;
        overflow-wrap: anywhere;
      }
      .check-text,
      .warn,
      .going {
        max-width: 90ch;
      }
      sb-history-operations {
        background: var(--card);
        border: 1px solid var(--line);
        border-radius: 12px;
      }
      .welcome {
        display: grid;
        align-content: center;
        max-width: 680px;
        min-height: 100%;
        margin: auto;
      }
      .welcome h1 {
        margin: 0 0 6px;
        font-size: 26px;
        font-weight: 600;
        line-height: 1.25;
        letter-spacing: -0.02em;
      }
      .welcome > p {
        font-size: 16px;
        color: var(--soft);
      }
      .welcome .drop {
        margin-top: 12px;
        padding: 24px 24px;
        border: 2px dashed var(--faint);
        background: var(--card);
      }
      .drop > b {
        font-size: 16px;
      }
      dl {
        gap: 6px 16px;
        margin: 12px 0;
        font: inherit;
      }
      dt {
        color: var(--ink);
      }
      dd {
        color: var(--soft);
      }
      @container (max-width: 820px) {
        :host {
          display: flex;
          flex-direction: column;
          overflow: auto;
        }
        sb-history-source,
        .result {
          flex: none;
          overflow: visible;
        }
        sb-history-source {
          flex: 1 0 auto;
          order: 1;
          width: auto;
          border: 0;
          border-top: 1px solid var(--line);
        }
        /* The text stands above the bars, so that it does not move while the answer changes. */
        sb-history-source[drawing] {
          flex: none;
          order: 0;
          width: auto;
          border: 0;
          border-bottom: 1px solid var(--line);
        }
        .result {
          padding: 12px;
        }
        .welcome .drop {
          display: none;
        }
      }
    `,
  ];

  @property() theme: Theme = "light";
  /** What follows `#histories/`: a drawing or an exercise. */
  @property() section = "";

  /** The text that the address has opened: empty for the user's own drawing, and null for none. */
  #linkedText: string | null = null;

  constructor() {
    super();
    histories.redraws(this);
    editor.redraws(this);
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    if (changed.has("section")) void this.#openLink(this.section);
  }

  /** Leaves the address of a drawing that is no longer shown. Otherwise a reload would bring that drawing back. */
  protected override updated() {
    if (this.#linkedText === null) return;
    const isCurrent = this.#linkedText === "" ? editor.isShown : this.#linkedText === editor.draft.text;
    if (isCurrent) return;
    this.#linkedText = null;
    send(this, "sb-go", PLACES.histories.address);
  }

  async #openLink(section: string): Promise<void> {
    this.#linkedText = null;
    const text = textIn(section);
    if (text === null) return editor.read();
    await (text === "" ? editor.begin() : editor.replace(text));
    if (section === this.section) this.#linkedText = text;
  }

  override render() {
    const seed = exerciseIn(this.section);
    if (seed !== null) return html`<sb-history-practice .seed=${seed} .theme=${this.theme}></sb-history-practice>`;

    const { source, record } = histories;
    // On a phone the result stands above the form, out of sight of the button that was pressed.
    const showResult = () => this.scrollTo(0, 0);
    return html`<sb-history-source role="region" aria-label="Choose a history" ?drawing=${editor.isShown} .source=${source} .record=${record}
        @opened=${showResult}></sb-history-source>
      <div class="result" role="region" aria-label="Result" tabindex="0">${this.#drawResult()}</div>`;
  }

  #drawResult() {
    if (editor.isShown) return html`<sb-drawn-history .theme=${this.theme}></sb-drawn-history>`;
    const { source, problem, operations, record, tests } = histories;
    if (!source && !problem) return drawWelcome();

    const name = source?.kind === "run" ? "The history of your run" : cut(source?.name ?? "Histories", 80);
    return html`<h1 class="name">${name}</h1>
      ${record ? headOf(record, tests, operations.length) : nothing} ${drawUnfinished(histories) ?? drawVerdict(histories, drawSaveButtons(histories))}
      ${
        operations.length > 0 || record
          ? html`<sb-history-operations .histories=${histories} .theme=${this.theme}
            .opensTable=${record === null && !isNarrow()}></sb-history-operations>`
          : nothing
      }`;
  }
}

const INTRODUCTION =
  "A history lists what clients asked and what they were told. " +
  "Splitbrain finds an order that explains every answer, or the first answer that no order explains.";

const drawWelcome = () => html`<div class="welcome">
  <h1>Is your history linearizable?</h1>
  <p>${INTRODUCTION}</p>
  <div class="drop"><b>Drop a history anywhere on this page</b>
    <dl>${FORMATS.map(([name, files]) => html`<dt>${name}</dt><dd>${files}</dd>`)}</dl>
    <span class="fine">Up to 512 MiB and 1,000,000 operations. Nothing leaves this tab.</span></div>
</div>`;

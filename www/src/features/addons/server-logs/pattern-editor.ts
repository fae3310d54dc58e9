// The editor of log patterns. It lists the kinds of line in the logs, and turns those that the user explains into
// patterns.

import { isUnderstood } from "@splitbrain/shared/addons/server-logs/answer.js";
import { count, cut, errorText } from "@splitbrain/shared/format.js";
import type { LogSentence } from "@splitbrain/shared/internal/extras.js";
import { encode, ShareError } from "@splitbrain/shared/link.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { customElement, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import { LOGS } from "../../../model/fragments.js";
import { copyOrShow } from "../../../ui/dom/copy.js";
import { download, textOf } from "../../../ui/dom/dom.js";
import { drawRemarks, OUTCOMES } from "./answer.js";
import { drawDraftStatus, ReadingElement } from "./element.js";
import { reading } from "./reading.js";
import type { PatternChoice, Sentence } from "./sentence.js";
import "./sentence.js";

/** The number of sentences that are shown at first, and added by a click. */
const PAGE = 20;

const wordsOf = ({ pieces }: LogSentence) => pieces.map(({ text }) => text).join("");

@customElement("sb-log-patterns")
export class PatternEditor extends ReadingElement {
  static override styles = css`
    section {
      padding-block: 12px;
    }
    section:not(:first-child) {
      border-top: 1px solid var(--line);
    }
    .verdicts {
      display: flex;
      flex-wrap: wrap;
      gap: 0 12px;
      margin-bottom: 8px;
      font-size: 12px;
    }
    textarea {
      width: 100%;
      margin-top: 8px;
    }
    details,
    sb-draft-status[shown] {
      margin-top: 8px;
    }
    details > .fine {
      margin-top: 6px;
    }
    .remarks p {
      font-size: 12px;
      overflow-wrap: anywhere;
    }
    .known li {
      margin-top: 6px;
      overflow-wrap: anywhere;
    }
  `;

  @state() private search = "";
  @state() private shown = PAGE;
  @state() private copied: string | TemplateResult = "";
  /** Whether the first sentence takes the focus, from the one that just became a pattern. */
  #passesFocus = false;
  /** A text that was typed and is not used yet would otherwise seem lost. */
  readonly #beginsOpen = reading.patterns.isEdited;

  protected override updated() {
    void reading.fetchLineKinds();
    if (!this.#passesFocus || reading.lineKinds?.of !== reading.drawn) return;
    this.#passesFocus = false;
    if (!this.shadowRoot?.activeElement) this.renderRoot.querySelector<Sentence>("sb-log-sentence")?.focus();
  }

  override render() {
    const { lineKinds, drawn } = reading;
    const wanted = this.search.trim().toLowerCase();
    const found = (lineKinds?.sentences ?? []).filter((sentence) => wordsOf(sentence).toLowerCase().includes(wanted));
    const known = found.filter(({ meaning }) => meaning);
    const unknown = found.filter(({ meaning }) => !meaning);
    const setSearch = (event: Event) => {
      this.search = textOf(event);
    };
    return html`<section>
        <h2 class="title">Kinds of line in your log</h2>
        ${
          drawn && isUnderstood(drawn.report)
            ? this.#drawVerdicts()
            : html`<p class="soft">Find those that say who <b>leads</b>, who <b>votes</b> and who <b>stands</b> for election.
                Check the guess, and confirm it. Skip all others.</p>
              <p class="fine">A history of operations, such as Jepsen's, is not a log: open it in Histories, under Analyze.</p>`
        }
        <div class="row small">
          <input type="search" aria-label="Search the kinds of line" placeholder="Search, for example “vote”" title="Shows only lines with this text"
            @input=${setSearch} />
          <button title="Undoes the last change to the patterns (u)" ?disabled=${!reading.patterns.canUndo} @click=${() => void reading.undo()}>Undo</button>
        </div>
        ${this.#drawPatterns()} ${known.length > 0 ? this.#drawKnown(known) : nothing}
      </section>
      ${drawn && (reading.patterns.size > 0 || !isUnderstood(drawn.report)) ? drawRemarks(drawn.report) : nothing}
      ${lineKinds ? this.#drawUnknown(unknown) : html`<section><p role="status">Grouping the lines…</p></section>`}`;
  }

  /** Draws the verdicts in a few words, so that they are seen to grow. */
  #drawVerdicts() {
    return html`<ul class="verdicts" aria-label="Verdicts so far">${reading.drawn?.report.verdicts.map(
      ({ title, outcome }) => {
        const { sign, words, style } = OUTCOMES[outcome];
        return html`<li class=${style} title=${words}><span aria-hidden="true">${sign}</span> ${title}<span class="hidden-text">: ${words}</span></li>`;
      },
    )}</ul>`;
  }

  #drawUnknown(sentences: readonly LogSentence[]) {
    if (sentences.length === 0)
      return html`<section><p class="empty">${this.search ? "No other line has this text." : "Every kind of line is understood."}</p></section>`;
    const rest = sentences.length - this.shown;
    const showMore = () => {
      this.shown += PAGE;
    };
    return html`${repeat(
      sentences.slice(0, this.shown),
      (sentence) => `${sentence.place.file} ${sentence.place.line} ${wordsOf(sentence)}`,
      (
        sentence,
      ) => html`<sb-log-sentence role="group" aria-label=${cut(wordsOf(sentence), 120)} .sentence=${sentence} .meanings=${reading.lineKinds?.meanings}
        @pattern=${(event: CustomEvent<PatternChoice>) => void this.#addPattern(sentence, event.detail)}></sb-log-sentence>`,
    )}
      ${
        rest > 0
          ? html`<section><button title="Shows more kinds of line"
        @click=${showMore}>Show more (${count(rest, "kind")} left)</button></section>`
          : nothing
      }`;
  }

  async #addPattern(sentence: LogSentence, { meaning, fields }: PatternChoice) {
    const { lineKinds } = reading;
    if (lineKinds?.of !== reading.drawn || reading.isRunning) return;
    await reading.addPattern(lineKinds.sentences.indexOf(sentence), meaning, fields);
    this.#passesFocus = true;
  }

  #drawKnown(sentences: readonly LogSentence[]) {
    const title = (meaning: string | null) =>
      reading.lineKinds?.meanings.find(({ name }) => name === meaning)?.title ?? meaning;
    return html`<details><summary>${count(sentences.length, "kind of line is", "kinds of line are")} understood</summary><ul class="known">${sentences.map(
      (sentence) =>
        html`<li><span class="mono">${cut(wordsOf(sentence), 160)}</span><br />
          <span class="fine">${title(sentence.meaning)}, ${count(sentence.count, "line")}</span></li>`,
    )}</ul></details>`;
  }

  #drawPatterns() {
    const { draft, isEdited, size } = reading.patterns;
    const edit = (event: Event) => {
      reading.patterns.edit(textOf(event));
      this.requestUpdate();
    };
    return html`<details ?open=${this.#beginsOpen}>
      <summary>Your log patterns${size > 0 ? ` (${size}): edit, save or share` : ": none yet"}</summary>
      <textarea class="mono" rows="5" wrap="off" spellcheck="false" aria-label="Log patterns" placeholder="leads: S{who=1} won term {term=4}"
        .value=${live(draft.text)} @input=${edit}></textarea>
      <div class="row small">
        <button class="primary" title="Reads the logs with this text" ?disabled=${!isEdited}
          @click=${() => void reading.usePatterns(draft.text)}>Use this text</button>
        <button title="A file that can be dropped on this page" ?disabled=${draft.text === ""}
          @click=${() => download("logs.lesson", [draft.text])}>Save as file</button>
        <button title="A link that opens this page with these patterns" ?disabled=${size === 0} @click=${this.#copyLink}>Copy link</button>
        <span role="status">${this.copied}</span>
      </div>
      <p class="fine">${draft.isSaved ? "This browser keeps the patterns for your next logs." : ""}
        Each pattern quotes one line of your logs. Nothing else from the logs is included.</p>
    </details>
    ${drawDraftStatus()}`;
  }

  readonly #copyLink = async () => {
    try {
      const link = encode(reading.patterns.text).then((code) => `${location.href.replace(/#.*$/, "")}${LOGS}=${code}`);
      this.copied = await copyOrShow(link, "Link to these patterns");
    } catch (error) {
      this.copied =
        error instanceof ShareError
          ? "These patterns are too long for a link. Save them as a file and send that instead."
          : errorText(error);
    }
  };
}

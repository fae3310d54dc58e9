// The text in the place Histories, and the engine's answers if it has bars. The text is the only source of truth: a
// change in the chart is written as text, and the chart shows what the engine reads from that.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { beginsHistory } from "@splitbrain/shared/history-start.js";
import type { DrawnHistory, DrawnHistoryAnswers } from "@splitbrain/shared/internal/extras.js";
import type { ReactiveControllerHost } from "lit";
import { extras } from "../../../../engine/extras.js";
import type { Draft } from "../../../../ui/drafts/draft.js";
import { draftAt } from "../../../../ui/drafts/store.js";
import { type Histories, usersHistories } from "../histories.js";
import { type Edit, selectedIn } from "./edits.js";
import { NO_BARS } from "./outcomes.js";
import { FIRST_TEXT, PRESETS } from "./presets.js";
import { UndoStack } from "./undo.js";

const WITHOUT_BARS = "This text has no bar, such as `|--Wx1--|`. For a history in another format, press “Check it”.";
const BROKEN_ROW = "If copying from a PDF broke a row, join its lines, and align its bars as in the original.";
/** One end of a bar. A broken row has it, although the engine may not recognise the text as a drawing. */
const BAR_END = /[|[├][-–—─]|[-–—─][|\]┤]/;
/** A longer text with the end of a bar is more likely a log than a broken drawing. */
const MAX_BROKEN_LENGTH = 2000;

export class HistoryEditor {
  /** The answers about the last text that could be read. */
  answers: DrawnHistoryAnswers = NO_BARS;
  /** The index of the selected bar. */
  selected: number | null = null;
  /** Whether the text has bars, even if they cannot be read. */
  hasBars = false;
  /** Why the text cannot be read. */
  error = "";
  /** Why the last change in the chart was not made. */
  warning = "";
  readonly steps: UndoStack;

  /** It stays true while the user deletes all bars and types new ones, so that the layout does not jump. */
  #isDrawing = false;
  #lastRead = "";
  /** The end of the work so far. Each task begins with the result of the one before. */
  #queue: Promise<void> = Promise.resolve();
  #lastChange: { readonly edit: Edit; readonly gesture: unknown } | null = null;
  readonly #elements = new Set<ReactiveControllerHost>();

  /** `histories` has the open file, which is shown in place of the drawing. */
  constructor(
    readonly draft: Draft,
    private readonly histories: Histories,
  ) {
    this.steps = new UndoStack(draft);
    for (const { text } of PRESETS) draft.supplied.add(text);
  }

  get isShown(): boolean {
    return this.#isDrawing && !this.histories.source && !this.histories.problem;
  }

  /** Registers an element to be redrawn after each change, as long as the element is in the page. */
  redraws(element: ReactiveControllerHost): void {
    element.addController({
      hostConnected: () => this.#elements.add(element),
      hostDisconnected: () => this.#elements.delete(element),
    });
  }

  /** Brings the answers up to date with the text. */
  read(): Promise<void> {
    return this.#enqueue(() => {});
  }

  /** Shows the user's drawing, or a first one if the text has no bars. */
  async begin(): Promise<void> {
    await this.read();
    await this.replace(this.hasBars ? this.draft.text : FIRST_TEXT);
  }

  /** Takes what the user has typed. `inputType` is that of the input event. */
  type(text: string, inputType = ""): Promise<void> {
    const isOneKey = /^(insert(Composition)?Text|deleteContent)/.test(inputType);
    this.steps.write(text, "edit", isOneKey ? inputType : null);
    return this.#show();
  }

  /** Opens the text of a preset, a link or a file. The user's own text is set aside. */
  replace(text: string): Promise<void> {
    this.steps.write(text, "replace");
    return this.#show();
  }

  async step(direction: "undo" | "redo"): Promise<void> {
    await this.#enqueue(() => this.steps[direction]());
    await this.#show();
  }

  select(index: number): Promise<void> {
    return this.#enqueue(() => {
      this.selected = index;
      this.warning = "";
    });
  }

  /**
   * Changes the bars, and writes them into the text unless the engine refuses them. The edits of one `gesture` are
   * undone together, and each of them supersedes the one before.
   */
  change(edit: Edit, gesture: unknown = null): Promise<void> {
    this.#lastChange = { edit, gesture };
    return this.#enqueue(async () => {
      const last = this.#lastChange;
      const isSuperseded = gesture !== null && last?.gesture === gesture && last?.edit !== edit;
      if (!isSuperseded && !this.error) await this.#apply(edit, gesture);
    });
  }

  #show(): Promise<void> {
    return this.#enqueue(() => {
      this.warning = "";
      if (this.hasBars) this.histories.close();
    });
  }

  /** Runs `task` after all earlier ones, when the present text has been read. */
  #enqueue(task: () => void | Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      try {
        await this.#readText();
        await task();
      } catch (error) {
        this.warning = `Not changed. ${sentence(errorText(error))}`;
      }
      for (const element of this.#elements) element.requestUpdate();
    });
    return this.#queue;
  }

  async #readText(): Promise<void> {
    const { text } = this.draft;
    if (text === this.#lastRead) return;

    const isBlank = text.trim() === "";
    // Other formats are checked in a worker that shows its progress, so they must not wait for this one.
    const isOtherFormat = beginsHistory(text.slice(0, 1 << 16));
    try {
      this.hasBars = !isBlank && !isOtherFormat && (await extras.isDrawnHistory(text));
      const brokenRow = this.hasBars || isOtherFormat ? "" : await brokenRowIn(text);
      this.#lastRead = text;
      this.#isDrawing = this.hasBars || brokenRow !== "" || (this.isShown && !isOtherFormat);
      this.answers = this.hasBars ? await extras.askAboutHistory(text) : NO_BARS;
      this.error = this.hasBars || isBlank ? "" : brokenRow || WITHOUT_BARS;
    } catch (error) {
      this.error = sentence(errorText(error));
    }
    this.selected = null;
  }

  async #apply(edit: Edit, gesture: unknown): Promise<void> {
    const before = this.#lastRead;
    const { drawing } = this.answers;
    const edited = edit({ drawing, selected: this.selected });
    if (edited.drawing === drawing) {
      this.selected = edited.selected;
      return;
    }

    const text = await textOf(edited.drawing, before);
    const answers = text === "" ? NO_BARS : await extras.askAboutHistory(text);
    // Only bars and comments are written. A text that has more, such as an exam's question, is set aside.
    const losesWords = text === "" || !hasAllWords(await textOf(drawing, before), before);
    // What the user has typed meanwhile counts.
    if (this.draft.text !== before) return;

    this.steps.write(text, losesWords ? "replace" : "edit", gesture);
    this.#lastRead = text;
    this.hasBars = text !== "";
    this.answers = answers;
    this.selected = selectedIn(answers.drawing, edited);
    this.warning = "";
  }
}

/** Returns the engine's error about a text with pieces of bars, and what to do. Empty for any other text. */
async function brokenRowIn(text: string): Promise<string> {
  if (text.length > MAX_BROKEN_LENGTH || !BAR_END.test(text)) return "";
  try {
    await extras.askAboutHistory(text);
    return "";
  } catch (error) {
    return `${sentence(errorText(error))} ${BROKEN_ROW}`;
  }
}

/** Writes a drawing below the comments of the text `before`. A drawing without bars is the empty text. */
async function textOf(drawing: DrawnHistory, before: string): Promise<string> {
  if (drawing.bars.length === 0) return "";
  const comments = before.match(/^[ \t]*#.*/gm) ?? [];
  return [...comments, await extras.textOfHistory(drawing)].join("\n");
}

function hasAllWords(text: string, other: string): boolean {
  const words = other.match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.every((word) => text.includes(word));
}

export const usersEditor = new HistoryEditor(draftAt("splitbrain.history-text"), usersHistories);

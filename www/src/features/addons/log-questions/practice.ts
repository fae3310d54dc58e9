// Generated exercises. The number in the address is the seed, and the three questions take turns.

import { html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { extras } from "../../../engine/extras.js";
import { PLACES } from "../../../model/places.js";
import { type Choice, drawExerciseForm, seedOf } from "../../../ui/exercise-form.js";
import { Connected } from "../../../ui/panel.js";
import { countSafe, drawSafety, drawWinners } from "./answers.js";
import { type Answers, quickAnswers } from "./ask.js";
import { drawGrid } from "./grid.js";
import { drawReachability } from "./reachability.js";
import { drawingStyle } from "./style.js";

/** One of the three kinds of exercise. */
interface Kind {
  readonly question: string;
  readonly input: "checkbox" | "radio";
  choices(answers: Answers): Choice[];
  readonly explain: typeof drawWinners;
}

const WINNERS: Kind = {
  question: "Which servers can win the next election? Select all of them.",
  input: "checkbox",
  choices: ({ drawing, candidacies }) => drawing.names.map((name, row) => [name, Boolean(candidacies[row]?.wins)]),
  explain: drawWinners,
};
const SAFETY: Kind = {
  question: "What is the highest index with an entry that can no longer be lost?",
  input: "radio",
  choices: (answers) => {
    const longest = Math.max(...answers.drawing.servers.map(({ log }) => log.length));
    const lastSafe = countSafe(answers);
    return Array.from({ length: longest + 1 }, (_, index) => [String(index || "None"), index === lastSafe]);
  },
  explain: drawSafety,
};
const REACHABILITY: Kind = {
  question: "Can Raft produce these logs?",
  input: "radio",
  choices: ({ reachability }) => [
    ["Yes", reachability?.verdict === "reachable"],
    ["No", reachability?.verdict === "impossible"],
  ],
  explain: drawReachability,
};

@customElement("sb-practice")
export class Practice extends Connected {
  static override styles = drawingStyle;

  @property() section = "";
  @state() private answers: Answers | null = null;
  /** The labels that were selected when the user pressed Check; null before that. */
  @state() private chosen: readonly string[] | null = null;

  get #seed(): number {
    return seedOf(this.section);
  }

  get #kind(): Kind {
    return [REACHABILITY, WINNERS][this.#seed % 3] ?? SAFETY;
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    if (changed.has("section")) this.#generate(this.#seed).catch((error) => this.connection.showError(error));
  }

  async #generate(seed: number): Promise<void> {
    this.answers = null;
    this.chosen = null;

    const rows = await extras.rowsOfExercise(seed, this.#kind === REACHABILITY);
    const answers = await quickAnswers(extras, rows);
    const reachability = await extras.canArise(rows);

    // The user may have gone to another exercise meanwhile.
    if (seed === this.#seed) this.answers = { ...answers, reachability };
  }

  override render() {
    const { answers, chosen } = this;
    const { question, input, choices, explain } = this.#kind;
    const form = drawExerciseForm({
      question,
      input,
      choices: answers ? choices(answers) : [],
      chosen,
      next: `${PLACES.practice.address}/${this.#seed + 1}`,
      check: (labels) => {
        this.chosen = labels;
      },
    });

    const isChecked = chosen !== null;
    const host = { connection: this.connection, address: `${PLACES.practice.address}/${this.#seed}` };
    return html`<article class="practice">
      <section class="input">
        <div class="row"><h1>Exercise ${this.#seed}</h1><a href=${PLACES.drawing.address}>Ask about your own logs</a></div>
        <p class="soft">Each number is the term of an entry. All five servers are running, and there is no leader.</p>
        ${answers ? drawGrid(answers.drawing, isChecked ? answers : null) : html`<progress aria-label="Generating the exercise"></progress>`}
        ${form}
      </section>
      <div class="answers">${answers && isChecked ? explain(answers, host) : nothing}</div>
    </article>`;
  }
}

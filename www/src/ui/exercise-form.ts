// The form of a generated exercise: its question, the choices, and their marks after Check.

import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";

export type Choice = readonly [label: string, isRight: boolean];

export interface ExerciseForm {
  readonly question: string;
  readonly input: "checkbox" | "radio";
  /** Empty while the exercise is generated. */
  readonly choices: readonly Choice[];
  /** The labels that were selected when the user pressed Check; null before that. */
  readonly chosen: readonly string[] | null;
  /** The address of the next exercise. */
  readonly next: string;
  check(chosen: string[]): void;
}

/** Returns the number of the exercise that this part of an address names; 1 if it names none. */
export const seedOf = (section: string): number => (/^\d{1,15}$/.test(section) ? Number(section) : 1);

export function drawExerciseForm({ question, input, choices, chosen, next, check }: ExerciseForm): TemplateResult {
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    check(new FormData(event.currentTarget as HTMLFormElement).getAll("choice").map(String));
  };
  const fields = choices.map(
    ([label, isRight]) =>
      html`<label class="switch"><input type=${input} name="choice" value=${label} ?required=${input === "radio"} />${label}
        ${chosen ? drawMark(isRight, chosen.includes(label), input) : nothing}</label>`,
  );

  const isCorrect = choices.every(([label, isRight]) => chosen?.includes(label) === isRight);
  const verdict = isCorrect ? "Correct." : "Not quite.";
  // The key gives each exercise new fields, in which nothing is selected.
  return html`<form @submit=${onSubmit}>
    <fieldset class="row"><legend>${question}</legend>${keyed(next, fields)}</fieldset>
    <div class="row"><button class="primary" title="Check your answer, and show the solution" ?disabled=${choices.length === 0}>Check</button>
      <p role="status" class=${isCorrect ? "good" : "warn"}><b>${chosen ? verdict : ""}</b></p>
      <a href=${next}>Next exercise</a></div>
  </form>`;
}

/** Draws the mark beside a choice after Check. */
function drawMark(isRight: boolean, isChosen: boolean, input: ExerciseForm["input"]) {
  if (isChosen) return isRight ? html`<b class="good">✓</b>` : html`<b class="warn">✗ wrong</b>`;
  if (!isRight) return nothing;
  return input === "checkbox" ? html`<b class="warn">← missed</b>` : html`<b class="good">← right answer</b>`;
}

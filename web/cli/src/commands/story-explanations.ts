// `splitbrain story --explain`: the steps of a story, each with the checks that its node made.

import { CHECK_MARKS } from "@splitbrain/shared/check-marks.js";
import { type Explanation, Playground, type Story } from "@splitbrain/shared/internal/extras.js";

/** Explains a story's steps, apart from the routine ones. */
export function explanationsOf({ script, end }: Story): Explanation[] {
  const run = Playground.fromScript(script, [], true);
  try {
    run.seek(end.at, end.step);
    const explanations: Explanation[] = [];
    for (let page = run.explainSteps(1); page.length > 0; page = run.explainSteps((page.at(-1)?.step ?? 0) + 1))
      explanations.push(...page.filter(({ routine }) => !routine));
    return explanations;
  } finally {
    run.free();
  }
}

/** Returns the lines that follow an explanation's title. */
export function detailLines({ fields, checks, notes, reactions, section }: Explanation): string[] {
  const values = fields.map(({ name, value }) => `${name} ${value}`).join(" · ");
  const described = reactions.map(({ text }) => text).join("; ");
  return [
    ...(values ? [values] : []),
    ...checks.map(({ outcome, question, answer }) => `${CHECK_MARKS[outcome]} ${question} ${answer}`),
    ...notes,
    ...(described ? [`→ It ${described}${section ? ` (${section})` : ""}.`] : []),
  ];
}

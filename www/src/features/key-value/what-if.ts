// The switches of the rules on which the demonstrations depend, and the warning that a run is no longer a clean one.

import { count, inWords } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import type { Action, Config } from "splitbrain";
import type { View } from "../../model/view.js";
import { isChecked } from "../../ui/dom/dom.js";

/** Without the second rule any server answers from its store, however reads are configured. */
const rulesOf = ({ service }: Config): string[] => [
  service === "versions" ? "versions-checked" : "duplicate-detection",
  "reads-through-the-log",
];

/** Draws nothing if all rules are on and `isViolated` is false. `label` and `startClean` belong to its button. */
export function drawWarning({ rules }: View, isViolated: boolean, label: string, startClean: () => void) {
  const off = rules.filter(({ on }) => !on).map(({ name }) => inWords(name));
  const subject = off.length === 1 ? `“${off[0]}”` : count(off.length, "rule");
  const facts = [
    off.length > 0 && `${subject} ${off.length === 1 ? "is" : "are"} off.`,
    isViolated && "A property was violated earlier.",
  ].filter(Boolean);
  if (facts.length === 0) return nothing;
  return html`<p class="warning"><span class="hold">${facts.join(" ")}</span>
    <button class="link" title="Replace this run with a new one that has the same settings and all rules on" @click=${startClean}>${label}</button></p>`;
}

export function drawWhatIf({ config, rules }: View, act: (...actions: Action[]) => void) {
  return html`<div role="group" aria-labelledby="what-if">
    <h2 id="what-if">What if a rule is off?</h2>
    ${rulesOf(config).map((name) => {
      const rule = rules.find((one) => one.name === name);
      return html`<label class="switch" title=${rule?.sentence ?? ""}>
        <input type="checkbox" role="switch" .checked=${live(rule?.on ?? true)}
          @change=${(event: Event) => act({ do: "rule", rule: name, on: isChecked(event) })} />${inWords(name)}</label>`;
    })}</div>`;
}

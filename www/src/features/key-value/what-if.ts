// The switches of the rules that make the service exactly-once and linearizable.

import { inWords } from "@splitbrain/shared/format.js";
import type { Action, Config } from "@splitbrain/shared/internal/engine.js";
import { html } from "lit";
import { live } from "lit/directives/live.js";
import type { View } from "../../model/view.js";
import { isChecked } from "../../ui/dom/dom.js";
import { drawFold } from "../../ui/fold.js";

/** Without the second rule any server answers from its store, however reads are configured. */
const rulesOf = ({ service }: Config): string[] => [
  service === "versions" ? "versions-checked" : "duplicate-detection",
  "reads-through-the-log",
];

export function drawWhatIf({ config, rules }: View, act: (...actions: Action[]) => void) {
  const drawSwitch = (name: string) => {
    const rule = rules.find((one) => one.name === name);
    return html`<label class="switch" title=${rule?.sentence ?? ""}>
      <input type="checkbox" role="switch" .checked=${live(rule?.on ?? true)}
        @change=${(event: Event) => act({ do: "rule", rule: name, on: isChecked(event) })} />${inWords(name)}</label>`;
  };
  return drawFold("rules", "What if a rule is off?", rulesOf(config).map(drawSwitch));
}

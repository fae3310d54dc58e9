// The switches of the rules on which the demonstrations depend.

import { html } from "lit";
import { live } from "lit/directives/live.js";
import type { Action, Config } from "splitbrain";
import type { View } from "../../model/view.js";
import { isChecked } from "../../ui/dom/dom.js";

/** Returns the rules by name, each with its label. */
function rulesOf({ service, reads }: Config): Record<string, string> {
  const skipsLog = reads === "read-index" || reads === "lease";
  return {
    ...(service === "versions"
      ? { "versions-checked": "Check versions" }
      : { "duplicate-detection": "Detect duplicates" }),
    // Without this rule any server answers from its store, however reads are configured.
    "reads-through-the-log": skipsLog ? "Confirm reads with a majority" : "Read through the log",
  };
}

export function drawWhatIf({ config, rules }: View, act: (...actions: Action[]) => void) {
  return html`<div role="group" aria-labelledby="what-if">
    <h2 id="what-if">What if a rule is off?</h2>
    ${Object.entries(rulesOf(config)).map(([name, label]) => {
      const rule = rules.find((one) => one.name === name);
      return html`<label class="switch" title=${rule?.sentence ?? ""}>
        <input type="checkbox" role="switch" .checked=${live(rule?.on ?? true)}
          @change=${(event: Event) => act({ do: "rule", rule: name, on: isChecked(event) })} />${label}</label>`;
    })}</div>`;
}

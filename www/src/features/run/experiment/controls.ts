// The controls of an experiment: the setting that is varied, its values, and the settings that stay fixed. Each change runs it again.

import { errorText } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import { live } from "lit/directives/live.js";
import { textOf } from "../../../ui/dom/dom.js";
import type { Setting } from "./experiment.js";
import type { Plan } from "./points.js";
import { valuesIn } from "./settings.js";

export function drawControls(plan: Plan, run: (plan: Plan) => void) {
  const { design, varied } = plan;
  const vary = (label: string) => {
    const setting = design.settings.find((one) => one.label === label) ?? varied;
    run({ ...plan, varied: setting, values: setting.values });
  };
  const drawFixed = (setting: Setting) => {
    const usual = setting.read(design.base);
    const values = setting.values.includes(usual) ? setting.values : [usual, ...setting.values];
    return drawSelect(setting.label, values, plan.changed.get(setting) ?? usual, (value) => {
      const changed = new Map(plan.changed).set(setting, value);
      if (value === usual) changed.delete(setting);
      run({ ...plan, changed });
    });
  };
  const labels = design.settings.map(({ label }) => label);
  return html`<section class="controls" aria-label="Settings">
    ${drawSelect("Vary", labels, varied.label, vary)} ${keyed(varied, drawValues(plan, run))}
    <div class="fields">${design.settings.filter((setting) => setting !== varied).map(drawFixed)}</div>
  </section>`;
}

function drawSelect(label: string, values: readonly string[], chosen: string, choose: (value: string) => void) {
  return html`<label class="field">${label}<select @change=${(event: Event) => choose(textOf(event))}>
    ${values.map((value) => html`<option value=${value} .selected=${live(value === chosen)}>${value}</option>`)}</select></label>`;
}

function drawValues(plan: Plan, run: (plan: Plan) => void) {
  const { numbers } = plan.varied;
  if (!numbers) return nothing;
  const onChange = (event: Event) => {
    const field = event.target as HTMLInputElement;
    try {
      run({ ...plan, values: valuesIn(field.value, numbers) });
    } catch (error) {
      field.setCustomValidity(errorText(error));
      field.reportValidity();
    }
  };
  return html`<label class="field">Values<input title="Press Enter to run these values" enterkeyhint="go" .value=${plan.values.join(", ")}
    @input=${(event: Event) => (event.target as HTMLInputElement).setCustomValidity("")} @change=${onChange} /></label>`;
}

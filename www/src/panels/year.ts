// The question which year's labs the visitor has. The answer is remembered.

import { html } from "lit";
import { labs } from "../engine/mit.js";
import { storeYears, YEARS, type Years } from "../model/years.js";

/** Buttons for the years. Until one is chosen, the labs of today are shown. */
export const askYear = (chosen: () => void) =>
  html`<p>${labs.years ? "Your year of the course:" : "Which year of the course is yours?"}</p>
    <div class="row" role="group" aria-label="Your year of the course">${Object.entries(YEARS).map(
      ([years, name]) =>
        html`<button aria-pressed=${years === labs.years} title="The labs as they were numbered then" @click=${() => {
          storeYears(years as Years);
          labs.years = years as Years;
          chosen();
        }}>${name}</button>`,
    )}</div>`;

// The visitor's year of the course. It decides the names of the labs, which tests they have, and the conditions of
// those tests.

import { FIRST_YEAR, LATEST_YEAR } from "@splitbrain/shared/course-years.js";
import { html } from "lit";
import { guest } from "../../../engine/guest.js";
import { textOf } from "../../../ui/dom/dom.js";
import { store, stored } from "../../../ui/dom/storage.js";

const KEY = "splitbrain-years";
export const KNOWN_YEARS = Array.from({ length: LATEST_YEAR - FIRST_YEAR + 1 }, (_, i) => LATEST_YEAR - i);
/** Earlier releases have stored a span of years. */
const LAST_YEAR_OF: Readonly<Record<string, number>> = { "since-2025": 2026, "in-2024": 2024, "until-2023": 2023 };

function storedYear(): number | undefined {
  const text = stored(KEY) ?? "";
  return KNOWN_YEARS.find((year) => String(year) === text || year === LAST_YEAR_OF[text]);
}

let chosen = storedYear();

/**
 * Returns the year as the command finds it: the one that was chosen, else that of the open program's own tests, else
 * the latest.
 */
export const courseYear = (): number => chosen ?? (guest.program ? guest.capabilities.year : undefined) ?? LATEST_YEAR;

/** Draws the choice, which is saved in this browser. `onChange` must redraw all that depends on the year. */
export function drawYearChoice(onChange: () => void, { shown = courseYear(), isDisabled = false } = {}) {
  const choose = (event: Event) => {
    chosen = Number(textOf(event));
    store(KEY, String(chosen));
    onChange();
  };
  return html`<label class="row" title="The year decides the numbers of the labs, their tests and their time limits">Year
    <select aria-label="Year of the course" ?disabled=${isDisabled} @change=${choose}>${KNOWN_YEARS.map(
      (year) => html`<option .selected=${year === shown}>${year}</option>`,
    )}</select></label>`;
}

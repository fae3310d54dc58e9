// How the user's text was read: what was left out, and the choice if it has several meanings.

import type { LogReadings } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";

export interface Reading extends LogReadings {
  /** The rows of the reading that the user has chosen. */
  readonly chosen?: string;
}

export function drawChoice(reading: Reading | null, choose: (rows: string) => void) {
  if (!reading?.question) return nothing;
  const { question, mustChoose, readings, chosen } = reading;
  const shown = chosen ?? (mustChoose ? undefined : readings[0]?.rows);
  const buttons = readings.map(
    ({ label, rows }) =>
      html`<button title=${rows} aria-pressed=${rows === shown} @click=${() => choose(rows)}>${label}</button>`,
  );
  return html`<section class="choice ${chosen ? "" : "undecided"}"><p role="alert"><b>${question}</b></p>
    <div class="row small" role="group" aria-label="Readings">${buttons}</div></section>`;
}

export function drawNotes(reading: Reading | null) {
  // The notes describe the text as it was pasted, which a chosen reading has replaced.
  if (!reading?.notes.length || reading.chosen) return nothing;
  return html`<p role="status"><b>How it was read:</b> ${reading.notes.join(" ")}</p>`;
}

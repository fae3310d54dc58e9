// Draws the entries of the catalogue with the user's progress: as rows of a chapter, and as tiles.

import { count } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { progress } from "../../../ui/progress.js";
import { ANSWERS } from "../answers.js";
import { addressOf } from "../contents.js";
import type { Entry, Group } from "../entries.js";

const isDone = ({ name }: Entry) => progress().done.has(name);

export const countDone = (entries: readonly Entry[]): number => entries.filter(isDone).length;

const drawMark = (entry: Entry) =>
  isDone(entry)
    ? html`<span class="mark done" role="img" aria-label="done">✓</span>`
    : html`<span class="mark"></span>`;

const drawLength = ({ minutes }: Entry) =>
  minutes === null ? nothing : html`<span class="length">${minutes} min</span>`;

const drawRow = (entry: Entry) =>
  html`<li><a href=${entry.address}>${drawMark(entry)}<span class="title">${entry.title}</span>
    <span class="source">${entry.label}</span>${drawLength(entry)}</a></li>`;

/** Draws a chapter: what it is about and how much of it is done, beside its entries. */
export function drawGroup({ title, about, entries }: Group, noun: "Lessons" | "Stories") {
  const done = countDone(entries);
  const minutes = entries.reduce((sum, entry) => sum + (entry.minutes ?? 0), 0);
  return html`<div class="chapter box"><div><h3>${title}</h3>${about ? html`<p>${about}</p>` : nothing}
      <p class="fine">${done} of ${entries.length} done · ${minutes} min</p></div>
    <ol aria-label="${noun} of ${title}">${entries.map(drawRow)}</ol></div>`;
}

export function drawTiles(label: string, entries: readonly Entry[]) {
  return html`<ul class="tiles" aria-label=${label}>${entries.map((entry) => {
    const actions = progress().done.get(entry.name);
    return html`<li><a class="box" href=${entry.address}><span class="title">${entry.title}</span><span class="about">${entry.about}</span>
      <span class="foot"><span class="source">${entry.label}</span>
        ${actions ? html`<span class="length good">solved in ${count(actions, "action")}</span>` : drawLength(entry)}
        ${isDone(entry) ? drawMark(entry) : nothing}</span></a></li>`;
  })}</ul>`;
}

export const drawAnswers = () =>
  html`<div class="box answers" role="group" aria-label="Questions and answers">${ANSWERS.map(
    ({ question, answer, story }) => html`<details><summary>${question}</summary>
      <p>${answer} <a href=${addressOf({ name: story })}>A story about this</a></p></details>`,
  )}</div>`;

// "Labs 1 to 3": a card for each topic of the labs of MIT 6.824. A card leads to its demonstration.

import { html, nothing } from "lit";
import { LABS, type Lab, type LabItem } from "../../../model/labs.js";
import { PLACES } from "../../../model/places.js";
import { ENTRY_PICTURES } from "./pictures/lessons.js";
import { drawPicture } from "./pictures/picture.js";

export const sectionOfLab = ({ number }: Lab): string => `lab-${number}`;

export const drawLabs = () =>
  html`<div id="labs"><h2>Labs 1 to 3 of MIT 6.824</h2>
    <p>Each card plays one idea of the labs in a running cluster, step by step. The labs have the numbers that they had until 2023.</p>
    ${LABS.map(drawLab)}
    <p class="today"><b>Today the course is called 6.5840.</b> It has a new lab 2, a key/value server on one machine, so Raft is lab 3 and the
      replicated service is lab 4. Since 2025 that service has no Append and no duplicate table:
      <a href="#story=kv/versions">a Put carries a version</a> instead.
      You can <a href=${PLACES.labs.address}>test your own solution</a> to the old or the new labs.</p></div>`;

function drawLab(lab: Lab) {
  const title = `Lab ${lab.number}: ${lab.title}`;
  const today = lab.numberToday === lab.number ? `still lab ${lab.number}` : `lab ${lab.numberToday}`;
  return html`<section id=${sectionOfLab(lab)} aria-label=${title}><h3>${title} <span class="fine">${today} in today's 6.5840</span></h3>
    <ol class="tiles">${lab.items.map(drawItem)}</ol></section>`;
}

function drawItem({ title, about, part, partToday, name, address }: LabItem) {
  const parts = part === partToday ? nothing : html`<span class="fine"><b>${part}</b> · today ${partToday}</span>`;
  return html`<li><a class="box" href=${address}>${drawPicture(ENTRY_PICTURES[name])}
    <span class="title">${title}</span> <span class="about">${about}</span>
    <span class="foot"><span class="play">Play</span> ${parts}</span></a></li>`;
}

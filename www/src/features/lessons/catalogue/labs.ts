// "Labs 1 to 3": a card for each topic of the labs of MIT 6.824. A card plays its demonstration, and unfolds its material.

import { html, nothing } from "lit";
import { addressOfTests } from "../../../model/fragments.js";
import { LABS, type Lab, type LabItem } from "../../../model/labs.js";
import { PLACES } from "../../../model/places.js";
import { watched } from "../../../ui/watched.js";
import { ANSWERS } from "../answers.js";
import { type Entry, ofKind } from "../entries.js";
import { cardOf, MATERIAL } from "./material.js";
import { drawAnswers, drawDone, drawEntries, drawTick, isDone } from "./parts.js";
import { LAB_PICTURES } from "./pictures/labs.js";
import { drawPicture } from "./pictures/picture.js";

/** Draws the page's primary button, which plays the first card that is not watched yet, and the progress beside it. */
export function drawTour() {
  const items = LABS.flatMap((lab) => lab.items);
  const unwatched = items.filter(({ name }) => !watched().has(name));
  const seen = items.length - unwatched.length;
  const next = unwatched[0] ?? items[0];
  const verb = seen === 0 ? "Start" : unwatched.length > 0 ? "Continue" : "Repeat";
  return html`<a class="start" href=${next?.address} title="Play “${next?.title}”">${verb} the tour <span aria-hidden="true">→</span></a>
    <div class="total"><span class="fine">${seen} of ${items.length} watched</span>
      <progress max=${items.length} .value=${seen} aria-label="Cards watched"></progress></div>`;
}

/** `unfolded` is the name of the card whose material is shown, and a card's button calls `toggle` with its name. */
export function drawLabs(catalogue: readonly Entry[], unfolded: string | null, toggle: (card: string) => void) {
  const drawItem = (item: LabItem) => {
    const entries = entriesOf(item, catalogue);
    const isUnfolded = item.name === unfolded;
    return html`<li><div class="card box" id="labs/${item.name}">${drawLink(item)}
        <button aria-expanded=${isUnfolded} title="Show or hide its lessons, questions, challenges and tutorial"
          @click=${() => toggle(item.name)}>Lessons and more <span class="hidden-text">about ${item.title}</span> ${drawDone(entries)}</button></div>
      ${isUnfolded ? drawMaterial(item, entries, catalogue) : nothing}</li>`;
  };
  return html`${LABS.map((lab) => drawLab(lab, lab.items.map(drawItem)))}
    <p class="today"><b>Today the course is called 6.5840.</b> The labs above have their numbers from before 2024.
      Today's lab 2 is a key/value server on one machine, so Raft is lab 3 and the
      replicated service is lab 4. Since 2025 that service has no Append and no duplicate table:
      <a href="#story=kv/versions">a Put carries a version</a> instead.
      You can <a href=${PLACES.labs.address}>test your own solution</a> to the old or the new labs.</p>`;
}

/** Returns the entries of a card. A story that the table leaves out joins them once the visitor has finished it. */
function entriesOf(card: LabItem, catalogue: readonly Entry[]): Entry[] {
  const names = MATERIAL[card.name]?.entries ?? [];
  const listed = names.flatMap((name) => catalogue.filter((entry) => entry.name === name));
  const finished = catalogue.filter((entry) => isDone(entry) && cardOf(entry.name) === card.name);
  return [...new Set([...listed, ...finished])];
}

function drawLab(lab: Lab, cards: unknown) {
  const title = `Lab ${lab.number}: ${lab.title}`;
  const today = lab.numberToday === lab.number ? `still lab ${lab.number}` : `lab ${lab.numberToday}`;
  return html`<section id="lab-${lab.number}" aria-label=${title}><div class="heading">
      <h2>${title} <span class="fine">${today} in today's 6.5840</span></h2>
      <a href=${addressOfTests(lab.number)} title="Splitbrain takes them in virtual time, and each opens as a run"
        >Run the course's tests of lab ${lab.number} <span aria-hidden="true">→</span></a></div>
    <ol class="cards">${cards}</ol></section>`;
}

function drawLink({ title, about, part, partToday, name, address }: LabItem) {
  const parts = part === partToday ? nothing : html`<span class="fine"><b>${part}</b> · today ${partToday}</span>`;
  return html`<a href=${address}>${drawPicture(LAB_PICTURES[name])}
    <span class="title">${title} ${watched().has(name) ? drawTick("watched") : nothing}</span> <span class="about">${about}</span>
    <span class="foot"><span class="play">Play</span> ${parts}</span></a>`;
}

function drawMaterial({ name, title }: LabItem, entries: readonly Entry[], catalogue: readonly Entry[]) {
  const address = MATERIAL[name]?.tutorial ?? "";
  const tutorials = catalogue
    .filter((entry) => address.startsWith(`${entry.name}#`))
    .map((one) => ({ ...one, name: address, address }));
  const answers = ANSWERS.filter(({ story }) => cardOf(story) === name);
  const drawList = (heading: string, list: readonly Entry[], detailsOf?: () => unknown) =>
    list.length > 0 ? html`<div><h3>${heading}</h3>${drawEntries(heading, list, detailsOf)}</div>` : nothing;

  return html`<div class="material box" role="group" aria-label="More about ${title}">
    ${drawList("Lessons", ofKind(entries, "Lesson", "Story", "Practice"), () => nothing)}
    ${answers.length > 0 ? html`<div><h3>Common questions</h3>${drawAnswers(answers)}</div>` : nothing}
    ${drawList("Challenges", ofKind(entries, "Challenge"), () => nothing)}
    ${drawList("Tutorial", tutorials)}</div>`;
}

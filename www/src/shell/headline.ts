// The words above the stage: what matters at the moment and what to try, or on the first screen the ways in.

import { html, nothing } from "lit";
import { inWords } from "../parse-and-format/format.js";
import { headline, type View } from "../view-model/view.js";

interface Around {
  /** Whether this is the laboratory, and not a part of another page with headings of its own. */
  readonly all: boolean;
  /** Whether a story is open. It says what to try, and a hint could give away the answer to its question. */
  readonly told: boolean;
  showChecks(): void;
  /** Shows the chain of causes of this step. */
  why(step: number): void;
}

/** Draws the sentence about the latest important event, with a hint, and a warning if rules are switched off. */
export function drawHeadline(view: View | null, { all, told, showChecks, why }: Around) {
  if (!view)
    return html`<div class="say"><h1 role=${all ? nothing : "presentation"}>A cluster is starting</h1>
      <p>In a moment its servers will elect a leader.</p></div>`;
  const { frame } = view;
  const { text, step, section } = headline(view);
  const off = frame.rulesOff.map((rule) => inWords(rule).toLowerCase()).join(", ");
  const broken = frame.verdict.broken > 0;
  return html`<div class="say ${told ? "told" : ""}">
    <h1 role=${all ? nothing : "presentation"}>${text}</h1>
    <p>${broken || !told ? html`<span class=${broken ? "broken" : nothing}>${frame.hint}</span>` : nothing}
      ${broken ? html`<button class="link" title="Which property it is, and where it broke (5)" @click=${() => showChecks()}>Checks</button>` : nothing}
      ${step === null ? nothing : html`<button class="link" title="Walk up the causes (w)" @click=${() => why(step)}>Why?</button>`}
      ${section === null ? nothing : html`<span class="soft"> · ${section}</span>`}
      ${
        frame.rulesOff.length > 0
          ? html`<span class="brand" role="note">⚠ ${off} switched off: not the real protocol</span>`
          : nothing
      }</p>
  </div>`;
}

/** What the ways in open. */
interface Ways {
  learn(): void;
  test(): void;
  write(): void;
  play(): void;
}

/** Draws the welcome screen with its choices: learn Raft, test your own Raft, write a protocol, or play. */
export function drawFirstScreen(view: View | null, { learn, test, write, play }: Ways) {
  /** Draws one choice of the welcome screen: a button with a name, and a line about `what` it leads to. */
  const door = (name: string, what: string, open: () => void) =>
    html`<button class="door" @click=${open}><b>${name}</b><span>${what}</span><i aria-hidden="true">→</i></button>`;
  return html`<div class="doors">
    <h1>Break a real Raft cluster, and see why it survives.</h1>
    <p>Raft keeps several servers in agreement while some of them crash. ${
      view
        ? `${view.config.servers} of them run in this tab. ${view.frame.headline}`
        : "A cluster is starting in this tab."
    }</p>
    ${door("Learn Raft", "short lessons: see, predict, do", learn)}
    ${door("Test my own Raft", "the one from your MIT 6.5840 lab, in Go", test)}
    ${door("Write a protocol", "Paxos, gossip or your own, in JavaScript", write)}
    ${door("Just play", "crash a server, or cut the network", play)}
  </div>`;
}

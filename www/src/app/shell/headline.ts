// The text above the picture of the cluster: the latest important event with a hint, or the welcome screen.

import { inWords } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { headline } from "../../model/headline.js";
import type { View } from "../../model/view.js";

interface HeadlineOptions {
  /** Whether this is the full application, and not embedded in a page with headings of its own. */
  readonly all: boolean;
  /** Whether a story is open. The hint is then hidden, because it could give away the answer to a question. */
  readonly hasStory: boolean;
  /** Why the opened run failed, which takes the place of the hint; null if no such notice is open. */
  readonly failure: string | null;
  showChecks(): void;
  /** Shows the chain of causes of this step. */
  why(step: number): void;
}

/** Draws the sentence about the latest important event, with a hint, and a warning if rules are switched off. */
export function drawHeadline(view: View | null, { all, hasStory, failure, showChecks, why }: HeadlineOptions) {
  if (!view)
    return html`<div class="say"><h1 role=${all ? nothing : "presentation"}>A cluster is starting</h1>
      <p>In a moment its servers will elect a leader.</p></div>`;
  const { frame } = view;
  const { text, step, section } = headline(view);
  const rulesOffText = frame.rulesOff.map((rule) => inWords(rule).toLowerCase()).join(", ");
  const broken = frame.verdict.broken > 0;
  const hint = broken || !hasStory ? html`<span class=${broken ? "broken" : nothing}>${frame.hint}</span>` : nothing;
  return html`<div class="say ${hasStory ? "told" : ""}">
    <h1 role=${all ? nothing : "presentation"}>${text}</h1>
    <p>${failure === null ? hint : html`<span class="broken" role="alert">${failure}</span>`}
      ${broken ? html`<button class="link" title="Show the violated property and its step (5)" @click=${() => showChecks()}>Checks</button>` : nothing}
      ${step === null ? nothing : html`<button class="link" title="Show the chain of causes (w)" @click=${() => why(step)}>Why?</button>`}
      ${section === null ? nothing : html`<span class="soft"> · ${section}</span>`}
      ${
        frame.rulesOff.length > 0
          ? html`<span class="brand" role="note">⚠ ${rulesOffText} switched off: not the real protocol</span>`
          : nothing
      }</p>
  </div>`;
}

interface WelcomeActions {
  learn(): void;
  test(): void;
  write(): void;
  logs(): void;
  play(): void;
}

/** Draws the welcome screen with its choices: learn Raft, test your own lab, write a protocol, read your logs, or play. */
export function drawWelcome(view: View | null, { learn, test, write, logs, play }: WelcomeActions) {
  const choice = (name: string, what: string, open: () => void) =>
    html`<button class="welcome-choice" @click=${open}><b>${name}</b><span>${what}</span><i aria-hidden="true">→</i></button>`;
  return html`<div class="welcome">
    <h1>Break a real Raft cluster, and see why it survives.</h1>
    <p>Raft keeps several servers in agreement while some of them crash. ${
      view
        ? `${view.config.servers + (view.config.others?.replica ?? 0)} of them run in this tab. ${view.frame.headline}`
        : "A cluster is starting in this tab."
    }</p>
    ${choice("Learn Raft", "short lessons: see, predict, do", learn)}
    ${choice("Test my own lab", "Raft and the others of MIT 6.5840, in Go", test)}
    ${choice("Write a protocol", "Paxos, gossip or your own, in JavaScript", write)}
    ${choice("Read my logs", "drop those of etcd, Consul or your own Raft", logs)}
    ${choice("Just play", "crash a server, or cut the network", play)}
  </div>`;
}

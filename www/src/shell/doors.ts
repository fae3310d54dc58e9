// The first screen: one sentence that says what this is, and three ways in. The cluster beside it is alive, and whoever touches it plays.

import { html } from "lit";
import type { View } from "../model/view.js";

/** What the ways in open. */
interface Ways {
  learn(): void;
  test(): void;
  play(): void;
}

export function doors(view: View | null, { learn, test, play }: Ways) {
  const door = (name: string, what: string, open: () => void) =>
    html`<button class="door" @click=${open}><b>${name}</b><span>${what}</span><i aria-hidden="true">→</i></button>`;
  return html`<div class="doors">
    <h1>Break a real Raft cluster, and see why it survives.</h1>
    <p>Raft keeps several servers in agreement while some of them crash. ${view ? `${view.config.servers} of them run in this tab. ${view.frame.headline}` : "A cluster is starting in this tab."}</p>
    ${door("Learn Raft", "short lessons: see, predict, do", learn)}
    ${door("Test my own Raft", "the one from your MIT 6.5840 connection, in Go", test)}
    ${door("Just play", "crash a server, or cut the network", play)}
  </div>`;
}

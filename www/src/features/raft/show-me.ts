// The demonstrations that Raft offers, and the rules that change how they end.

import { count } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { nameIn, nodeOf } from "../../model/view.js";
import { ShowMe } from "../../ui/show-me/show-me.js";
import { PHONE } from "../../ui/show-me/style.js";
import type { ServiceStaging } from "../key-value/demonstrations/staging.js";
import { OF_RAFT } from "./demonstrations/all.js";

/** The rules that have a switch among the tools, by their names, with what to try without them. */
export const WHAT_IF: Readonly<Record<string, string>> = {
  "one-vote-a-term": "Now split the vote: a server can vote for several candidates.",
  "election-restriction": "A server that is missing committed entries can now win.",
  "random-election-timeout": "Now split the vote: the candidates time out together.",
  "majority-to-commit": "Now make two leaders: both can commit.",
};

@customElement("sb-raft-show-me")
export class RaftShowMe extends ShowMe<ServiceStaging> {
  static override styles = css`
    .choices {
      grid-template-columns: auto auto;
    }
    .choices button {
      gap: 4px;
      padding-inline: 6px 2px;
      font-size: 12px;
    }
    .state {
      display: grid;
      grid-template-columns: auto 1fr;
      gap: 2px 8px;
      margin: 6px 0 0;
      padding: 6px 8px;
      border-radius: 6px;
      background: var(--sunk);
      font-size: 12px;
    }
    .state dt {
      font-weight: 600;
    }
    .state dd {
      margin: 0;
    }
    /* “More” takes the place of the fourth button. */
    @container ${PHONE} {
      .offer {
        grid-template-columns: 1fr 1fr;
        gap: 4px;
      }
      .offer > .link {
        grid-area: 2 / 2;
        text-align: center;
      }
      .choices {
        display: contents;
      }
      [aria-expanded="false"] + .choices :nth-child(4):not(.last) {
        display: none;
      }
    }
  `;

  protected readonly offered = OF_RAFT;

  /** The ring draws neither a vote nor a store, and does not tell disk from memory. */
  protected override drawCardEnd() {
    const { frame } = this.view;
    const node = nodeOf(frame, this.runner.staging?.inspected);
    if (!node?.durable) return nothing;
    const { name, durable, server } = node;
    return html`<dl class="state">
      <dt>${name}’s disk</dt><dd>currentTerm ${durable.term}, votedFor ${nameIn(frame, durable.votedFor)}, log to ${durable.lastIndex}</dd>
      <dt>Memory</dt><dd>${server ? `commitIndex ${server.commitIndex}, ${count(server.storeSize, "key")} in the store` : "lost in the crash"}</dd>
    </dl>`;
  }
}

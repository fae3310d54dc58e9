// The demonstrations that Raft offers, and the rules that change how they end.

import { css } from "lit";
import { customElement } from "lit/decorators.js";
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
}

// What a panel about Raft or MapReduce shows while the nodes run a user's protocol.

import { html } from "lit";

/** Says that a panel has nothing to show. `what` is its subject, such as "the logs of Raft". */
export const onlyRaft = (what: string) =>
  html`<section><div class="empty"><p>This panel shows ${what}. These nodes run a protocol of their own: click a node to see its state.</p></div></section>`;

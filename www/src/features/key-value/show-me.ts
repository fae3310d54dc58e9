// The demonstrations that the key/value service offers.

import type { PropertyValues } from "lit";
import { customElement } from "lit/decorators.js";
import { send } from "../../ui/dom/dom.js";
import { ShowMe } from "../../ui/show-me/show-me.js";
import { deposedLeader } from "./demonstrations/deposed-leader.js";
import { lostReply } from "./demonstrations/lost-reply.js";
import { shardMove } from "./demonstrations/shard-move.js";
import { snapshot } from "./demonstrations/snapshot.js";
import type { Demonstration, ServiceStaging } from "./demonstrations/staging.js";
import { drawWarning } from "./what-if.js";

@customElement("sb-show-me")
export class ServiceShowMe extends ShowMe<ServiceStaging> {
  /** Whether the page follows an operation because a conclusion cites it. */
  #isCiting = false;

  protected get offered() {
    return this.view.frame.shards ? [shardMove] : [lostReply, deposedLeader, snapshot];
  }

  protected drawCardEnd() {
    return drawWarning(this.view, false, "Repeat in a clean run", () => void this.runner.startClean());
  }

  protected override updated(changed: PropertyValues) {
    const cited = this.conclusion ? (this.staging?.cited ?? null) : null;
    if (this.#isCiting !== (cited !== null)) {
      this.#isCiting = cited !== null;
      // The picture keeps the entries of the followed operation in view.
      send(this, "sb-follow", cited);
    }
    super.updated(changed);
  }

  protected override start(demonstration: Demonstration) {
    // With no operation chosen, the page follows the newest one, and that is the demonstration's.
    send(this, "sb-follow", null);
    super.start(demonstration);
  }
}

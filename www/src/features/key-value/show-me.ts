// The demonstrations that the key/value service offers.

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
  protected get offered(): Record<string, Demonstration> {
    return this.view.frame.shards
      ? { "shard-move": shardMove }
      : { retry: lostReply, "deposed-leader": deposedLeader, "install-snapshot": snapshot };
  }

  protected override drawCardEnd() {
    return drawWarning(this.view, false, "Repeat in a clean run", () => void this.runner.startClean());
  }

  protected override reveal() {
    const { conclusion, staging } = this.runner;
    // The picture keeps the entries of the followed operation in view. With none chosen, it follows the newest one.
    send(this, "sb-follow", conclusion ? (staging?.cited ?? null) : null);
  }
}

// The demonstrations that the key/value service offers.

import { customElement } from "lit/decorators.js";
import { send } from "../../ui/dom/dom.js";
import { ShowMe } from "../../ui/show-me/show-me.js";
import { OF_SERVICE, OF_SHARDS } from "./demonstrations/all.js";
import type { ServiceStaging } from "./demonstrations/staging.js";
import { drawWarning } from "./what-if.js";

@customElement("sb-show-me")
export class ServiceShowMe extends ShowMe<ServiceStaging> {
  protected override readonly shownFirst = 2;

  protected get offered() {
    return this.view.frame.shards ? OF_SHARDS : OF_SERVICE;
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

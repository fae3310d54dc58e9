// The base of all panels: it has the connection to the engine and the view to draw.

import { LitElement } from "lit";
import { property } from "lit/decorators.js";
import type { Connection } from "../connection/connection.js";
import type { View } from "../view-model/view.js";

export abstract class Panel extends LitElement {
  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view!: View;
}

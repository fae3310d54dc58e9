// The picture of a MapReduce job: Figure 1 of the paper, at the moment shown.

import { customElement, property } from "lit/decorators.js";
import type { Selection } from "../../../model/selection.js";
import type { View } from "../../../model/view.js";
import { Connected } from "../../../ui/panel.js";
import type { Theme } from "../../../ui/style/palette.js";

@customElement("sb-data-flow")
export class DataFlow extends Connected {
  @property({ attribute: false }) view: View | null = null;
  @property({ attribute: false }) selected: Selection = null;
  @property() theme: Theme = "light";
}

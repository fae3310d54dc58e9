// The element as an anywidget module, for Jupyter, marimo and MyST. It holds all that it needs, since a notebook has no
// place for files.

import "./splitbrain.js";
import type { SplitBrain } from "splitbrain/element";
import type { AnyWidget, Model } from "splitbrain/widget";
import { ATTRIBUTES } from "./embed/attributes.js";

interface WidgetState {
  /** Where the widget is shown: nowhere yet, or in several places. */
  readonly clusters: Set<SplitBrain>;
  /** Commands that came before it was shown anywhere. */
  readonly waitingCommands: string[];
}
const states = new WeakMap<Model, WidgetState>();

/** Runs a command such as `crash leader` on a cluster. A failure is logged to the console. */
const runCommand = (cluster: SplitBrain, command: string) =>
  cluster.do(command).catch((error: unknown) => {
    console.warn(`splitbrain: “${command}” was not done: ${error instanceof Error ? error.message : error}`);
  });

/** Returns a widget's clusters and waiting commands. The first call also starts to listen for the widget's commands. */
function stateOf(model: Model): WidgetState {
  const existing = states.get(model);
  if (existing) return existing;
  const state: WidgetState = { clusters: new Set(), waitingCommands: [] };
  states.set(model, state);
  model.on?.("msg:custom", (command) => {
    if (state.clusters.size === 0) state.waitingCommands.push(String(command));
    for (const cluster of state.clusters) void runCommand(cluster, String(command));
  });
  return state;
}

export default {
  /** Starts to listen for commands as soon as the widget exists, so that those sent before it is shown are not lost. */
  initialize({ model }) {
    stateOf(model);
  },
  /**
   * Shows a cluster in `el` that follows the widget's settings, and runs the waiting commands. Returns the clean-up
   * function.
   */
  render({ model, el }) {
    const cluster = document.createElement("split-brain");
    /** Copies one setting of the widget to the cluster: the height as a style, any other as an attribute. */
    const copySetting = (trait: string) => {
      const setting = model.get(trait) ?? "";
      const name = trait === "from_" ? "from" : trait;
      const value = setting === false ? "" : String(setting);
      if (name === "height") cluster.style.height = value && `${Number.parseInt(value, 10)}px`;
      else if (value) cluster.setAttribute(name, value);
      else cluster.removeAttribute(name);
    };
    // `from` is a keyword in Python, so its trait can also be named `from_`.
    for (const name of [...ATTRIBUTES, "from_", "height"]) {
      if (model.get(name) !== undefined) copySetting(name);
      model.on?.(`change:${name}`, () => copySetting(name));
    }
    // In JupyterLab a key pressed in the cluster would otherwise also delete or insert cells.
    el.dataset.lmSuppressShortcuts = "true";
    el.append(cluster);
    const { clusters, waitingCommands } = stateOf(model);
    clusters.add(cluster);
    for (const command of waitingCommands.splice(0)) void runCommand(cluster, command);
    return () => clusters.delete(cluster);
  },
} satisfies AnyWidget;

// Back, Next and "2 of 4" in a figure, and their keys.

import { html, nothing } from "lit";
import { consume } from "../../ui/dom/focus.js";
import type { StepperButton, Stops } from "../../ui/stepper.js";
import "../../ui/stepper.js";
import type { Figure } from "./figure.js";

const hasStepper = ({ stops }: Figure): boolean => stops.length > 1;

export function drawStepper(figure: Figure) {
  if (!hasStepper(figure)) return nothing;
  const { stop } = figure;
  const count = figure.stops.length;

  // A figure opens at its end, where a disabled Next would leave the reader no way in.
  const next: StepperButton =
    stop === count - 1
      ? { label: "Start over", title: "Go to the first stop", go: () => figure.goToStop(0) }
      : { label: "Next", title: "Go to the next stop", go: () => figure.goToStop(stop + 1) };
  const back = stop > 0 ? () => figure.goToStop(stop - 1) : null;
  const stops: Stops = { position: stop + 1, count, back, next, tryIt: null };
  return html`<sb-stepper role="group" aria-label="Stop ${stops.position} of ${count}" .stops=${stops}
    @keydown=${(event: KeyboardEvent) => goToStopByKey(figure, event)}></sb-stepper>`;
}

/** Returns false for a key that leads to no stop. That key is left to the author's page, which may turn its slides. */
export function goToStopByKey(figure: Figure, event: KeyboardEvent): boolean {
  if (!hasStepper(figure) || event.altKey || event.ctrlKey || event.metaKey) return false;
  const { stop, stops } = figure;
  const targets: Record<string, number> = { ArrowLeft: stop - 1, ArrowRight: stop + 1, Home: 0, End: stops.length - 1 };
  const target = targets[event.key];
  if (target === undefined || !stops[target]) return false;

  consume(event, () => figure.goToStop(target));
  return true;
}

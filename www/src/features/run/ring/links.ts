// The links between servers. If a direction is cut or holds messages, the sender's half is dashed and has a sign.

import { nothing, type SVGTemplateResult, svg } from "lit";
import { between, distance, n, type Point } from "../../../model/geometry/geometry.js";
import { marks } from "../../../model/marks.js";
import { type LinkState, type Pair, pairs, stateOf } from "../../../model/network.js";
import { nameIn } from "../../../model/view.js";
import { consume } from "../../../ui/dom/focus.js";
import type { Context } from "./context.js";

/**
 * Draws each link as a button. `focus` is the index of the link that Tab reaches; `open` opens its menu; `key` gets
 * other keys.
 */
export function drawLinks(
  context: Context,
  focus: number,
  open: (pair: Pair, at: Point) => void,
  key: (event: KeyboardEvent, index: number) => void,
): SVGTemplateResult[] {
  return pairs(context.frame).map((pair, index) => {
    const a = context.layout.at.get(pair.a);
    const b = context.layout.at.get(pair.b);
    if (!a || !b) return svg``;
    const middle = between(a, b, 0.5);
    // The sign stands on the sender's half, clear of its circle.
    const signPosition = Math.min(0.45, Math.max(0.32, (context.layout.timerR + 10) / Math.max(1, distance(a, b))));
    const forward = stateOf(context.frame, pair.a, pair.b);
    const back = stateOf(context.frame, pair.b, pair.a);
    const [one, other] = [nameIn(context.frame, pair.a), nameIn(context.frame, pair.b)];
    const name = `Link ${one} – ${other}, ${linkInWords(forward, back, one, other)}`;
    return svg`
      <g class="link" role="button" aria-haspopup="dialog" tabindex=${focus === index ? 0 : -1} data-link=${index}
        @click=${() => open(pair, middle)}
        @keydown=${(event: KeyboardEvent) => {
          if (event.key === "Enter" || event.key === " ") consume(event, () => open(pair, middle));
          else key(event, index);
        }}>
        <title>${name}</title>
        <line class="reach" x1=${n(a.x)} y1=${n(a.y)} x2=${n(b.x)} y2=${n(b.y)} />
        <line class=${`half ${forward}`} x1=${n(a.x)} y1=${n(a.y)} x2=${n(middle.x)} y2=${n(middle.y)} />
        <line class=${`half ${back}`} x1=${n(b.x)} y1=${n(b.y)} x2=${n(middle.x)} y2=${n(middle.y)} />
        ${drawSign(forward, between(a, b, signPosition))}${drawSign(back, between(b, a, signPosition))}
      </g>`;
  });
}

/** Draws a cross for a cut direction of a link, or a pause symbol for one that holds messages. */
function drawSign(state: LinkState, at: Point) {
  if (state === "open") return nothing;
  const d =
    state === "cut" ? `M${n(at.x - 3.5)} ${n(at.y - 3.5)}l7 7m0-7l-7 7` : `M${n(at.x - 2.5)} ${n(at.y - 4)}v8m5-8v8`;
  return svg`<circle class="sign-back" cx=${n(at.x)} cy=${n(at.y)} r="6.5" />
    <path class=${`sign ${state}`} data-mark=${marks(state === "cut" ? "cut" : "held")} d=${d} />`;
}

/**
 * Describes the state of a link for screen readers. `forward` is the direction from the node named `a` to `b`, `back`
 * the other one.
 */
function linkInWords(forward: LinkState, back: LinkState, a: string, b: string): string {
  const word = { open: "open", cut: "cut", hold: "holding messages" };
  if (forward === back) return word[forward];
  return `${a} to ${b} ${word[forward]}, ${b} to ${a} ${word[back]}`;
}

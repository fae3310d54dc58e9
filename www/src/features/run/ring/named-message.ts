// A message that a stop is about: an arrow along its route, with its name. It stays after the message has arrived.

import { css, type SVGTemplateResult, svg } from "lit";
import { type Box, bearing, n, type Point } from "../../../model/geometry/geometry.js";
import { nameOf, type SubjectOf } from "../../../model/spotlight.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { textWidth } from "../../../ui/dom/measure.js";

export const NAME_HEIGHT = 16;
const NAME_PADDING = 5;
const NAME_GAP = 2;

export const namedMessageStyle = css`
  .named-message {
    --arrow: var(--accent);
    pointer-events: none;
  }
  .named-message.lost {
    --arrow: var(--warn);
  }
  .named-message .route {
    fill: none;
    stroke: var(--arrow);
    stroke-width: 2;
  }
  .named-message.lost polyline.route {
    stroke-dasharray: 4 3;
  }
  .named-message :is(.arrowhead, rect) {
    fill: var(--arrow);
    stroke: none;
  }
  .named-message text {
    fill: var(--card);
    stroke: none;
    font-size: 11px;
    font-weight: 600;
    text-anchor: middle;
    dominant-baseline: central;
  }
`;

/** A message, its route, and the place for its name. */
export interface NamedMessage {
  readonly message: SubjectOf<"message">;
  readonly route: readonly Point[];
  readonly nameAt: Point;
}

/** Draws the arrows first, so that none covers a name. */
export const drawNamed = (messages: readonly NamedMessage[]): SVGTemplateResult[] => {
  const drawable = messages.filter(({ route }) => route.length > 1);
  return [...drawable.map(drawArrow), ...drawable.map(drawName)];
};

export function namesTouch(one: NamedMessage, other: NamedMessage): boolean {
  const reach = (nameWidth(one.message) + nameWidth(other.message)) / 2;
  const isLevel = Math.abs(one.nameAt.y - other.nameAt.y) < NAME_HEIGHT + NAME_GAP;
  return isLevel && Math.abs(one.nameAt.x - other.nameAt.x) < reach + NAME_GAP;
}

/** Returns true if a message's name reaches into the circle of a node. */
export function nameCovers({ message, nameAt }: NamedMessage, centre: Point, radius: number): boolean {
  const across = Math.max(0, Math.abs(nameAt.x - centre.x) - nameWidth(message) / 2);
  const down = Math.max(0, Math.abs(nameAt.y - centre.y) - NAME_HEIGHT / 2);
  return Math.hypot(across, down) < radius;
}

export function boxOfName({ message, nameAt }: NamedMessage): Box {
  const width = nameWidth(message);
  return { x: nameAt.x - width / 2, y: nameAt.y - NAME_HEIGHT / 2, width, height: NAME_HEIGHT };
}

const nameWidth = (message: SubjectOf<"message">): number =>
  textWidth(nameOf(message), `600 11px ${FONT}`) + 2 * NAME_PADDING;

function drawArrow({ message: { isLost }, route }: NamedMessage): SVGTemplateResult {
  const [beforeEnd, end] = route.slice(-2) as [Point, Point];
  const degrees = (bearing(beforeEnd, end) * 180) / Math.PI;
  const tip = isLost
    ? svg`<path class="route" d="M${n(end.x - 4)} ${n(end.y - 4)}l8 8m0-8l-8 8" />`
    : svg`<path class="arrowhead" transform="translate(${n(end.x)} ${n(end.y)}) rotate(${n(degrees)})" d="M0-5l5 9h-10z" />`;
  return svg`<g class="named-message ${isLost ? "lost" : ""}">
    <polyline class="route" points=${route.map(({ x, y }) => `${n(x)},${n(y)}`).join(" ")} />${tip}</g>`;
}

function drawName({ message, nameAt }: NamedMessage): SVGTemplateResult {
  const text = nameOf(message);
  const width = nameWidth(message);
  const x = Math.max(nameAt.x, width / 2);
  return svg`<g class="named-message ${message.isLost ? "lost" : ""}">
    <rect x=${n(x - width / 2)} y=${n(nameAt.y - NAME_HEIGHT / 2)} width=${n(width)} height=${NAME_HEIGHT} rx="5" />
    <text x=${n(x)} y=${n(nameAt.y)}>${text}</text></g>`;
}

// What a server has made of its log: its store, and its session table with each client's last request.

import { count, grouped } from "@splitbrain/shared/format.js";
import type { LogRow, Node, StateMachine } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import { marks } from "../../../../model/marks.js";
import { type KeyLine, keyLines, type SessionLine, sessionLines } from "../../../../model/service/evidence.js";
import { STORE } from "../../../../model/service/layout.js";
import { pairIn } from "../../../../model/service/wording.js";
import { showsPart, subjectsOf } from "../../../../model/spotlight.js";
import { nameIn } from "../../../../model/view.js";
import { type Context, classes, named } from "../context.js";

/** The widths of a key with its value and of a client's last request, where they stand side by side below the log. */
const KEY_WIDTH = 54;
const SESSION_WIDTH = 95;
/** Below the log: the width of the word before the items, and the least width of the table. */
const NAME_WIDTH = 36;
const MIN_TABLE_WIDTH = 100;
/** The width that the line below the log needs, besides a key with its value, for the table's full name. */
const WIDTH_FOR_NAME = 215;
/** The width of the number of items without room. */
const BADGE_WIDTH = 26;
/** The width of a letter of a value on a phone. */
const SMALL_LETTER = 6.05;
/** With this many lines, the number of items without room has a line of its own. */
const MANY_LINES = 4;

export function drawStore(context: Context, node: Node, machine?: StateMachine): TemplateResult {
  const total = machine?.keyCount ?? 0;
  const { hasLoad, storeLetters = 0 } = context.contents;
  const keyWidth = hasLoad ? SESSION_WIDTH : Math.max(KEY_WIDTH, storeLetters * STORE.letter);
  const lines = machine ? keyLines(machine, context.followed, room(context, total, storeWidth(context), keyWidth)) : [];
  const isDown = node.status === "down";
  const size = `${count(total, "key")}${isDown ? " in its snapshot" : ""}`;
  const label = `${node.name}'s store, ${size}${lines.map(({ key, value }) => `, ${key} = ${value}`).join("")}`;
  const items = lines.map((line, i) =>
    drawKey(context, line, lines.length, i === lines.length - 1 && total > lines.length),
  );
  const classNames = classes(
    "store",
    isDown && "on-disk",
    showsPart(context.spotlight, node.id, "store") && "featured",
  );
  return html`<div class=${classNames} role="button" tabindex="-1" aria-haspopup="dialog"
    title="Open ${node.name}'s store: ${size}" @click=${() => context.openStore(node.id)}>
    ${named(label, html`<span class="name">store</span>${drawItems(context, items, total, isDown ? "lost" : "empty")}`)}
  </div>`;
}

export function drawTable(context: Context, node: Node, row: LogRow, machine?: StateMachine): TemplateResult {
  const { view, followed, layout } = context;
  const isSubject = showsPart(context.spotlight, node.id, "table");
  // A story that has a session table asks what it holds, unless its stop shows that.
  const isConcealed = context.span !== null && context.spotlight?.isAsking && !isSubject;
  const total = machine?.sessions.length ?? 0;
  const lines =
    machine && !isConcealed
      ? sessionLines(
          machine,
          row,
          view.operations,
          followed,
          room(context, total, lineWidth(context) / 2 - NAME_WIDTH, SESSION_WIDTH),
        )
      : [];
  const isDown = node.status === "down";
  const explained = total < layout.lines ? lines.find((line) => line.foundDuplicate) : undefined;
  const items = lines.map((line) => {
    const session = drawSession(context, line, total > lines.length && !layout.isPhone && hasCountBeside(layout));
    return html`${session}${line === explained ? html`<span class="found">↑ seen before</span>` : nothing}`;
  });
  const classNames = classes("table", isDown && "on-disk", isSubject && "featured");
  return html`<div class=${classNames} role="group" aria-label="${node.name}'s session table">
    <span class="name">${tableName(context)}</span>${drawItems(context, items, total, isConcealed ? "?" : isDown ? "lost" : "none yet")}
  </div>`;
}

/** Returns the name that stands before a table below the log. It gives way before the table's lines do. */
function tableName(context: Context): string {
  const storeText = (context.contents.storeLetters ?? 0) * STORE.letter;
  const badge = context.view.machines.some(({ sessions }) => sessions.length > 1) ? BADGE_WIDTH : 0;
  return lineWidth(context) - storeText - badge >= WIDTH_FOR_NAME ? "session table" : "table";
}

/** Returns the width of the line below the log. */
const lineWidth = ({ layout }: Context): number => layout.log + layout.snapshot + 2 * layout.margin;

/** Returns the room for a store's keys. Below the log, a long value may take all but one request from the table. */
function storeWidth(context: Context): number {
  const { layout, contents } = context;
  if (!layout.isStacked) return layout.store - STORE.padding;
  const line = lineWidth(context);
  const half = line / 2 - NAME_WIDTH;
  const most = line - NAME_WIDTH - (contents.hasTable ? MIN_TABLE_WIDTH : 0);
  return contents.hasTable ? Math.max(half, Math.min(most, (contents.storeLetters ?? 0) * STORE.letter)) : most;
}

/** Returns how many of `total` items a store or a table shows. Below the log they share `width`. */
function room({ layout }: Context, total: number, width: number, itemWidth: number): number {
  if (layout.isStacked) return Math.max(1, Math.floor(width / itemWidth));
  return total > layout.lines && layout.lines >= MANY_LINES ? layout.lines - 1 : layout.lines;
}

/** Draws some of `total` items and the number of the others, or the text `empty` if there are none. */
function drawItems({ layout }: Context, items: readonly TemplateResult[], total: number, empty: string) {
  if (items.length === 0) return html`<span class="rest">${empty}</span>`;
  const rest = grouped(total - items.length);
  if (total === items.length || (layout.store > 0 && layout.store < 90)) return items;
  if (layout.lines >= MANY_LINES) return html`${items}<span class="rest">+${rest} more</span>`;
  // A bare “+3” after a value would read as a sum.
  const others = layout.isPhone
    ? html`<span class="rest badge">+${rest}</span>`
    : html`<span class="rest">+${rest} more</span>`;
  return html`${items.slice(0, -1)}<span class="with-rest">${items.at(-1)}${others}</span>`;
}

const hasCountBeside = ({ lines, store }: Context["layout"]) => lines < MANY_LINES && (store === 0 || store >= 90);

/** `shown` is the number of keys that the store shows. */
function drawKey(context: Context, { key, value, version, emphasis }: KeyLine, shown: number, sharesLine: boolean) {
  const { layout, contents, spotlight } = context;
  const width =
    storeWidth(context) / (layout.isStacked ? shown : 1) -
    (version > 0 ? 20 : 0) -
    (sharesLine && hasCountBeside(layout) ? (layout.isPhone ? BADGE_WIDTH : 44) : 0);
  const letter = layout.isPhone && !contents.simplified ? SMALL_LETTER : STORE.letter;
  const text = pairIn(key, value, Math.floor(width / letter + 0.01));
  const isSubject = subjectsOf(spotlight, "key").some((subject) => subject.key === key);
  return html`<span class=${classes("item", isSubject ? "followed" : !contents.simplified && emphasis)}><span>${text}</span>${
    version > 0 ? html`<small data-mark=${marks("version")}>v${version}</small>` : nothing
  }</span>`;
}

function drawSession(
  context: Context,
  { client, incarnation, number, reply, emphasis, foundDuplicate }: SessionLine,
  isTight: boolean,
) {
  const name = nameIn(context.view.frame, client);
  const answer = reply || "(empty)";
  const label = `Last request of ${name}: #${number}, answered ${answer}${foundDuplicate ? ", recognised a duplicate" : ""}`;
  const { table } = context.layout;
  const text = isTight || (table > 0 && table < 90) ? `${name}#${number}→${answer}` : `${name} #${number} → ${answer}`;
  return html`<div class=${classes("item", !context.contents.simplified && emphasis, foundDuplicate && "duplicate")} role="button" tabindex="-1" title=${label}
    data-mark=${marks("request", foundDuplicate && "seen-before")}
    @click=${() => context.follow({ client, incarnation, number })}>${named(label, html`<span>${text}</span>`)}</div>`;
}

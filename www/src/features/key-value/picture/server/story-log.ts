// A server's log in a story. Its entries are as large as their room, and have a remark only if there is news.

import type { Entry, LogRow, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import { inFull } from "../../../../model/command-words.js";
import { lostBy } from "../../../../model/lost-entries.js";
import { marks } from "../../../../model/marks.js";
import { isEntryOf, isOverruled } from "../../../../model/service/evidence.js";
import { roomInStory, type StoryColumns } from "../../../../model/service/story-columns.js";
import { COLUMN } from "../../../../model/service/story-layout.js";
import { hasArrived, showsEntry, subjectsOf } from "../../../../model/spotlight.js";
import { nodeOf } from "../../../../model/view.js";
import { logCell } from "../../../../ui/log-cell.js";
import type { Context } from "../context.js";
import { contentOf, drawEntryButton, drawReplaced, type EntryFacts, factsOf } from "./entry.js";

/** The width of a letter of a remark, and of the space around it. */
const LETTER = 6.2;
const PADDING = 8;

export function drawStoryLog(
  context: Context,
  node: Node,
  row: LogRow,
  { first, width }: StoryColumns,
): TemplateResult {
  // Empty columns would look like an empty log.
  if (row.first <= row.lastIndex && row.lastIndex < first)
    return html`<div class="log"><div class="behind">its log ends at ${row.lastIndex}</div></div>`;

  const nextIndex = nextIndexFor(context, node);
  const nextMark = html`<span class="next-index" title="The leader's nextIndex for ${node.name}">${
    width >= COLUMN.command ? "nextIndex" : "next"
  }</span>`;
  const drawColumn = (index: number) =>
    html`<div class="place">${drawSlot(context, node, row, index, width)}${index === nextIndex ? nextMark : nothing}</div>`;
  return html`<div class="log">${context.columns.map(({ index }) => drawColumn(index))}</div>`;
}

/** Returns the leader's nextIndex for a server, if the story is about it. */
function nextIndexFor({ view: { frame }, spotlight }: Context, node: Node): number | undefined {
  if (!spotlight?.needs.mentionsNextIndex) return undefined;
  return nodeOf(frame, frame.leader)?.server?.progress.find(({ peer }) => peer === node.id)?.nextIndex;
}

function drawSlot(context: Context, node: Node, row: LogRow, index: number, width: number): TemplateResult {
  const { spotlight, view } = context;
  const entry = row.entries.find((one) => one.index === index);
  if (entry) return drawEntry(context, node, row, entry, width);
  if (index < row.first) return drawReplaced(context, node, row, index, roomInStory(width, context.layout.entry));

  // A range in all logs asks the reader to compare them, and says of none that it should have an entry.
  const isWanted = subjectsOf(spotlight, "entries").some(({ node: owner, first, last }) =>
    owner === null ? first === index && last === index : owner === node.id && first <= index && index <= last,
  );
  const isMissing = isWanted && index > row.lastIndex && hasArrived(spotlight, view.frame.moment);
  if (!isMissing) return html`<div class="slot"><div class="vacant"></div></div>`;
  const hasWord = width >= COLUMN.term + 6;
  return html`<div class="slot highlight"><div class="vacant missing" data-mark=${marks(!hasWord && "missing")}>${hasWord ? "missing" : "–"}</div></div>`;
}

function drawEntry(context: Context, node: Node, row: LogRow, entry: Entry, width: number): TemplateResult {
  const { layout, spotlight } = context;
  const facts = factsOf(context, node, row, entry);
  const isHighlighted = isEntryOf(context.followed, entry) || showsEntry(spotlight, node.id, entry.index);
  const mark = facts.isTwice ? "violated" : null;
  const conflicts = !spotlight?.isAsking && isOverruled(context.view, entry);
  const room = roomInStory(width, layout.entry);
  const cell = logCell({ ...contentOf(context, entry), committed: facts.isCommitted, conflicts, mark }, room);

  const isUnsaved = spotlight?.needs.mentionsDisk && entry.index > row.durableIndex;
  const unsaved = isUnsaved ? ["not on disk", "unsaved"].find((remark) => fits(remark, width)) : null;
  const remark =
    duplicateInWords(facts, width) ?? unsaved ?? (isHighlighted ? replacedInWords(context, row, entry, width) : null);
  // A highlighted entry says why it is not applied yet, unless that could answer a question.
  const hasState = layout.caption > 0 && (facts.isApplied || (isHighlighted && !spotlight?.isAsking));
  const caption = remark ?? (hasState && fits(facts.state, width) ? facts.state : null);
  const drawing = html`<div class="entry">${cell}</div>
    ${caption ? html`<div class="caption">${caption}</div>` : nothing}`;
  const label = conflicts ? `${facts.label}, conflicts with the committed entry` : facts.label;
  return drawEntryButton(context, { ...facts, label }, isHighlighted, drawing);
}

const fits = (remark: string, width: number): boolean => remark.length * LETTER + PADDING <= width;

function duplicateInWords({ isTwice, isDuplicate, state }: EntryFacts, width: number): string | null {
  if (!isTwice && !isDuplicate) return null;
  if (fits(state, width)) return state;
  return isTwice ? "twice" : "skipped";
}

/** Names the entry that this one has just replaced, by what a cell of this width has shown of it. */
function replacedInWords({ view }: Context, row: LogRow, entry: Entry, width: number) {
  const lost = lostBy(row, view.now)?.entries ?? [];
  const replaced = lost.find(({ index, term }) => index === entry.index && term !== entry.term);
  if (!replaced) return null;

  const command = replaced.command && inFull(replaced.command);
  if (width >= COLUMN.command && command && fits(`was ${command}`, width)) return html`was <s>${command}</s>`;
  // A line through a single digit would hide it.
  const [long, short] = [`was term ${replaced.term}`, `was ${replaced.term}`];
  if (fits(long, width)) return long;
  return fits(short, width) ? html`<span data-mark=${marks("replaced-term")}>${short}</span>` : null;
}

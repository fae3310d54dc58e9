// A drawing as a table of log cells, which can be edited.

import type { Contradiction, Drawing, Reachability } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { textOf } from "../../../ui/dom/dom.js";
import { logCell } from "../../../ui/log-cell.js";
import { indexOf } from "./answers.js";
import type { Answers } from "./ask.js";

/** A column of the table grows with its widest term. */
const ROOM = {
  width: Number.POSITIVE_INFINITY,
  height: 28,
  type: { command: 13, term: 13 },
  spelling: "letter",
} as const;

type Server = Drawing["servers"][number];
export type Edit = (row: number, change: Partial<Server>) => void;

const ROLES = ["follower", "leader", "crashed"];
const ARROWS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};
/** These keys end a term, as they do in a typed row. */
const SEPARATORS = [" ", ","];

/** With `answers`, safe entries are solid and contradictions are marked. */
export function drawGrid(drawing: Drawing, answers: Answers | null, edit?: Edit) {
  const longest = Math.max(...drawing.servers.map(({ log }) => log.length));
  const columns = Array.from({ length: longest + (edit ? 1 : 0) }, (_, column) => column);
  const reasons = answers ? shownReasons(answers) : [];
  const marked = new Set(reasons.flatMap(({ cells }) => cells.map(String)));

  const drawCell = (server: Server, row: number, column: number) => {
    const term = server.log[column] ?? 0;
    const verdict = answers?.entries.find((one) => one.term === term && column <= one.columns[1]);
    const committed = verdict?.safety === "safe";
    const isMarked = marked.has(`${row},${column}`);
    const onInput = (event: Event) => {
      const field = event.target as HTMLInputElement;
      field.value = field.value.replace(/\D/g, "");
      const log = columns.map((at) => (at === column ? Number(field.value) : (server.log[at] ?? 0)));
      edit?.(row, { log: log.slice(0, log.findLastIndex(Boolean) + 1) });
    };
    const entry = term ? html`<div aria-hidden=${Boolean(edit)}>${logCell({ term, committed }, ROOM)}</div>` : nothing;
    return html`<td class="cell ${isMarked ? "marked" : ""}">${entry}${
      edit
        ? html`<input id="cell-${row}-${column}" inputmode="numeric" maxlength="4" autocomplete="off" tabindex=${column === 0 ? 0 : -1}
            aria-label="${drawing.names[row]}, index ${indexOf(drawing, column)}" aria-invalid=${isMarked} .value=${String(term || "")}
            @focus=${(event: Event) => (event.target as HTMLInputElement).select()} @input=${onInput}
            @keydown=${(event: KeyboardEvent) => moveFocus(event, row, column)} />`
        : nothing
    }</td>`;
  };

  const drawRole = ({ leader, crashed }: Server, row: number) => {
    const role = crashed ? "crashed" : leader ? "leader" : "follower";
    const choose = (chosen: string) => edit?.(row, { crashed: chosen === "crashed", leader: chosen === "leader" });
    return html`<td class="role"><select class=${role} aria-label="Role of ${drawing.names[row]}" @change=${(event: Event) => choose(textOf(event))}>
      ${ROLES.map((one) => html`<option .selected=${one === role}>${one}</option>`)}</select></td>`;
  };

  return html`<div class="scroll"><table class="grid" aria-label="Logs">
    <thead><tr><th>index</th>${columns.map((column) => html`<th>${indexOf(drawing, column)}</th>`)}</tr></thead>
    <tbody>${drawing.servers.map(
      (server, row) => html`<tr><th scope="row">${drawing.names[row]}</th>
        ${columns.map((column) => drawCell(server, row, column))}${edit ? drawRole(server, row) : nothing}</tr>`,
    )}</tbody></table></div>`;
}

/** Returns the reasons against single followers if there are any, and otherwise those against the whole state. */
function shownReasons({ reachability, followers = [] }: Answers): Contradiction[] {
  const reasonsOf = (answer?: Reachability) => (answer?.verdict === "impossible" ? answer.reasons : []);
  const ofFollowers = followers.flatMap((follower) => reasonsOf(follower.reachability));
  return ofFollowers.length > 0 ? ofFollowers : reasonsOf(reachability);
}

function moveFocus(event: KeyboardEvent, row: number, column: number): void {
  const field = event.target as HTMLInputElement;
  const isSeparator = SEPARATORS.includes(event.key);
  const move = ARROWS[isSeparator ? "ArrowRight" : event.key];
  if (!move) return;
  event.preventDefault();

  // A cell that was just entered is empty or selected. So a comma with a space after it moves only once.
  const isTypedInto = field.value !== "" && field.selectionStart === field.selectionEnd;
  if (isSeparator && !isTypedInto) return;
  field
    .closest("table")
    ?.querySelector<HTMLElement>(`#cell-${row + move[0]}-${column + move[1]}`)
    ?.focus();
}

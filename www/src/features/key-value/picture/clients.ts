// The clients above the servers. A card shows the operation that its client waits for, and then the answer.

import { count } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import type { ClientCard } from "../../../model/service/client-cards.js";
import { reachInWords } from "../../../model/service/evidence.js";
import { prominenceOf } from "../../../model/spotlight.js";
import { nodeOf } from "../../../model/view.js";
import { type Context, classes, hasSessionTable, isSelected, named } from "./context.js";

/** A narrower card does not say which attempt this is. */
const ROOM_FOR_ATTEMPTS = 220;

/** Draws the cards. `showOthers` is called by the card that stands for the clients without room. */
export function drawClients(context: Context, showOthers: () => void): TemplateResult {
  const { cards, view } = context;
  const hidden = view.frame.nodes.filter(({ kind }) => kind === "client").length - cards.length;
  return html`<div class="clients">
    ${cards.map((card) => drawClient(context, nodeOf(view.frame, card.id) as Node, card))}
    ${
      hidden > 0
        ? html`<div class="client brief" role="button" tabindex="-1" title="Show other clients"
            @click=${showOthers}>${named(`Show other clients: ${hidden} more`, html`+${hidden}`)}</div>`
        : nothing
    }
  </div>`;
}

function drawClient(context: Context, node: Node, { isWide, width }: ClientCard) {
  const { operation, state, isWaiting, number, attempt } = activityOf(context, node);
  const { followed } = context;
  const isHighlighted = followed?.client === node.id && followed.number === number;
  const reach = reachInWords(context.view.frame, node.id);
  const label = [node.name, "client", operation, state, reach, node.site && `in ${node.site}`]
    .filter(Boolean)
    .join(", ");
  const hasProblem = node.status !== "up" || attempt > 1;
  const classNames = classes(
    "client",
    !isWide && "brief",
    isHighlighted && "highlight",
    prominenceOf(context.spotlight, node, context.view.frame.nodes),
    isWaiting && "waiting",
    node.client?.concurrent && "source",
    node.status,
  );
  const shortState = isWaiting && width < ROOM_FOR_ATTEMPTS ? "→ …" : state;
  const stateLooks = classes("state", hasProblem && "warn", !!operation && !isWaiting && "answer");
  // A story about the session table needs the number of a request.
  const showsNumber = isWide && number !== null && context.contents.simplified && hasSessionTable(context.contents);
  const drawing = html`<b>${node.name}${showsNumber ? ` #${number}` : ""}</b>
    ${isWide && operation ? html`<span class="command">${operation}</span>` : nothing}
    ${isWide ? html`<span class=${stateLooks}>${shortState}</span>` : nothing}
    ${isWide && reach ? html`<span class="note reach warn">${reach}</span>` : nothing}
    ${isWide && context.contents.hasSites ? html`<span class="site">${node.site}</span>` : nothing}`;
  return html`<div class=${classNames} role="button" tabindex="-1" data-node=${node.id} title=${label}
    aria-pressed=${isSelected(context, node.id)} @click=${() => context.select(node.id)}>${named(label, drawing)}</div>`;
}

/** Returns a client's pending or last operation with its number, and what has become of it. */
function activityOf({ view }: Context, { id, client, status }: Node) {
  const idle = { operation: "", isWaiting: false, number: null, attempt: 0 };
  if (!client || status !== "up") return { ...idle, state: status === "down" ? "crashed" : "paused" };
  const { pending, queued, locks, load, incarnation } = client;
  if (pending) {
    const { attempt } = pending;
    const state = `attempt ${attempt}${queued > 0 ? ` (+${queued})` : ""}`;
    return { operation: pending.text, state, isWaiting: true, number: pending.number, attempt };
  }
  if (client.concurrent) return { ...idle, state: count(client.concurrent.open, "open request") };
  const lock = locks.find(({ held }) => held) ?? locks[0];
  if (lock) return { ...idle, state: `${lock.held ? "has" : "awaits"} lock ${lock.key}` };
  const last = view.operations.find(
    (operation) =>
      operation.client === id && operation.incarnation === incarnation && operation.number === client.next - 1,
  );
  if (!last?.returned) return { ...idle, state: load ? "steady load" : "idle" };
  return { ...idle, operation: last.text, state: `→ ${last.returned.reply || "(empty)"}`, number: last.number };
}

// The buttons for a node or a message in flight, each with the actions that it sends to the engine.

import { span } from "@splitbrain/shared/format.js";
import type { Action, Flight, Frame, Node } from "@splitbrain/shared/internal/engine.js";
import { travelled } from "./geometry/flight.js";
import { commandFor, takesCommand } from "./leaders.js";
import { HOLD_PART, retimed } from "./message-drag.js";
import { isolated, timersOf, toggles, whyNothing } from "./toggles.js";
import { displayName, nameIn } from "./view.js";

export interface ActionButton {
  readonly name: string;
  readonly title: string;
  readonly key?: string;
  readonly actions: readonly Action[];
  /** Why it is not possible at this moment, as a sentence. */
  readonly why?: string | null;
}

/** How much longer a timer runs after it was put off, in microseconds. */
const POSTPONE_BY = 200_000;

const crashedReason = (name: string) => `${name} has crashed. Restart it first.`;

const whyNotRunning = ({ status, name }: Node): string | null => (status === "up" ? null : `${name} is not running.`);

/** Returns why a server cannot take a snapshot now; null if it can. */
export function whyNoSnapshot(node: Node): string | null {
  const hasNothingNew = node.status === "up" && node.server && node.server.lastApplied <= node.server.lastIncludedIndex;
  if (!hasNothingNew) return whyNotRunning(node);
  return `${node.name} has applied no entry that a snapshot could replace. Send a command first.`;
}

const snapshotButton = (node: Node): ActionButton => ({
  name: "Snapshot now",
  title: "It replaces the entries that it has applied with a snapshot (§7)",
  actions: [{ do: "take-snapshot", node: node.id }],
  why: whyNoSnapshot(node),
});

const commandButton = (node: Node): ActionButton => ({
  name: `Send ${node.name} a command`,
  title: "It appends the command to its log, also while it is cut off. Nobody retries it",
  actions: [commandFor(node)],
});

/** Returns the main buttons for a node: its own requests, crash or restart, fire a timer, cut off, and pause. */
export function nodeButtons(frame: Frame, node: Node): ActionButton[] {
  const { id, status } = node;
  const name = displayName(node);
  // The actions of the keys c and i: crash or restart, and cut off or reconnect, as the node's state requires.
  const keyActions = toggles(frame, id);
  const isDown = status === "down";
  const timers = timersOf(node);
  const whyNoTimer = whyNothing(frame, id, "fire");
  /** Returns the button that fires the timer with this name at once. `key` is its keyboard shortcut, if it has one. */
  const fire = (timer: string, key?: string): ActionButton => ({
    name: `Fire ${timer} timer`,
    title: timer === "election" && node.server ? "It then asks the others for their votes" : "The timer fires now",
    ...(key ? { key } : {}),
    actions: [{ do: "fire", node: id, timer }],
    why: whyNoTimer,
  });
  // The requests of a protocol have a value, and the inspector has a form for them.
  const requests = ((!frame.protocol && node.asks) || []).map((ask) => ({
    name: ask.title,
    title: ask.title,
    actions: [{ do: "ask" as const, node: id, what: ask.name }],
    why: whyNotRunning(node),
  }));
  return [
    ...requests,
    {
      name: isDown ? "Restart" : "Crash",
      title: isDown ? "It boots from its disk" : "It loses everything that is not on its disk",
      key: "c",
      actions: keyActions.crash,
      why: whyNothing(frame, id, "crash"),
    },
    // A server that has just started has no timer yet. It gets the button all the same, disabled with that reason.
    ...(timers.length === 0 && node.kind === "server" && !isDown ? [fire("election", "t")] : []),
    ...timers.map((timer, i) => fire(timer.name, i === 0 ? "t" : undefined)),
    isolated(frame, id)
      ? { name: "Reconnect", title: "Open all its links", key: "i", actions: keyActions.isolate }
      : { name: "Cut off", title: "Cut all its links", key: "i", actions: keyActions.isolate },
    status === "paused"
      ? {
          name: `Resume ${name}`,
          title: "It continues where it stopped",
          actions: [{ do: "resume", node: id }],
        }
      : {
          name: `Pause ${name}`,
          title: "Its process stops, and messages to it wait. The others keep running",
          actions: [{ do: "pause", node: id }],
          why: isDown ? crashedReason(name) : null,
        },
    ...(takesCommand(node) ? [commandButton(node)] : []),
    ...(node.takesSnapshots ? [snapshotButton(node)] : []),
  ];
}

/** Returns the less common buttons for a node: postpone a timer, and the faults of its disk. */
export function moreNodeButtons(node: Node): ActionButton[] {
  const { id, kind, stalled, status } = node;
  const timers = timersOf(node).map((timer) => ({
    name: `Postpone its ${timer.name} timer by ${span(POSTPONE_BY)}`,
    title: "It fires that much later",
    actions: [{ do: "postpone" as const, node: id, timer: timer.name, by: POSTPONE_BY }],
    why: status === "up" ? null : `${displayName(node)} is not running.`,
  }));
  if (kind === "client" || kind === "caller") return timers;
  return [
    ...timers,
    stalled
      ? {
          name: "Resume its disk",
          title: "Its writes complete again",
          actions: [{ do: "unstall", node: id }],
        }
      : {
          name: "Stall its disk",
          title: "Writes begin but never complete",
          actions: [{ do: "stall", node: id }],
        },
    {
      name: "Make its disk lie",
      title: "It acknowledges writes before they are durable",
      actions: [{ do: "lie", node: id }],
    },
  ];
}

/**
 * Returns the buttons for a message in flight, such as deliver, drop and delay. `now` is the time shown, in
 * microseconds.
 */
export function flightButtons(frame: Frame, now: number, flight: Flight): ActionButton[] {
  type Fate = Extract<Action, { do: "flight" }>["fate"];
  /** Returns a button that does each of `fates` to the message, in order. */
  const button = (name: string, title: string, ...fates: Fate[]): ActionButton => ({
    name,
    title,
    actions: fates.map((fate) => ({ do: "flight", flight: flight.id, fate })),
  });
  const deliver = button("Deliver now", "It arrives at once", "deliver");
  const drop = button("Drop", "It never arrives", "drop");
  const duplicate = button("Duplicate", "It arrives twice", "duplicate");
  if (frame.byHand) return [deliver, drop, duplicate];

  const held = flight.arrivesAt === null;
  // `hurry` is how many microseconds sooner the message arrives: here if it skips half of its remaining path, and in
  // `atArrival` if it skips to just before its receiver.
  const { hurry } = retimed(flight, now, (1 + travelled(flight, now)) / 2);
  const atArrival = retimed(flight, now, HOLD_PART);
  return [
    deliver,
    drop,
    held
      ? button("Release", "It continues to its receiver", "release")
      : button("Hold", "Keep it where it is until it is released", "hold"),
    duplicate,
    button("Delay 100 ms", "It arrives that much later", { delay: 100_000 }),
    ...(held || flight.lost
      ? []
      : [
          button(`${span(hurry)} sooner`, "It skips half of its remaining path", { hurry }),
          button(
            "Hold before arrival",
            `It waits just before ${nameIn(frame, flight.to)} until it is released`,
            { hurry: atArrival.hurry },
            "hold",
          ),
        ]),
    button("Corrupt", "Its checksum will not match, so it is lost", "corrupt"),
  ];
}

/** Returns the keyword by which a lesson's task allows or limits an action, such as `crash`, `cut` or `drop`. */
export function wordOf(action: Action): string {
  if (action.do === "link") return action.state;
  if (action.do === "request" || action.do === "take-snapshot") return "ask";
  if (action.do === "quality") return "links";
  if (action.do === "max-raft-state") return "maxraftstate";
  if (action.do !== "flight") return action.do;
  // A fate with a value, such as `{ delay: 100 }`, is named by its key.
  return typeof action.fate === "string" ? action.fate : (Object.keys(action.fate)[0] ?? "");
}

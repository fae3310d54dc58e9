// The events of the diagram as text for other tools: Mermaid, ShiViz and Perfetto.
// An event's `what` is its kind: "receive", "miss" (the message came, but was not received), "lose", "fly" (still in
// flight), or one of `PLAIN`. Its `path` is the route of its message, if it has one, and its `cause` is the step that
// led to it.

import type { Event, What } from "./events.js";

/**
 * What the files for other tools are made of: the events of a stretch in the order of time, and the nodes that have a
 * lane.
 */
export interface Excerpt {
  readonly events: readonly Event[];
  readonly nodes: readonly { readonly node: number; readonly name: string }[];
}

/** Mermaid refuses a text with more than 50,000 characters. */
const MAX_MERMAID_LENGTH = 50_000;

/**
 * Formats the events as a Mermaid sequence diagram (https://mermaid.js.org/syntax/sequenceDiagram.html). Throws if it
 * is too long for Mermaid.
 */
export function mermaid({ events, nodes }: Excerpt): string {
  const { names, name } = namesOf(nodes);
  const lines = ["sequenceDiagram", ...nodes.map((one) => `  participant ${one.name}`)];
  for (const event of events) {
    const { what, path, node, at } = event;
    const time = `${(at / 1000).toFixed(1)} ms`;
    if (path) {
      if (!names.has(path.from) || !names.has(path.to) || what === "fly") continue;
      const arrow = what === "receive" ? (path.reply ? "-->>" : "->>") : "-x";
      const term = path.term === null ? "" : ` (term ${path.term})`;
      lines.push(`  ${name(path.from)}${arrow}${name(path.to)}: ${path.name}${term}, ${time}`);
    } else if (what !== "write") {
      const over = node === null ? [nodes[0], nodes.at(-1)].map((one) => one?.name).join(",") : name(node);
      lines.push(`  Note over ${over}: ${describeEvent(event, name)}, ${time}`);
    }
  }
  const text = `${lines.join("\n")}\n`;
  if (text.length > MAX_MERMAID_LENGTH)
    throw new Error("Mermaid draws about a thousand events at most. Zoom in first.");
  return text;
}

/** The first line tells ShiViz how to read the others. An empty second line says that there is one run. */
const PARSER = String.raw`(?<host>\S+) (?<clock>\{[^}]*\}) (?<event>.*)`;

type Clock = Record<string, number>;

/** The events as a log with vector clocks: https://bestchai.bitbucket.io/shiviz/ */
export function shiviz({ events, nodes }: Excerpt): string {
  const { name } = namesOf(nodes);
  const clocks = new Map<string, Clock>();
  /** The clock of each step, which its messages carry. */
  const clockOfStep = new Map<number, Clock>();
  const lines = [PARSER, ""];
  for (const event of events) {
    const { what, node, step, at, path } = event;
    if (node === null || what === "lose" || what === "fly") continue;
    const host = name(node);
    const clock = { ...clocks.get(host) };
    // Only a received message merges the sender's clock into the node's clock.
    const senderClock = what === "receive" && path ? clockOfStep.get(event.cause ?? 0) : undefined;
    for (const [other, count] of Object.entries(senderClock ?? {})) clock[other] = Math.max(clock[other] ?? 0, count);
    clock[host] = (clocks.get(host)?.[host] ?? 0) + 1;
    clocks.set(host, clock);
    clockOfStep.set(step, clock);
    lines.push(`${host} ${JSON.stringify(clock)} ${(at / 1000).toFixed(3)} ms: ${describeEvent(event, name)}`);
  }
  return `${lines.join("\n")}\n`;
}

/** The length of a slice in microseconds. A step takes no time, but a flow needs a slice at each end. */
const SLICE = 1;

/**
 * The events in the Trace Event Format of Perfetto and chrome://tracing. A node is a thread, and a message a flow
 * between two slices.
 */
export function trace({ events, nodes }: Excerpt): string {
  const { names, name } = namesOf(nodes);
  // The fields that place a trace event: on the thread of the node with the number `tid` (threads count from 1), at
  // `ts` microseconds.
  const position = (tid: number, ts: number) => ({ pid: 1, tid: tid + 1, ts });
  // The field `ph` is the type of a trace event: "M" for metadata, "i" for an instant, "X" for a slice.
  const metadata: object[] = [{ ph: "M", name: "process_name", pid: 1, args: { name: "Splitbrain" } }];
  for (const one of nodes)
    metadata.push(
      { ph: "M", name: "thread_name", pid: 1, tid: one.node + 1, args: { name: one.name } },
      { ph: "M", name: "thread_sort_index", pid: 1, tid: one.node + 1, args: { sort_index: one.node } },
    );
  const traceEvents: ({ args: { step: number } } & Record<string, unknown>)[] = [];
  events.forEach((event, id) => {
    const { what, path, node, at, step, cause } = event;
    const text = describeEvent(event, name);
    if (node === null) {
      traceEvents.push({ ...position(0, at), ph: "i", s: "g", name: text, cat: what, args: { step } });
      return;
    }
    if (what === "fly") return;
    const slice = { ...position(node, at), ph: "X", name: text, cat: what, dur: SLICE, args: { step, cause } };
    if ((what !== "receive" && what !== "miss") || !path || !names.has(path.from)) {
      traceEvents.push(slice);
      return;
    }
    // Both slices name the flow. A flow event ("s" or "f") would belong to the last slice of its moment, whichever that
    // is.
    const flow = { bind_id: `0x${(id + 1).toString(16)}` };
    const sends = { name: `sends ${path.name} to ${name(path.to)}`, cat: "send", args: { step: cause ?? 0 } };
    traceEvents.push(
      { ...position(path.from, path.sent), ph: "X", dur: SLICE, ...sends, ...flow, flow_out: true },
      { ...slice, ...flow, flow_in: true },
    );
  });
  // The viewer nests slices with the same time in the order of the file, so they are sorted by step.
  traceEvents.sort((a, b) => a.args.step - b.args.step);
  return `${JSON.stringify({ traceEvents: [...metadata, ...traceEvents] })}\n`;
}

/** The names of the nodes that have a lane, and a function that names any node. */
function namesOf(nodes: Excerpt["nodes"]) {
  const names = new Map(nodes.map(({ node, name }) => [node, name]));
  return { names, name: (node: number) => names.get(node) ?? `N${node}` };
}

const PLAIN: Record<Exclude<What, "receive" | "miss" | "lose" | "fly">, string> = {
  start: "starts",
  timeout: "a timer ran out",
  write: "a write is on the disk",
  configure: "has a new configuration",
  ask: "is asked for something",
  fault: "a fault, or its end",
  crash: "crashes",
  line: "writes a line",
};

/** Describes an event in a few words: `receives a vote request from S1`. */
function describeEvent({ what, path, text }: Event, name: (node: number) => string): string {
  if (!path) return text ?? PLAIN[what as keyof typeof PLAIN];
  const message = path.term === null ? path.name : `${path.name} of term ${path.term}`;
  if (what === "receive") return `receives ${message} from ${name(path.from)}`;
  if (what === "miss") return `does not receive ${message} from ${name(path.from)}`;
  return `${message} to ${name(path.to)} ${what === "lose" ? "is lost" : "is on its way"}`;
}

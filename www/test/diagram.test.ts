import type { CausalChain, DiagramEvents, DiagramWords } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { NUMBER_RADIUS, placeNumbers } from "../src/features/run/diagram/chain-numbers.js";
import { Events } from "../src/features/run/diagram/events.js";
import { type Excerpt, mermaid, shiviz, trace } from "../src/features/run/diagram/formats.js";
import {
  along,
  followed,
  LIMITS,
  type Picture,
  revealed,
  type Scale,
  timeAt,
} from "../src/features/run/diagram/picture.js";
import { panned, zoomed } from "../src/ui/bar-chart/window.js";

const WORDS: DiagramWords = {
  events: ["start", "receive", "miss", "timeout", "write", "configure", "ask", "fault", "crash", "lose", "fly"],
  kinds: [
    { name: "vote request", letter: "V", reply: false },
    { name: "vote", letter: "+", reply: true },
  ],
};

type Row = [
  step: number,
  at: number,
  cause: number,
  what: DiagramWords["events"][number],
  node: number,
  message?: [other: number, sent: number, due: number, kind: number],
];

function listed(rows: readonly Row[]): Events {
  const column = (read: (row: Row) => number) => Float64Array.from(rows, read);
  const columns: DiagramEvents = {
    step: column(([step]) => step),
    at: column(([, at]) => at),
    cause: column(([, , cause]) => cause),
    what: Uint8Array.from(rows, ([, , , what]) => WORDS.events.indexOf(what)),
    node: Uint16Array.from(rows, ([, , , , node]) => node),
    other: Uint16Array.from(rows, ([, , , , , message]) => message?.[0] ?? 65_535),
    sent: column(([, , , , , message]) => message?.[1] ?? -1),
    due: column(([, , , , , message]) => message?.[2] ?? -1),
    kind: Uint8Array.from(rows, ([, , , , , message]) => message?.[3] ?? 255),
    term: column(([, , , , , message]) => (message ? 1 : -1)),
  };
  return new Events(columns, WORDS);
}

/**
 * S1's timer runs out. It asks S2 and S3 for their votes; S2 grants its vote, and S3 is not reached. Then S2's timer
 * runs out.
 */
const ELECTION = listed([
  [7, 100, -1, "timeout", 0],
  [7, 100, 7, "lose", 0, [2, 100, 900, 0]],
  [8, 600, 7, "receive", 1, [0, 100, 600, 0]],
  [9, 700, 8, "write", 1],
  [10, 1300, 9, "receive", 0, [1, 700, 1300, 1]],
  [11, 1500, 8, "timeout", 1],
  [12, 1900, 11, "receive", 0, [1, 1500, 1900, 0]],
  [10, 2000, 10, "fly", 0, [1, 1300, 2500, 0]],
]);
const EXCERPT: Excerpt = {
  events: Array.from({ length: ELECTION.length }, (_, i) => ELECTION.event(i)),
  nodes: ["S1", "S2", "S3"].map((name, node) => ({ node, name })),
};

test("the causes of an event are a chain, and its effects end where a timer runs out", () => {
  expect(ELECTION.causes(4)).toEqual([3, 2, 0]);
  expect(ELECTION.effects(0)).toEqual([1, 2, 3, 4, 5, 7]);
  expect(ELECTION.effects(1)).toEqual([]);
});

test("an event is found by its step, also among messages that did not arrive", () => {
  expect([7, 8, 9, 10, 11, 12].map((step) => ELECTION.ofStep(step))).toEqual([0, 2, 3, 4, 5, 6]);
  expect(ELECTION.ofStep(13)).toBeNull();
  expect(ELECTION.find(7, 2)).toBe(1);
  expect(ELECTION.find(10, 1)).toBe(7);
});

test("one moves along a lane, and to the nearest event of another one", () => {
  expect(ELECTION.along(2, 1)).toBe(3);
  expect(ELECTION.along(2, -1)).toBeNull();
  expect(ELECTION.nearest(1, 680)).toBe(3);
  expect(ELECTION.nearest(0, 5_000)).toBe(7);
  expect(ELECTION.nearest(2, 100)).toBeNull();
});

test("zooming keeps the time under the pointer where it is", () => {
  const scale: Scale = { width: 800, height: 400, down: false, from: 1_000, to: 2_000, lanes: 3 };
  const at = timeAt(scale, 300);
  expect(along({ ...scale, ...zoomed(scale, LIMITS, 0.25, at) }, at)).toBeCloseTo(300);
  const out = zoomed(scale, LIMITS, 1e12);
  expect(out.to - out.from).toBe(3_600e6);
  const inside = zoomed(scale, LIMITS, 1e-12);
  expect(inside.to - inside.from).toBeCloseTo(20);
});

test("the moment that the page shows stays in view while the run plays, unless the reader has looked elsewhere", () => {
  const stretch = { from: 0, to: 1_000 };
  expect(followed(stretch, 500, 600, false)).toBe(stretch);
  expect(followed(stretch, 899, 950, false)).toEqual({ from: 50, to: 1_050 });
  expect(followed(stretch, 899, 950, true)).toEqual({ from: 800, to: 1_800 });
  expect(followed(stretch, 500, 9_000, false)).toEqual({ from: 8_850, to: 9_850 });
  expect(followed(stretch, 1_500, 1_600, false)).toBe(stretch);
  expect(revealed(stretch, 5_000)).toEqual({ from: 4_500, to: 5_500 });
  expect(panned(stretch, LIMITS, -500).from).toBe(-50);
});

test("a Mermaid sequence has each message that ended, in the order of its end", () => {
  expect(mermaid(EXCERPT).split("\n")).toEqual([
    "sequenceDiagram",
    "  participant S1",
    "  participant S2",
    "  participant S3",
    "  Note over S1: a timer ran out, 0.1 ms",
    "  S1-xS3: vote request (term 1), 0.1 ms",
    "  S1->>S2: vote request (term 1), 0.6 ms",
    "  S2-->>S1: vote (term 1), 1.3 ms",
    "  Note over S2: a timer ran out, 1.5 ms",
    "  S2->>S1: vote request (term 1), 1.9 ms",
    "",
  ]);
});

test("a ShiViz log has clocks that know what a message brought, and its own parser reads each line", () => {
  const [parser = "", delimiter, ...lines] = shiviz(EXCERPT).trimEnd().split("\n");
  expect(delimiter).toBe("");
  const read = lines.map((line) => new RegExp(`^${parser}$`).exec(line)?.groups);
  expect(read.map((groups) => [groups?.host, JSON.parse(groups?.clock ?? "")])).toEqual([
    ["S1", { S1: 1 }],
    ["S2", { S1: 1, S2: 1 }],
    ["S2", { S1: 1, S2: 2 }],
    ["S1", { S1: 2, S2: 2 }],
    ["S2", { S1: 1, S2: 3 }],
    ["S1", { S1: 3, S2: 3 }],
  ]);
});

test("a trace has a flow for each message that arrived, from the slice that sends it to the one that receives it", () => {
  const { traceEvents } = JSON.parse(trace(EXCERPT)) as { traceEvents: Record<string, number | string>[] };
  const flows = traceEvents
    .filter((event) => event.flow_out)
    .map((from) => [from, traceEvents.find((event) => event.flow_in && event.bind_id === from.bind_id)]);
  expect(flows.map((ends) => ends.map((end) => `${end?.tid} ${end?.ts} ${end?.name}`))).toEqual([
    ["1 100 sends vote request to S2", "2 600 receives vote request of term 1 from S1"],
    ["2 700 sends vote to S1", "1 1300 receives vote of term 1 from S2"],
    ["2 1500 sends vote request to S1", "1 1900 receives vote request of term 1 from S2"],
  ]);
});

test.each([0, 100])("the numbers of a chain at the time %i stay apart and in view if the lanes are close", (at) => {
  const scale: Scale = { from: 0, to: 100, width: 390, height: 80, down: false, lanes: 4 };
  const lanes: Picture["lanes"] = [0, 1, 2, 3].map((node) => ({ node, name: `N${node + 1}` }));
  const lines = [1, 0, 2, 2, 1, 0].map((node) => ({ at, node }));
  const centres = placeNumbers({ scale, lanes } as Picture, { lines } as CausalChain).map(({ centre }) => centre);

  expect(centres).toHaveLength(lines.length);
  for (const [i, [x, y]] of centres.entries()) {
    expect(x).toBeLessThanOrEqual(scale.width - NUMBER_RADIUS);
    for (const [otherX, otherY] of centres.slice(0, i))
      expect(Math.hypot(x - otherX, y - otherY)).toBeGreaterThanOrEqual(2 * NUMBER_RADIUS);
  }
});

// A message's RPC as typed data, and how far the message has come.

import { readFileSync } from "node:fs";
import type { Rpc, StepMessage } from "splitbrain";
import { expect, test } from "vitest";
import { type Simulation, simulate } from "./simulation.js";

/** Returns the messages that the next steps receive. */
function receivedIn(run: Simulation, count: number): StepMessage[] {
  return Array.from({ length: count }, () => run.step().steps.flatMap(({ received }) => received ?? [])).flat();
}

const rpcsOf = (run: Simulation) => run.frame().flights.map(({ rpc }) => rpc);

test("a vote request and its reply have the fields of Figure 2", async () => {
  using run = await simulate("title A\nservers 3\nlog S1: 1\nlog S2: 1 1 2\nlog S3: 1\nby-hand on\nfire S2 election");
  const request = { name: "RequestVote", term: 3, candidateId: 1, lastLogIndex: 3, lastLogTerm: 2 };
  expect(rpcsOf(run)).toEqual([request, request]);
  run.do("deliver the vote request from S2 to S1");
  expect(rpcsOf(run)).toEqual([request, { name: "RequestVoteReply", term: 3, voteGranted: true }]);
});

test("a refused AppendEntries says where the logs conflict, and an accepted one how far they match", async () => {
  using run = await simulate("title A\nservers 3\nlog S1: 1 3 3 3\nlog S2: 1 2 2 2\nlog S3: 1\nfire S1 election");
  const received = receivedIn(run, 60);
  const repliesOf = (server: number) =>
    received.flatMap(({ from, rpc }) => (from === server && rpc?.name === "AppendEntriesReply" ? [rpc] : []));

  expect(received.map(({ rpc }) => rpc)).toContainEqual(
    expect.objectContaining({ name: "AppendEntries", term: 4, leaderId: 0, prevLogIndex: 4, prevLogTerm: 3 }),
  );
  expect(repliesOf(1)[0]).toMatchObject({ success: false, matchIndex: null, conflictTerm: 2, conflictIndex: 2 });
  expect(repliesOf(2)[0]).toMatchObject({ success: false, conflictTerm: null, conflictIndex: 2 });
  expect(repliesOf(2).at(-1)).toMatchObject({ success: true, matchIndex: 4, conflictIndex: null });
});

test("a long AppendEntries lists its first ten entries, and counts all", async () => {
  using run = await simulate(`title A\nservers 2\nlog S1: ${"1 ".repeat(25)}\nlog S2:\nfire S1 election`);
  const [append] = receivedIn(run, 40).flatMap(({ rpc }) =>
    rpc?.name === "AppendEntries" && rpc.entryCount ? [rpc] : [],
  );
  expect(append?.entryCount).toBe(25);
  expect(append?.entries.map(({ index }) => index)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
});

test("the manual's table has the names and the fields of all RPCs", async () => {
  using run = await simulate({ servers: 3, clients: 1, workers: 2, preVote: true, mapReduce: "paper" });
  run.runFor(0);
  run.submit({ app: "word-count", reduceTasks: 1, inputs: [{ name: "a", text: "to be" }] });
  const received = receivedIn(run, 600);
  const follower = run.untilLeader() === "S1" ? "S2" : "S1";
  for (const line of ["put C1 x 1", `transfer leader to ${follower}`]) {
    run.do(line);
    received.push(...receivedIn(run, 300));
  }
  using behind = await simulate("title A\nservers 3\nfire S1 election\nuntil S1 leads\ncrash S3\nput C1 x 1\nwait 1 s");
  behind.do("ask S1 snapshot\nwait 100 ms\nrestart S3");
  received.push(...receivedIn(behind, 100));
  const fieldsOf = ({ name, ...fields }: Rpc) => [name, ...Object.keys(fields)].join(" ");
  const seen = new Set(received.flatMap(({ rpc }) => (rpc ? [fieldsOf(rpc)] : [])));

  const manual = readFileSync(new URL("../../docs/reference/library.md", import.meta.url), "utf8");
  const table = /^\| `RequestVote`.*?\n\n/ms.exec(manual)?.[0] ?? "";
  const listed = table.split(/(?=`[A-Z])/).map((rpc) => rpc.match(/\w+/g)?.join(" "));
  expect([...seen].sort()).toEqual(listed.filter(Boolean).sort());
});

test("a message's progress grows with time, and stands still while it is held", async () => {
  using run = await simulate({ servers: 2, clients: 0, workers: 0, latency: [10_000, 10_000] });
  const [{ id, progress } = expect.unreachable()] = run.until(({ flights }) => flights.length > 0).flights;
  const progressAfter = (duration: number) => {
    run.runFor(duration);
    return run.frame().flights.find((flight) => flight.id === id)?.progress;
  };
  expect([progress, progressAfter(2_500)]).toEqual([0, 0.25]);
  run.act({ do: "flight", flight: id, fate: "hold" });
  expect(progressAfter(5_000)).toBe(0.25);
});

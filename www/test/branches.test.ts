// Returning to a branch, and sharing all of them.

import { expect, test } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { withBranches } from "../src/engine/shared-branches.js";
import { advance, connect, connectTo, viewOf } from "./connection.js";

/** The leader at the end of each branch. */
const WINNERS = [0, 2];

const leaderOf = (connection: Connection) => viewOf(connection).frame.leader;
const movesOf = (connection: Connection) => viewOf(connection).frame.byHand?.moves;

/** Returns a run in which S1 wins the election in the first branch, and S3 in the second, which is the current one. */
async function withTwoBranches(): Promise<Connection> {
  const connection = await connectTo("raft");
  const elect = (node: number) => connection.act({ do: "fire", node, timer: "election" }, { do: "deliver-all" });
  await connection.act({ do: "by-hand", on: true });
  await elect(0);
  await connection.stepBack();
  await connection.stepBack();
  await elect(2);
  return connection;
}

const shared = async (connection: Connection): Promise<string> =>
  withBranches(await connection.savedRun(), connection.suspend()?.branches ?? []);

test("acting in the past says where the later actions are, and each branch is named by how it differs", async () => {
  const connection = await withTwoBranches();
  expect(connection.notice?.text).toContain("Branch 1 keeps your 2 later actions.");
  expect(viewOf(connection).branches[1]?.label).toMatch(/^Move 1: S3 becomes a candidate/);
  expect([0, 1].map(connection.resultOfBranch)).toEqual(["S1 leads term 2.", "S3 leads term 2."]);
});

/** Returns a service that has answered two puts, rewound to just after the first one was sent. */
async function rewoundService(): Promise<Connection> {
  const connection = connect();
  await connection.start({ servers: 3, workers: 1, seed: 1 });
  connection.pause();
  await advance(connection, 1_000_000);
  for (const key of ["x", "y"]) {
    await connection.act({ do: "put", client: 3, key, value: "1" });
    await advance(connection, 1_000_000);
  }
  await connection.seek(viewOf(connection).now - 1_999_999);
  return connection;
}

test.each<[string, (connection: Connection) => Promise<unknown>]>([
  ["a dropped reply", (connection) => connection.dropNextReply({}).then(() => advance(connection, 500_000))],
  [
    "a job",
    (connection) => connection.submit({ app: "word-count", inputs: [{ name: "a", text: "a" }], reduceTasks: 1 }),
  ],
])("a branch that %s begins has its notice", async (_, begin) => {
  const connection = await rewoundService();
  await begin(connection);
  expect(connection.notice?.text).toContain("This starts branch 2. Branch 1 keeps your 1 later action.");
});

test("a branch has its notice without later actions too, but not when its run is reopened", async () => {
  const connection = await rewoundService();
  await connection.seek(viewOf(connection).frame.end.at - 500_000);
  await connection.act({ do: "crash", node: 0 });
  expect(connection.notice?.text).toContain("Branch 1 keeps what happened next.");

  await connection.openKeepingPrevious(viewOf(connection).config);
  await connection.reopenPreviousRun();
  expect([viewOf(connection).branches.length, connection.notice]).toEqual([2, null]);
});

test.each<[string, (connection: Connection) => Promise<unknown>]>([
  ["a step back", (connection) => connection.stepBack()],
  ["another branch", (connection) => connection.switchBranch(0)],
])("%s says that it has cancelled the drop of a reply", async (_, leave) => {
  const connection = await rewoundService();
  await connection.act({ do: "crash", node: 0 });
  await connection.dropNextReply({});
  await leave(connection);
  expect(viewOf(connection).frame.dropping).toBeNull();
  expect(connection.notice?.text).toMatch(/^“Drop the next reply” is cancelled/);
});

test("the drop of a reply still waits when its run is reopened, and its own button withdraws it without a word", async () => {
  const connection = await rewoundService();
  await connection.dropNextReply({});
  const reloaded = connect();
  await reloaded.restore(JSON.parse(JSON.stringify(connection.suspend())));
  expect(viewOf(reloaded).frame.dropping).not.toBeNull();

  await reloaded.dropNextReply(null);
  expect([viewOf(reloaded).frame.dropping, reloaded.notice]).toEqual([null, null]);
});

test("a branch opens where it was left: at its end after a fork, and else at the moment that was shown", async () => {
  const connection = await withTwoBranches();
  await connection.stepBack();
  await connection.switchBranch(0);
  expect([movesOf(connection), leaderOf(connection), connection.notice]).toEqual([2, 0, null]);
  await connection.switchBranch(1);
  expect([movesOf(connection), leaderOf(connection)]).toEqual([1, 1]);
  await connection.switchBranch(7);
  expect(connection.notice).toBeNull();
});

test.for([0, 1])("a run that is shared in branch %i opens there, with both branches", async (current) => {
  const sender = await withTwoBranches();
  await sender.switchBranch(current);
  const recipient = connect();
  await recipient.openSavedRun(await shared(sender));
  expect([leaderOf(recipient), recipient.notice]).toEqual([WINNERS[current], null]);
  expect(viewOf(recipient).branches).toEqual(viewOf(sender).branches);

  await recipient.switchBranch(1 - current);
  expect(leaderOf(recipient)).toBe(WINNERS[1 - current]);
});

test("a shared branch that replays differently is reported", async () => {
  const run = JSON.parse(await shared(await withTwoBranches()));
  const recipient = connect();
  await recipient.openSavedRun(JSON.stringify({ ...run, fingerprint: "0123456789abcdef" }));
  expect(recipient.notice?.text).toContain("Not the run that was recorded");
});

test("a program in another branch needs consent too", async () => {
  const run = JSON.parse(await shared(await withTwoBranches()));
  run.branches[0].acts.push({ at: 9, after: 9, act: { do: "submit", job: { app: { script: { code: "evil()" } } } } });
  const recipient = connect();
  await recipient.openSavedRun(JSON.stringify(run));
  expect(recipient.awaitingConsent?.programs).toMatchObject([{ code: "evil()" }]);
});

test.for([{ parent: 1 }, { end: null }, { acts: 3 }, { current: false }])(
  "a branch with %o is refused, and the open run stays",
  async (damage) => {
    const connection = await withTwoBranches();
    const run = JSON.parse(await shared(connection));
    Object.assign(run.branches[1], damage);
    await expect(connection.openSavedRun(JSON.stringify(run))).rejects.toThrow("damaged");
    expect(leaderOf(connection)).toBe(WINNERS[1]);
  },
);

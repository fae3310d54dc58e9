import init, { History } from "@splitbrain/shared/internal/extras.js";
import { beforeAll, describe, expect, test } from "vitest";
import { diagnose, type FailedRun } from "../src/diagnosis/diagnose.js";
import { Observer } from "../src/diagnosis/observer.js";

const SECOND = 1_000_000;
const PAGE = "/tmp/porcupine-1.html";
const OWN = "the test's own message";

beforeAll(() => init());

interface Setting {
  readonly sharded?: FailedRun["sharded"];
  /** The random strings that the test has made, one each second from 1 s on. */
  readonly made?: readonly string[];
  readonly page?: unknown;
}

/** Diagnoses a test that has printed `output` at 60 s. */
function diagnosed(output: string, { sharded = null, made = [], page }: Setting = {}) {
  const observer = new Observer();
  for (const [index, text] of made.entries()) {
    const bytes = new Uint8Array(2 * text.length);
    bytes.set(Buffer.from(`${text}AAA`, "base64url").subarray(0, bytes.length));
    observer.strings.add(bytes, (index + 1) * SECOND);
  }
  const all = page === undefined ? output : `info: wrote history visualization to ${PAGE}\n${output}`;
  for (const line of all.split("\n")) observer.read(line, 60 * SECOND);
  const html = `<html><script>alert(1)</script><script>\nconst data = ${JSON.stringify(page)}\nrender(data)</script>`;
  const readFile = (path: string) => (path === PAGE ? html : null);
  return diagnose({ output: all, reason: OWN, observer, sharded, readFile }, History);
}

/** Formats a message as `t.Fatalf` does. */
const fatal = (message: string) => `    some_test.go:12: ${message.replace(/\n$/, "").replaceAll("\n", "\n        ")}`;

const compared = (expected: string, received: string) => `Get(3): expected:\n${expected}\nreceived:\n${received}`;

describe("two values of the tests until 2024", () => {
  const made = ["first", "aaaa1", "other", "bb-b2", "cc_c3"];
  const of = (received: string) =>
    diagnosed(fatal(compared("firstaaaa1bb-b2cc_c3", received)), { sharded: "shardkv", made });

  test("a lost append is named with its time, and the key with its shard", () => {
    expect(of("firstaaaa1cc_c3")).toMatchObject({
      cause: "lost append",
      reason:
        "At 60.000 s “get 3” (shard 1) returns “firstaaaa1cc_c3”. That lacks “append 3 bb-b2” (called at 4.000 s): the answer is stale, or the write is lost",
    });
  });

  test.each([
    ["firstaaaa1aaaa1bb-b2cc_c3", "repeated append", "“append 3 aaaa1” (called at 2.000 s) took effect twice"],
    ["", "lost put", "lacks “put 3 first” (called at 1.000 s), and 3 later appends"],
    ["firstbb-b2aaaa1cc_c3", "wrong value", "After 5 right characters it has “bb-b2aaaa1cc_c3” in place of"],
    ["firstaaaa1other", "wrong value", "After 10 right characters it has “other”"],
  ])("%j is a %s", (received, cause, says) => {
    expect(of(received)).toMatchObject({ cause, reason: expect.stringContaining(says) });
  });

  test.each([
    ["abde", "lost append", "“append 3 c” (write 3 to that key)"],
    ["abccde", "repeated append", "“append 3 c” (write 3 to that key) took effect twice"],
    ["abcade", "wrong value", "After 3 right characters"],
  ])("appends of one character are named by their place: %s", (received, cause, says) => {
    const diagnosis = diagnosed(fatal(compared("abcde", received)), { made: [..."edcba"] });
    expect(diagnosis).toMatchObject({ cause, reason: expect.stringContaining(says) });
  });

  test("no append is named if the test's writes are not known", () => {
    expect(diagnosed(fatal(compared("firstaaaa1", "first")))).toMatchObject({ cause: "wrong value" });
  });

  test("a numbered append is named with its client, also after log.Fatalf", () => {
    const output =
      "2020/01/02 03:04:05 get wrong value, key 4, wanted:\nx 4 0 yx 4 1 y\n, got\nx 4 0 yx 4 0 yx 4 1 y\n";
    expect(diagnosed(output).reason).toMatch(/in which client 4's append of “x 4 0 y” took effect twice$/);
  });
});

describe("a history that is not linearizable", () => {
  /** Diagnoses operations that the clients 1, 2 and so on call one after the other, one each second. */
  function of(...descriptions: string[]) {
    const History = descriptions.map((Description, index) => ({
      ClientId: index + 1,
      Start: index * 1e9,
      End: index * 1e9 + 1e6,
      Description,
    }));
    return diagnosed(fatal("history is not linearizable"), {
      sharded: "shardkv1",
      page: { Partitions: [{ History }] },
    });
  }
  const put = (value: string, version: number, error = "OK") => `put('k0', '${value}', '${version}') -> ('${error}')`;
  const get = (value: string, version: number, error = "OK") => `get('k0') -> ('${value}', '${version}', '${error}')`;
  const append = (value: string) => `append('k0', '${value}')`;
  const read = (value: string) => `get('k0') -> '${value}'`;

  test("a long history is explained too", () => {
    const puts = Array.from({ length: 300 }, (_, version) => put(`v${version}`, version));
    expect(of(...puts, get("v0", 1)).cause).toBe("lost put");
  });

  test("a lost put is named with its client and its time", () => {
    expect(of(put("a", 0), put("b", 1), get("a", 1))).toMatchObject({
      cause: "lost put",
      reason:
        "At 2.001 s of the history client 3's “get k0” (shard 10) returns “a” at version 1. " +
        "That lacks client 2's “put k0 b at 1”, which was confirmed at 1.001 s, before this began: " +
        "the answer is stale, or the write is lost",
    });
  });

  test.each([
    ["lost put", "lacks client 1's “put k0 a at 0”", [put("a", 0), get("", 0, "ErrNoKey")]],
    [
      "lost put",
      "next get returns version 1, which",
      [put("a", 0), put("b", 1), put("c", 2, "ErrVersion"), get("a", 1)],
    ],
    ["wrong error", "returns OK instead of ErrNoKey", [get("", 0)]],
    ["wrong version", "with version 2 in place of 1", [put("a", 0), get("a", 2)]],
    ["wrong ErrVersion", "must return ErrMaybe", [put("a", 0, "ErrVersion"), get("a", 1)]],
    ["wrong ErrVersion", "no other put has replaced it", [put("a", 0), get("a", 1), put("b", 1, "ErrVersion")]],
    ["version used twice", "So did client 1's “put k0 a at 0”", [put("a", 0), put("b", 0)]],
    [
      "stale read",
      "client 3's “get k0” returned “b”",
      [put("a", 0), put("b", 1, "ErrMaybe"), get("b", 2), get("a", 1)],
    ],
    ["not linearizable", "which no order of the operations", [put("a", 0), get("z", 1)]],
    ["repeated append", "client 1's “append k0 a”, called at 0.000 s, took effect twice", [append("a"), read("aa")]],
    ["repeated append", "or the put before it is lost", [append("a"), "put('k0', '')", append("a"), read("aa")]],
    ["lost append", "lacks client 3's “append k0 c”", [append("a"), "put('k0', 'b')", append("c"), read("b")]],
  ])("%s: %s", (cause, says, operations) => {
    expect(of(...operations)).toMatchObject({ cause, reason: expect.stringContaining(says) });
  });

  test("the test's message stays if the checker finds no fault, or cannot read the operations", () => {
    for (const diagnosis of [of(put("a", 0), get("a", 1)), of(put("a", 0), "<invalid>")])
      expect(diagnosis).toMatchObject({ cause: "not linearizable", reason: "history is not linearizable" });
  });

  test("the history is kept without the page's scripts, and the checker reads it", () => {
    const { history } = of(put("a", 0), put("b", 0));
    expect(history).not.toContain("alert");
    expect(History.read(history ?? "", "kv").judge(1000, () => {}).verdict).toBe("no");
  });
});

describe("single messages", () => {
  test("a missing key is explained with the put that the tester's notes have", () => {
    const note = (Description: string, Details: string, BackgroundColor: string, Start: number) => ({
      Tag: "$ Checker",
      Start,
      End: Start,
      Description,
      Details,
      BackgroundColor,
    });
    const failed = "Get(k0) returns error = ErrNoKey";
    const Annotations = [
      note("Get(k0) returns (value, 1) as expected", "OK", "#C8E6C9", 0),
      note(failed, `checking Get(k0) = (value, 1): ${failed}`, "#FFCDD2", 100),
    ];
    const setting = { sharded: "shardkv1", made: ["value"], page: { Partitions: [], Annotations } } as const;
    expect(diagnosed(`Fatal: ${failed}\n        /src/test.go:1`, setting).reason).toBe(
      "At 60.000 s “get k0” (shard 10) returns ErrNoKey. " +
        "That lacks “put k0 value at 0” (called at 1.000 s, and seen by an earlier get): " +
        "the answer is stale, or the write is lost",
    );
  });

  test.each([
    ["Get(k) returns (a, 1) != (b, 2)", "lost put", "lacks “put k b at 1”"],
    ["Get(k) returns (b, 0) != (b, 1)", "wrong version", "but not its version 1"],
    ["Get(k) returns error = ErrWrongGroup", "wrong error", "must try again"],
    ["3: two clients acquired lock 7", "two lock holders", "client 3's Acquire has returned while client 7 holds"],
    ["3: put failed ErrVersion", "write under the lock fails", "client 3 holds the lock"],
    ["Reliable: Wrong number of puts: server 4 clnts &{5 0}", "lost put", "version 4, but 5 puts returned OK"],
    ["Unreliable: Wrong number of puts: server 9 clnts &{5 2}", "wrong ErrVersion", "took effect twice"],
    ["expected 2 instead of 4", "repeated command", "increment number 3 returns 4"],
    ["Expected 101 got 1", "lost command", "increment number 101 returns 1"],
    ["duplicate element x 2 5 y in Append result", "repeated append", "client 2's append of “x 2 5 y”"],
    ["expected 5 completions with one shard dead; got 10\n", "serves a foreign shard", "got 10"],
    ["max 6 too much larger than min 4", "shards not balanced", "max 6"],
  ])("%s is a %s", (message, cause, says) => {
    expect(diagnosed(fatal(message))).toMatchObject({ cause, reason: expect.stringContaining(says) });
  });

  test("the first failure counts, not what follows from it", () => {
    const output = [
      fatal("1: two clients acquired lock 2"),
      fatal("2: put failed ErrVersion"),
      "panic: test timed out",
    ];
    expect(diagnosed(output.join("\n")).cause).toBe("two lock holders");
  });

  test("an unknown message stays, and so does a crash that comes first", () => {
    for (const output of [fatal("something else"), `panic: nil map\n${fatal("Get did not complete")}`])
      expect(diagnosed(output)).toEqual({ reason: OWN, cause: null, history: null });
  });

  test("only a known failure ends a test early", () => {
    const observer = new Observer();
    const failure = fatal("1: two clients acquired lock 2");
    const lines = [fatal("a student's note"), "Fatal: a student's note", failure, failure];
    expect(lines.map((line) => observer.read(line, 0))).toEqual([false, false, true, false]);
  });
});

describe("a test that hangs", () => {
  const goroutine = (...frames: [call: string, place: string][]) =>
    `goroutine 7 [select]:\n${frames.map(([call, place]) => `6.5840/${call}(0x1)\n\t/src/${place} +0x2\n`).join("")}`;
  const of = (...traces: string[]) => diagnosed(`panic: test timed out after 5m0s\n\n${traces.join("\n")}`);
  const inLock = (method: string, line: number) =>
    goroutine([`kvsrv1/lock.(*Lock).${method}`, `lock/lock.go:${line}`], ["kvsrv1/lock.one", "lock/lock_test.go:9"]);

  test("a Release that does not return is named before the clients that wait for it", () => {
    expect(of(inLock("Acquire", 20), inLock("Release", 40), inLock("Acquire", 20))).toMatchObject({
      cause: "Release does not return",
      reason:
        `${OWN}. 1 call of Lock.Release has not returned. It is at lock.go:40, called from lock_test.go:9. ` +
        "2 calls of Lock.Acquire have not returned. One is at lock.go:20, called from lock_test.go:9",
    });
  });

  test("while the test function waits for a call, busy clients and servers are not blamed", () => {
    const main = `${goroutine(
      ["shardkv1/shardgrp.(*Clerk).FreezeShard", "shardkv1/shardgrp/client.go:5"],
      ["shardkv1/shardctrler.(*ShardCtrler).ChangeConfigTo", "shardkv1/shardctrler/shardctrler.go:6"],
      ["shardkv1.(*Test).join", "shardkv1/test.go:7"],
    )}testing.tRunner(0x1)\n\t/go/testing.go:1\n`;
    const client = goroutine(
      ["shardkv1.(*Clerk).Put", "shardkv1/client.go:3"],
      ["kvtest1.Put", "kvtest1/porcupine.go:4"],
    );
    expect(of(client, main).reason).toBe(
      `${OWN}. 1 call of ShardCtrler.ChangeConfigTo has not returned. It is at shardctrler.go:6, in FreezeShard at shardgrp/client.go:5, called from test.go:7`,
    );
    const server = goroutine(
      ["shardctrler.(*Clerk).Query", "shardctrler/client.go:3"],
      ["shardkv.poll", "shardkv/server.go:4"],
    );
    expect(of(server).cause).toBeNull();
  });
});

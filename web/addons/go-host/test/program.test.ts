// Our example Raft in Go, as three servers of a small network. These tests need target/go/raft.wasm.

import { readFileSync } from "node:fs";
import { History } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import type { Instance } from "../src/runtime/instance.js";
import { Program } from "../src/runtime/program.js";
import { RECORD } from "../src/runtime/records.js";
import { runGoTest, testsIn } from "../src/runtime/suite.js";

const program = Program.read(new Uint8Array(readFileSync(new URL("../../../../target/go/raft.wasm", import.meta.url))));

const SERVERS = 3;
const EVENT = { boot: 1, request: 2, reply: 3, start: 4 };
const REPORTED = { request: 1, reply: 2, applied: 4 };
const HEADER = 25;
const DELAY = 2_000;

interface Message {
  readonly kind: number;
  readonly numbers: readonly [number, number, number];
  readonly data: Uint8Array;
}

function written({ kind, numbers, data }: Message): Uint8Array {
  const bytes = new Uint8Array(HEADER + data.length);
  const view = new DataView(bytes.buffer);
  bytes[0] = kind;
  for (const [i, number] of numbers.entries()) view.setBigInt64(1 + 8 * i, BigInt(number), true);
  bytes.set(data, HEADER);
  return bytes;
}

function read(answer: Uint8Array): Message[] {
  const messages: Message[] = [];
  const view = new DataView(answer.buffer);
  for (let at = 0; at < answer.length; ) {
    const length = view.getUint32(at, true);
    const number = (place: number) => Number(view.getBigInt64(at + 5 + 8 * place, true));
    const data = answer.slice(at + 4 + HEADER, at + 4 + length);
    messages.push({ kind: answer[at + 4] ?? 0, numbers: [number(0), number(1), number(2)], data });
    at += 4 + length;
  }
  return messages;
}

const NOTHING = new Uint8Array();

/**
 * Runs the servers for two virtual seconds, with a command at half time. Returns what each has applied, and all bytes
 * of all answers.
 */
function run(seed: number, disturb: (servers: Instance[], turn: number) => void = () => {}) {
  const applied: string[][] = Array.from({ length: SERVERS }, () => []);
  const answers: Uint8Array[] = [];
  const servers: Instance[] = [];
  const waiting: { at: number; server: number; event: Uint8Array; timer?: number }[] = [];
  const timers: number[] = [];
  const callers: { server: number; call: number }[] = [];

  const feed = (at: number, server: number, event: Uint8Array) => {
    const answer = servers[server]?.feed(at, event) ?? NOTHING;
    answers.push(answer);
    timers[server] = -1;
    for (const { kind, numbers, data } of read(answer)) {
      const [first, second] = numbers;
      if (kind === RECORD.timer) {
        timers[server] = first;
        waiting.push({ at: first, server, event: NOTHING, timer: first });
      } else if (kind === REPORTED.request) {
        const handle = callers.push({ server, call: second }) - 1;
        const request = written({ kind: EVENT.request, numbers: [server, handle, 0], data });
        waiting.push({ at: at + DELAY, server: first, event: request });
      } else if (kind === REPORTED.reply) {
        const caller = callers[second];
        if (caller === undefined) throw new Error("a reply without a request");
        const reply = written({ kind: EVENT.reply, numbers: [1, caller.call, 0], data });
        waiting.push({ at: at + DELAY, server: caller.server, event: reply });
      } else if (kind === REPORTED.applied) applied[server]?.push(new TextDecoder().decode(data));
    }
  };

  for (let server = 0; server < SERVERS; server++) {
    servers.push(program.boot(seed * SERVERS + server));
    feed(0, server, written({ kind: EVENT.boot, numbers: [server, SERVERS, 0], data: NOTHING }));
    const command = new TextEncoder().encode("x = 1");
    waiting.push({ at: 1_000_000, server, event: written({ kind: EVENT.start, numbers: [0, 0, 0], data: command }) });
  }
  for (let turn = 0; ; turn++) {
    waiting.sort((a, b) => a.at - b.at);
    const next = waiting.shift();
    if (next === undefined || next.at > 2_000_000) break;
    if (next.timer !== undefined && next.timer !== timers[next.server]) continue;
    feed(next.at, next.server, next.event);
    disturb(servers, turn);
  }
  for (const server of servers) server.release();
  return { applied, bytes: Buffer.concat(answers) };
}

test("servers written in Go elect a leader and apply a command", () => {
  expect(run(1).applied).toEqual([["x = 1"], ["x = 1"], ["x = 1"]]);
});

test("the same seed gives the same bytes, although the servers are saved, replaced and restored on the way", () => {
  const plain = run(2);
  const disturbed = run(2, (servers, turn) => {
    if (turn % 20 !== 0) return;
    const saved = servers.map((server) => server.save());
    // What the servers do after they were saved must leave no trace.
    for (const server of servers) {
      server.feed(5_000_000, NOTHING);
      server.release();
    }
    for (const [i, one] of saved.entries()) servers[i] = program.restore(one);
  });
  expect(disturbed.bytes.equals(plain.bytes)).toBe(true);
  expect(run(3).bytes.equals(plain.bytes)).toBe(false);
});

test("the tests in the program run in virtual time, and the same seed gives the same output", () => {
  const tests = testsIn(program).slice(0, 1);
  expect(tests).toHaveLength(1);
  const outputs = [1, 1].map((seed) => tests.map((name) => runGoTest(program, name, seed, History)));
  expect(outputs[0]).toMatchObject([{ name: tests[0], outcome: "passed" }]);
  expect(outputs[1]).toEqual(outputs[0]);
});

// A program is compiled for it, which takes some seconds on a busy machine.
test("a program that was built without the servers of its tests says so", { timeout: 60_000 }, () => {
  const marker = Buffer.from("tester1.runDaemon");
  // A section without a meaning, whose name is that text.
  const section = Buffer.concat([Buffer.from([0, marker.length + 1, marker.length]), marker]);
  const bytes = readFileSync(new URL("../../../../target/go/raft.wasm", import.meta.url));
  expect(program.lacksServers).toBe(false);
  expect(Program.read(new Uint8Array(Buffer.concat([bytes, section]))).lacksServers).toBe(true);
});

test("a refusal of our Go file is reported once, as a field", { timeout: 60_000 }, () => {
  const unsuitable = Program.read(readFileSync(new URL("../../../../target/go/unsuitable.wasm", import.meta.url)));
  unsuitable.boot(1).feed(0, Object.assign(new Uint8Array(HEADER), { 0: EVENT.boot, 9: SERVERS }));
  expect(unsuitable.takeRefusal()).toMatch(/^Splitbrain cannot run this Raft: your Make .*\.$/);
  expect(unsuitable.takeRefusal()).toBeNull();
  expect(program.takeRefusal()).toBeNull();
});

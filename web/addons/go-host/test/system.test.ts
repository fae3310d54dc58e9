import { expect, test } from "vitest";
import { MissingFeature } from "../src/runtime/values.js";
import { EventQueue, Rng } from "../src/system/event-queue.js";
import { type Field, joinFields, splitFields, textOf } from "../src/system/fields.js";
import { DISK_FOR_LOGS, Files, OPEN } from "../src/system/files.js";
import { Sockets } from "../src/system/sockets.js";
import { SystemCalls } from "../src/system/system-calls.js";

const LOG = OPEN.write | OPEN.create | OPEN.append;

function write(system: SystemCalls, descriptor: number, text: string): void {
  system.files.write(system.openFileOf(descriptor), new TextEncoder().encode(text), null);
}

function read(system: SystemCalls, name: string): string {
  const into = new Uint8Array(100);
  return textOf(into.subarray(0, system.files.read(system.openFileOf(system.open(name, 0)), into, null)));
}

test("a log can be written into a directory that does not exist, and grows at its end", () => {
  const system = new SystemCalls();
  for (const line of ["one\n", "two\n"]) {
    const descriptor = system.open("logs/raft.log", LOG);
    write(system, descriptor, line);
    system.close(descriptor);
  }
  expect(read(system, "/logs/raft.log")).toBe("one\ntwo\n");
  expect(system.entry("logs/raft.log")).toMatchObject({ isDirectory: false, size: 8 });
  const strict = new SystemCalls(new Files({ ...DISK_FOR_LOGS, needsParents: true }));
  expect(() => strict.open("logs/raft.log", LOG)).toThrow("ENOENT");
});

test("a copy and its original do not see what is written to the other", () => {
  const system = new SystemCalls();
  const descriptor = system.open("a", LOG);
  write(system, descriptor, "both of them ");
  // This write leaves room in the file's buffer, which the next two would share.
  write(system, descriptor, "+");
  const copy = system.copy();
  write(system, descriptor, "original");
  write(copy, descriptor, "copy");
  expect(read(system, "a")).toBe("both of them +original");
  expect(read(copy, "a")).toBe("both of them +copy");
});

test("processes share the files, and each has its own directory and descriptors", () => {
  const files = new Files();
  const writer = new SystemCalls(files, { name: "writer", pid: 1, directory: "/tmp" });
  const reader = new SystemCalls(files, { name: "reader", pid: 2, directory: "/" });
  const descriptor = writer.open("a", LOG);
  write(writer, descriptor, "shared");
  expect(() => reader.close(descriptor)).toThrow("EBADF");
  expect(() => reader.open("a", 0)).toThrow("ENOENT");
  reader.changeDirectory("tmp");
  expect(read(reader, "a")).toBe("shared");
  expect(files.texts()).toEqual({ "/tmp/a": "shared" });
});

test("what does not exist, or exists already, is an error with the code that Go expects", () => {
  const system = new SystemCalls();
  expect(() => system.open("a", 0)).toThrow("ENOENT");
  expect(() => system.close(3)).toThrow("EBADF");
  expect(() => system.files.makeDirectory("/tmp")).toThrow("EEXIST");
  expect(() => system.open("/tmp", OPEN.write)).toThrow("EISDIR");
  expect(() => system.open("/usr/share/zoneinfo/Nowhere/Town", 0)).toThrow("ENOENT");
});

test("a full disk is a limit of the simulator, and loses nothing", () => {
  const system = new SystemCalls();
  const descriptor = system.open("a", LOG);
  write(system, descriptor, "kept");
  const fill = () => system.files.write(system.openFileOf(descriptor), new Uint8Array(40_000_000), null);
  expect(fill).toThrow("ENOSPC");
  expect(fill).toThrow(MissingFeature);
  expect(read(system, "a")).toBe("kept");
});

test("a directory moves with what it holds, and goes only when it is empty", () => {
  const files = new Files();
  for (const name of ["/logs", "/logs/1"]) files.makeDirectory(name);
  files.rename("/logs", "/old");
  expect([files.list("/"), files.list("/old")]).toEqual([["old", "tmp"], ["1"]]);
  expect(() => files.remove("/old", true)).toThrow("ENOTEMPTY");
  for (const name of ["/old/1", "/old"]) files.remove(name, true);
  expect(files.list("/")).toEqual(["tmp"]);
});

test("a connection delivers in order, and closes after its data when a process ends", () => {
  const events = new EventQueue();
  const newProcess = () => {
    const got: string[] = [];
    return { got, send: (...event: readonly Field[]) => void got.push(event.join(" ")) };
  };
  const [client, server] = [newProcess(), newProcess()];
  const sockets = new Sockets(events, new Rng(1));
  expect(sockets.dial(client, "c", "/socket", ["dial"])).toBe(false);
  sockets.listeners.set("/socket", server);
  expect(sockets.dial(client, "c", "/socket", ["dial"])).toBe(true);
  const numbers = Array.from({ length: 20 }, (_, i) => String(i));
  for (const number of numbers) sockets.write(server, "c", [number]);
  sockets.leave(server);
  sockets.write(client, "c", ["too late"]);
  while (events.step());
  expect(client.got).toEqual([...numbers.map((number) => `data c ${number}`), "close c"]);
  expect(server.got).toEqual(["dial"]);
  expect(sockets.dial(client, "d", "/socket", ["dial"])).toBe(false);
});

test("an event that a long computation has made late does not turn the clock back", () => {
  const events = new EventQueue();
  const times: number[] = [];
  events.at(10, () => events.advanceTo(50));
  for (const time of [20, 60]) events.at(time, () => times.push(events.now));
  while (events.step());
  expect(times).toEqual([50, 60]);
});

test("fields keep their bounds, also when they are empty", () => {
  expect(splitFields(joinFields(["", "größer", new Uint8Array([65]), ""])).map(textOf)).toEqual([
    "",
    "größer",
    "A",
    "",
  ]);
});

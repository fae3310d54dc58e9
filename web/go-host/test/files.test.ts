import { expect, test } from "vitest";
import { Files, OPEN } from "../src/runtime/files.js";

const LOG = OPEN.write | OPEN.create | OPEN.append;
const utf8 = (text: string) => new TextEncoder().encode(text);

function read(files: Files, path: string): string {
  const into = new Uint8Array(100);
  return new TextDecoder().decode(into.subarray(0, files.read(files.open(path, 0), into, null)));
}

test("a log can be written into a directory that does not exist, and grows at its end", () => {
  const files = new Files();
  for (const line of ["one\n", "two\n"]) {
    const handle = files.open("logs/raft.log", LOG);
    files.write(handle, utf8(line), null);
    files.close(handle);
  }
  expect(read(files, "/logs/raft.log")).toBe("one\ntwo\n");
  expect(files.status("logs/raft.log")).toEqual({ isDirectory: false, size: 8 });
});

test("a copy and its original do not see what is written to the other", () => {
  const files = new Files();
  const handle = files.open("a", LOG);
  files.write(handle, utf8("both "), null);
  const copy = files.copy();
  files.write(handle, utf8("original"), null);
  copy.write(handle, utf8("copy"), null);
  expect(read(files, "a")).toBe("both original");
  expect(read(copy, "a")).toBe("both copy");
});

test("what does not exist, or exists already, is an error with the code that Go expects", () => {
  const files = new Files();
  expect(() => files.open("a", 0)).toThrow("ENOENT");
  expect(() => files.close(3)).toThrow("EBADF");
  expect(() => files.makeDirectory("/tmp")).toThrow("EEXIST");
  expect(() => files.open("/tmp", OPEN.write)).toThrow("EISDIR");
});

test("a full disk is an error, and loses nothing", () => {
  const files = new Files();
  const handle = files.open("a", LOG);
  files.write(handle, utf8("kept"), null);
  expect(() => files.write(handle, new Uint8Array(40_000_000), null)).toThrow("ENOSPC");
  expect(read(files, "a")).toBe("kept");
});

test("a directory moves with what it holds, and goes only when it is empty", () => {
  const files = new Files();
  for (const name of ["/logs", "/logs/1"]) files.makeDirectory(name);
  files.rename("/logs", "/old");
  expect([files.list("/"), files.list("/old")]).toEqual([["old", "tmp"], ["1"]]);
  expect(() => files.remove("/old")).toThrow();
  for (const name of ["/old/1", "/old"]) files.remove(name);
  expect(files.list("/")).toEqual(["tmp"]);
});

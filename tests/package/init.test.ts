// A failure of `init()` names its cause and its remedy. tests/embedding-hosts has real bundlers and a real policy.

import { readFile } from "node:fs/promises";
import init from "splitbrain";
import initExtras from "splitbrain/extras";
import initInterpreter from "splitbrain/script";
import { afterEach, expect, test, vi } from "vitest";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

function response(url: string, status: number, type = "text/html"): Response {
  const made = new Response("not WebAssembly", { status, headers: { "content-type": type } });
  return Object.defineProperty(made, "url", { value: url });
}

test.each([
  ["a missing file", () => response("/a_bg.wasm", 404), /not have \/a_bg.wasm. Copy .*module_or_path/],
  ["a page in place of the file", () => response("/a_bg.wasm", 200), /not have \/a_bg.wasm. Copy/],
  ["Vite's cache", () => response("/node_modules/.vite/deps/a_bg.wasm", 200), /optimizeDeps/],
  ["a server that is down", () => response("/a_bg.wasm", 503), /Try again later.*503/],
  ["a damaged file", () => response("/a_bg.wasm", 200, "application/wasm"), /a_bg.wasm is damaged/],
  ["no connection", () => Promise.reject(new TypeError("Failed to fetch")), /Check the connection/],
  ["a missing file on the disk", () => readFile("missing.wasm"), /^ENOENT/],
])("each module explains %s", async (_cause, source, explanation) => {
  vi.spyOn(console, "warn").mockImplementation(() => {});
  for (const load of [init, initExtras, initInterpreter])
    await expect(load({ module_or_path: source() })).rejects.toThrow(explanation);
});

test("too little memory is named, in an error of the same class", async () => {
  const cause = new RangeError("Cannot allocate");
  vi.spyOn(WebAssembly, "instantiate").mockRejectedValue(cause);
  const message = expect.stringContaining("too little memory");
  await expect(init()).rejects.toMatchObject({ name: "RangeError", message, cause });
});

test("a browser without WebAssembly is named", async () => {
  vi.stubGlobal("WebAssembly", undefined);
  await expect(init()).rejects.toThrow("WebAssembly is switched off");
});

// A failure to load names its cause. tests/embedding/load-failures.test.mjs has the policies, which need a browser.

import { expect, test, vi } from "vitest";
import { imported, loadError } from "../src/engine/load-error.js";

const SCRIPT = "http://localhost/assets/later-12345678.js";
const FAILURE = new TypeError(`Failed to fetch dynamically imported module: ${SCRIPT}`);

vi.stubGlobal("location", new URL("http://localhost/"));

function answerWith(status: number, type: string): void {
  const headers = new Headers({ "content-type": type });
  vi.stubGlobal("fetch", async (url: string) => ({ url, status, ok: status === 200, headers }));
}

test.each([
  [404, "text/plain", "/assets/later-12345678.js is missing"],
  [403, "text/plain", "is missing"],
  [200, "text/html; charset=utf-8", "is missing"],
  [200, "text/plain", "has the content type text/plain. The site's author must serve it as text/javascript"],
  [200, "", "has no content type"],
  [503, "text/html", "answered 503 for /assets/later"],
  [405, "text/html", FAILURE.message],
  [200, "application/javascript", FAILURE.message],
])("a script for which the site answers %i with “%s”", async (status, type, cause) => {
  answerWith(status, type);
  await expect(imported(Promise.reject(FAILURE))).rejects.toThrow(cause);
});

test("a site that does not answer is not blamed", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("Failed to fetch")));
  await expect(imported(Promise.reject(FAILURE))).rejects.toThrow(`(${FAILURE.message}). Check the connection`);
});

test.each([
  [new RangeError("Cannot allocate Wasm memory"), "There is not enough memory"],
  [new WebAssembly.CompileError("expected magic word"), "(expected magic word). The file is damaged"],
])("a module that arrives and fails with %s", async (error, cause) => {
  answerWith(200, "application/octet-stream");
  const { message } = await loadError({ title: "the engine", url: "engine.wasm" }, error);
  expect(message).toContain(cause);
});

// When the service worker answers from its cache. tests/page runs it in a browser.

import { runInNewContext } from "node:vm";
import { PYTHON_FILES, PYTHON_NOTICES } from "@splitbrain/shared/optional-parts.js";
import { expect, test } from "vitest";
import WORKER from "../offline.js?raw";

const SCOPE = "https://example.org/lab/";

/** Returns the text that a page gets for a file, if the server answers with `status`. */
async function answerFor(file: string, status: number, { isCached = true } = {}): Promise<string> {
  const listeners = new Map<string, (event: object) => void>();
  runInNewContext(WORKER, {
    URL,
    FILES: { first: [], rest: [] },
    self: { registration: { scope: SCOPE }, location: new URL(SCOPE), addEventListener: listeners.set.bind(listeners) },
    caches: { match: async () => (isCached ? new Response("cache") : undefined) },
    fetch: async () => new Response("server", { status }),
  });
  const response = await new Promise<Response>((respondWith) => {
    listeners.get("fetch")?.({ request: new Request(SCOPE + file), respondWith, waitUntil: () => {} });
  });
  return response.text();
}

test.each([
  ["assets/page-CB6_jaWv.js", 200, "cache"],
  [PYTHON_FILES.wasm, 200, "cache"],
  [PYTHON_FILES.stdlib, 200, "cache"],
  [PYTHON_NOTICES, 200, "server"],
  ["index.html", 200, "server"],
  ["index.html", 404, "server"],
  ["index.html", 503, "cache"],
])("the cached %s, for which the server has %i, comes from the %s", async (file, status, source) => {
  expect(await answerFor(file, status)).toBe(source);
});

test("the server's error is passed on for a page that is not cached", async () => {
  expect(await answerFor("index.html", 503, { isCached: false })).toBe("server");
});

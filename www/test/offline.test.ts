// When the service worker answers from its cache. tests/page runs it in a browser.

import { runInNewContext } from "node:vm";
import { PYTHON_FILES, PYTHON_NOTICES } from "@splitbrain/shared/optional-parts.js";
import { expect, test } from "vitest";
import WORKER from "../offline.js?raw";

const SCOPE = "https://example.org/lab/";

const SCRIPT = `${SCOPE}offline.js`;

interface Surroundings {
  readonly isCached?: boolean;
  /** What the server answers for the worker's own script; null if the network is down. */
  readonly script?: ResponseInit | null;
}

/**
 * Opens a file as a page, while the server answers with `status`. Returns the text that the page gets from the worker, or
 * null if the worker leaves the request alone, and what the worker has changed.
 */
async function visit(file: string, status: number, { isCached = true, script = {} }: Surroundings = {}) {
  const listeners = new Map<string, (event: object) => void>();
  const changes: string[] = [];
  const note = (change: string) => async () => void changes.push(change);
  runInNewContext(WORKER, {
    URL,
    FILES: { first: ["./"], rest: [PYTHON_NOTICES] },
    self: {
      registration: { scope: SCOPE, unregister: note("unregister") },
      location: new URL(SCRIPT),
      addEventListener: listeners.set.bind(listeners),
    },
    caches: {
      match: async () => (isCached ? new Response("cache") : undefined),
      has: async () => true,
      open: async () => ({ put: note("store") }),
      delete: note("delete the cache"),
    },
    fetch: async (request: unknown) => {
      if (script === null) throw new TypeError("the network is down");
      return request === SCRIPT ? new Response(null, script) : new Response("server", { status });
    },
  });

  const work: Promise<unknown>[] = [];
  const responses: Promise<Response>[] = [];
  const request = { method: "GET", mode: "navigate", url: new URL(file, SCOPE).href };
  listeners.get("fetch")?.({ request, respondWith: responses.push.bind(responses), waitUntil: work.push.bind(work) });
  const text = (await (await responses[0])?.text()) ?? null;
  await Promise.all(work);
  return { text, changes };
}

const answerFor = async (...words: Parameters<typeof visit>) => (await visit(...words)).text;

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

test.each(["api/item?id=2", "assets/logo.svg", "../other/assets/page-CB6_jaWv.js", "https://example.com/lab/"])(
  "%s is not ours, and is left alone",
  async (address) => {
    expect(await visit(address, 200)).toEqual({ text: null, changes: [] });
  },
);

test.each([
  ["404", { status: 404 }],
  ["410", { status: 410 }],
  ["204", { status: 204 }],
  ["a web page", { headers: { "content-type": "text/html; charset=utf-8" } }],
])(
  "if its script is answered with %s, the worker leaves, and neither keeps nor replaces the answer",
  async (_, script) => {
    const left = { text: "server", changes: ["unregister", "delete the cache"] };
    expect(await visit("./", 200, { script })).toEqual(left);
    expect(await visit("./", 500, { script })).toEqual(left);
    expect(await visit("login", 200, { script })).toEqual({ ...left, text: null });
  },
);

test.each([
  ["the network is down", null],
  ["the server is down", { status: 503, headers: { "content-type": "text/html" } }],
  ["the server knows no HEAD", { status: 405 }],
])("the worker stays if %s", async (_, script) => {
  expect(await visit("./", 503, { script })).toEqual({ text: "cache", changes: [] });
});

test("a page of ours is kept for later", async () => {
  expect(await visit("./", 200)).toEqual({ text: "server", changes: ["store"] });
});

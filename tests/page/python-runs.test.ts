// How Python gets into the page, that it takes the same steps there as in Node, and what it cannot reach.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { inflateRawSync } from "node:zlib";
import { type JobInput, previewJob } from "@splitbrain/shared/internal/extras.js";
import type { Page } from "playwright-core";
import { enablePython } from "splitbrain/python";
import { expect, inject, onTestFinished } from "vitest";
import { JobPanel } from "./support/job.js";
import { JobRun } from "./support/job-run.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

await enablePython();

const PYTHON_FILE = /\/python\//;

/** Its output depends on hashing, the clock, random numbers and the C library. */
const UNSTEADY = `import math, random, sys, time
now, angle = time.monotonic(), random.random()
for line in sys.stdin:
    for word in set(line.split()):
        print(word, (hash(word), now, math.sin(angle + hash(word))), sep="\\t")`;

/** It recurses and frees more deeply than a host's stack allows, and exits with the depths at which it is stopped. */
const DEEP = `import functools, json
@functools.cache
def collatz(n): return 0 if n == 1 else 1 + collatz(n // 2 if n % 2 == 0 else 3 * n + 1)
assert collatz(837799) == 524

class Node:
    def __init__(self, rest): self.rest = rest
for link in Node, lambda rest: [rest]:
    head = None
    for _ in range(20000): head = link(head)
assert len(json.dumps(head)) == 40004

sys.setrecursionlimit(1000000)
def plain(n): return n and plain(n - 1)
plain(100000)
def down(n):
    try: return step(n + 1)
    except RecursionError: return n
depths = []
for step in functools.cache(down), lambda n: sum(down(n) for _ in "a"):
    depths.append(down(0))
sys.exit(depths)`;

function runOf(mapper: string): JobRun {
  const code = `# ==> mapper.py <==\n${mapper}\n# ==> reducer.py <==\nimport sys\nsys.stdout.writelines(sys.stdin)\n`;
  return new JobRun({}, { app: { module: { code } }, records: "lines" });
}

const jobWith = (lines: string): JobInput => ({
  app: { module: { code: `# ==> mapper.py <==\nimport sys\nprint(sys.stdin.read())\n${lines}\n` } },
  inputs: [{ name: "in", text: "a" }],
  records: "lines",
  reduceTasks: 1,
});

function outcomeOf(link: string) {
  const code = Buffer.from(/#run=([\w-]+)/.exec(link)?.[1] ?? "", "base64url");
  const { fingerprint, saved } = JSON.parse(inflateRawSync(code).toString());
  expect(fingerprint).toMatch(/^[0-9a-f]{16}$/);
  return { fingerprint, saved };
}

function requestsOfPython(page: Page): string[] {
  const urls: string[] = [];
  page.context().on("request", (request) => PYTHON_FILE.test(request.url()) && urls.push(request.url()));
  return urls;
}

const agree = (page: Page) => page.getByRole("button", { name: "Run this code" });

test("a run with a crash has Node's fingerprint, and Python comes once, after consent", async ({ arrive }) => {
  const run = runOf(UNSTEADY).until(({ maps }) => maps[0]?.attempts[0]?.activity);
  const hash = await run
    .act({ do: "crash", node: run.workerOf(0).id })
    .toTheEnd()
    .link();
  expect(run.flow.maps[0]?.attempts.length).toBeGreaterThan(1);

  const page = await arrive({ hash: "#learn" });
  const lab = new Lab(page);
  const requests = requestsOfPython(page);
  await page.goto(inject("address") + hash);
  await agree(page).click({ trial: true });
  expect(requests).toEqual([]);

  await agree(page).click();
  await expect.poll(() => lab.now()).toBe(outcomeOf(hash).saved.at);
  await page.getByText("The output equals the sequential run's, but not everything could be checked").first().waitFor();
  expect(outcomeOf(await lab.link())).toEqual(outcomeOf(hash));
  expect(requests).toHaveLength(2);
});

test("the download can be cancelled and tried again, and a site without Python says how to add it", async ({
  arrive,
}) => {
  const page = await arrive({ hash: await runOf(UNSTEADY).link(), expectedError: /404/, realTime: true });
  await page.route(PYTHON_FILE, () => {});
  await agree(page).click();
  await page.getByRole("group", { name: "Downloading Python" }).getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("alert").getByText("The download of Python was cancelled.").waitFor();

  await page.route(PYTHON_FILE, (route) => route.fulfill({ status: 404 }));
  await agree(page).click();
  await page.getByRole("alert").getByText("splitbrain copy FOLDER --python").waitFor();
});

test("the service worker fetches nothing of Python ahead of its use", async () => {
  const text = async (file: string) => (await fetch(inject("address") + file)).text();
  const ahead = await text("offline.json");
  const [first, rest] = (await text("offline.js")).split("rest:");
  expect(first + ahead).not.toMatch(/pyodide|\.zip/);
  expect(rest).toMatch(/pyodide.*\.zip/);
});

test("a program reaches neither the network nor the page's storage, and recurses as deeply as in Node", async ({
  arrive,
}) => {
  let connections = 0;
  const server = createServer((_, response) => response.end()).on("connection", () => connections++);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const url = `http://127.0.0.1:${port}/`;
  const script = `Promise.all([fetch('${url}', { mode: 'no-cors' }), caches.delete('marker')]).then(() => {})`;
  const attempts = [
    `import js; js.eval("${script}")`,
    `import pyodide.code; pyodide.code.run_js("${script}")`,
    `import pyodide.http; pyodide.http.open_url("${url}")`,
    `import _pyodide_core; _pyodide_core.to_js([]).constructor.constructor("${script}")()`,
    `import ctypes; ctypes.CDLL(None).emscripten_run_script(b"${script}")`,
    `import socket; socket.socket().connect(("127.0.0.1", ${port}))`,
    `import urllib.request; urllib.request.urlopen("${url}")`,
    `import os; assert os.system("curl ${url}") == 0`,
    `import subprocess; subprocess.run(["curl", "${url}"])`,
  ];
  const page = await arrive({ hash: "#mapreduce" });
  await page.evaluate(() => caches.open("marker").then(() => {}));
  await new JobPanel(page).run.waitFor();
  // Each attempt is a job of its own, because one may end the interpreter.
  const problemOf = (line: string) =>
    page
      .locator("sb-page")
      .evaluate(
        (element, job) =>
          (element as unknown as { connection: { jobs: { tryJob(job: object): unknown } } }).connection.jobs.tryJob(
            job,
          ),
        jobWith(line),
      );
  for (const line of attempts)
    expect(await problemOf(line), line).toMatchObject({
      message: expect.stringMatching(/not available|not support|'XMLHttpRequest' is not defined/),
    });
  expect(await problemOf("pass")).toBeUndefined();

  const inNode = previewJob(jobWith(DEEP), 1).problem;
  expect(inNode?.message).toMatch(/^SystemExit: \[42\d\d, 58\d\d\]/);
  expect(await problemOf(DEEP)).toMatchObject({ message: inNode?.message });
  const endless = "import functools; sys.setrecursionlimit(10**6); f = functools.cache(lambda n: f(n + 1)); f(0)";
  expect(await problemOf(endless)).toMatchObject({ message: expect.stringContaining("RecursionError"), line: 4 });
  // An exit from deep inside has to pass several of the host's stacks.
  const exit = "import functools, os; f = functools.cache(lambda n: f(n - 1) if n else os._exit(7)); f(900)";
  expect(await problemOf(exit)).toMatchObject({ message: expect.stringContaining("status 7") });

  const traces = async () => ({
    isConnected: connections > 0,
    hasMarker: await page.evaluate(() => caches.has("marker")),
  });
  expect(await traces()).toEqual({ isConnected: false, hasMarker: true });

  // JavaScript in the engine's worker can do both, so the test would have noticed. This one request may leave the
  // origin.
  page.context().removeAllListeners("request");
  await page.workers()[0]?.evaluate(script);
  expect(await traces()).toEqual({ isConnected: true, hasMarker: false });
});

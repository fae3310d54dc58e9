// Measures what a frame of the page costs while five servers serve three busy clients, in the places Raft and
// Key/value, and while 32 workers run a job of 1,000 maps and 32 reduces. The figure is CPU time of the main thread, so
// other work on the machine hardly changes it. Slow motion has 30 frames a second, but each should fit into the
// 16.7 ms of one frame of the screen.
//
//   CHROME=/path/to/chromium node tools/frame-cost.mjs [--json] [--beside OTHER/www/dist] [--rounds N] [--frames N]
//     [--paced] ['#PLACE']
//
// With `--beside`, the two builds take turns, and the ratio is the median of those of the rounds.
//
// On a busy machine frames are late, so more of them redraw the panels, which is due every 100 ms. With `--paced` the
// page's clock waits for late frames, and each frame does the same work as on an idle machine.

import { parseArgs } from "node:util";
import { launchChromium } from "../tests/support/browser.mjs";
import { serve } from "./serve.mjs";

/** The microseconds between two operations of a client. */
const EVERY = 60_000;
/** A tenth of real time, which is the automatic speed of a steady load. */
const SPEED = 6;

const { values: options, positionals: places } = parseArgs({
  options: {
    json: { type: "boolean" },
    paced: { type: "boolean" },
    beside: { type: "string" },
    rounds: { type: "string" },
    frames: { type: "string", default: "400" },
  },
  allowPositionals: true,
});
const rounds = Number(options.rounds ?? (options.beside ? 3 : 1));
const frames = Number(options.frames);
if (![rounds, frames].every((n) => Number.isInteger(n) && n > 0))
  throw new Error("--rounds and --frames need a whole number above 0.");

const ours = await serve("www/dist", 0);
const other = options.beside ? await serve(options.beside, 0) : null;
const browser = await launchChromium();

/** Runs in the page: starts the cluster and its load. */
async function startLoad({ connection }, { every, speed }) {
  await connection.open({ ...(await connection.defaults()), servers: 5, clients: 3, workers: 0 });
  for (const { id, kind } of connection.view.frame.nodes)
    if (kind === "client") await connection.act({ do: "load", client: id, every, keys: 8, writes: 600 });
  await connection.seek(connection.view.now + 3_000_000);
  connection.setSpeed(speed);
  connection.play();
}

/** Runs in the page: starts a word count of 1,000 splits, and plays it from the beginning of a phase. */
async function startJob({ connection }, { phase, speed }) {
  const word = (n) => [...n.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26))).join("");
  const text = (split) => Array.from({ length: 200 }, (_, i) => word((split * 31 + i * i) % 5_000)).join(" ");
  const inputs = Array.from({ length: 1_000 }, (_, split) => ({ name: `part-${split}`, text: text(split) }));
  await connection.open({
    ...(await connection.defaults()),
    servers: 0,
    clients: 0,
    workers: 32,
    taskTimeout: 60_000_000,
  });
  await connection.submit({ app: "word-count", reduceTasks: 32, inputs });
  connection.pause();
  while (connection.view.frame.job?.phase !== phase) await connection.seek(connection.view.now + 100_000);
  connection.setSpeed(speed);
  connection.play();
}

const CASES = [
  { place: "#raft", what: "five busy servers", start: startLoad },
  { place: "#kv", what: "five busy servers", start: startLoad },
  { place: "#mapreduce", what: "1,000 maps on 32 workers", start: startJob, phase: "map" },
  { place: "#mapreduce", what: "the shuffle of 1,000 maps to 32 reduces", start: startJob, phase: "reduce" },
];

/** Runs in the page: makes its clock advance by a sixtieth of a second in each frame that finds the engine idle. */
function paceClock() {
  let now = 0;
  let lastFrame = 0;
  const requestFrame = (task) =>
    requestAnimationFrame((at) => {
      if (at !== lastFrame && globalThis.measuredConnection?.isIdle !== false) now += 1_000 / 60;
      lastFrame = at;
      task(now);
    });
  globalThis.splitbrainClock = { now: () => now, requestFrame, frameBudget: () => 1_000 };
}

/** Runs in the page: waits until the cluster has moved in `frames` animation frames. */
async function play({ connection }, frames) {
  globalThis.measuredConnection = connection;
  for (let left = frames, now = connection.view.now; left > 0; now = connection.view.now) {
    await new Promise(requestAnimationFrame);
    if (connection.view.now !== now) left--;
  }
}

/**
 * Returns the milliseconds of one frame: in all, and in style and layout. The frame rate holds only on an idle machine.
 */
async function measure(server, { place, start, phase }) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block" });
  const page = await context.newPage();
  if (options.paced) await page.addInitScript(paceClock);
  await page.goto(server.address + place);
  await page.getByRole("slider", { name: "Time" }).waitFor();
  const workspace = page.locator("sb-workspace");
  await workspace.evaluate(start, { every: EVERY, speed: SPEED, phase });
  // This compiles the code and fills the logs.
  await workspace.evaluate(play, Math.ceil(frames / 2));
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const read = async () =>
    new Map((await session.send("Performance.getMetrics")).metrics.map((one) => [one.name, one.value]));
  const before = await read();
  const began = performance.now();
  await workspace.evaluate(play, frames);
  const rate = (frames * 1_000) / (performance.now() - began);
  const after = await read();
  await context.close();
  const ms = (name) => ((after.get(name) - before.get(name)) * 1_000) / frames;
  return { all: ms("TaskDuration"), layout: ms("LayoutDuration") + ms("RecalcStyleDuration"), rate };
}

function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
}

/** Returns the figures of this build in each round, with the milliseconds of the other build as `beside`. */
async function measureRounds(one) {
  const results = [];
  for (let round = 0; round < rounds; round++) {
    // Neither build always comes first.
    const before = other && round % 2 === 0 ? await measure(other, one) : null;
    const result = await measure(ours, one);
    const beside = before ?? (other && (await measure(other, one)));
    results.push({ ...result, beside: beside?.all });
  }
  return results;
}

function report({ what, place }, results) {
  const [all, layout, rate] = ["all", "layout", "rate"].map((name) => median(results.map((result) => result[name])));
  const ratios = results.map((result) => result.all / result.beside);
  const name = `a frame of ${what} in ${place}, main thread`;
  if (options.json) {
    console.log(JSON.stringify({ name, value: all, unit: "ms", aim: "≤ 16.7" }));
    console.log(JSON.stringify({ name: `frames of ${what} in ${place}`, value: rate, unit: "a second" }));
    if (other)
      console.log(JSON.stringify({ name: `${name}, beside the other build`, value: median(ratios), unit: "times" }));
    return;
  }

  const details = `${layout.toFixed(1)} ms of style and layout; ${rate.toFixed(0)} frames a second`;
  console.log(`${all.toFixed(1).padStart(6)} ms  ${name} (${details})`);
  if (!other) return;
  const beside = median(results.map((result) => result.beside));
  const each = ratios.map((ratio) => ratio.toFixed(2)).join(", ");
  console.log(`${beside.toFixed(1).padStart(6)} ms  in the other build: ${median(ratios).toFixed(2)} times (${each})`);
}

try {
  for (const one of CASES.filter(({ place }) => places.length === 0 || places.includes(place)))
    report(one, await measureRounds(one));
} finally {
  await browser.close();
  await ours.close();
  await other?.close();
}

// Measures the speed of the engine as WebAssembly, in the browser that the tests use. It makes the runs in tests/bench,
// with all checks on, and runs the course's tests. The native half of `make bench` makes the same runs. Both count the
// CPU time of one thread.
//
//   CHROME=/path/to/chromium node tools/bench-wasm.mjs [protocols]

import { readFileSync } from "node:fs";
import { launchChromium } from "../tests/support/browser.mjs";
import { serve } from "./serve.mjs";

/** The best of so many samples: the first also warms the compiler up, and seldom wins. */
const ROUNDS = 3;

const read = (name) => JSON.parse(readFileSync(`tests/bench/${name}.json`, "utf8"));
const report = (row) => console.log(JSON.stringify(row));
const server = await serve("web/pkg", 0);
const browser = await launchChromium();

/** A page of its own for each benchmark, so that none inherits another's memory. `lab` holds what it works with. */
async function open() {
  const page = await browser.newPage();
  // The module must be loaded from a document of its own origin. Any document will do.
  await page.goto(`${server.address}package.json`);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const seconds = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "ThreadTime").value;
  };
  /** The CPU seconds that the page spends on something, and what comes of it. */
  async function measure(work, argument) {
    const began = await seconds();
    const result = await page.evaluate(work, argument);
    return [(await seconds()) - began, result];
  }
  return {
    run: (work, argument) => page.evaluate(work, argument),
    measure,
    /**
     * The most steps a second in `ROUNDS` samples of `work`, which returns its number of steps. `prepare` comes before
     * each, unmeasured.
     */
    async bestRate(work, argument, prepare = () => {}) {
      const rates = [];
      for (let round = 0; round < ROUNDS; round++) {
        await prepare();
        const [spent, steps] = await measure(work, argument);
        rates.push(steps / spent);
      }
      return Math.max(...rates);
    },
    close: () => page.close(),
  };
}

async function load() {
  const { default: init, Playground } = await import("/splitbrain.js");
  await init();
  globalThis.lab = {
    Playground,
    /** Another run, in place of the last. */
    open(config, acts) {
      lab.run?.free();
      lab.run = Playground.open(config);
      for (const act of acts) lab.run.act(act);
    },
    moment: () => lab.run.runUntil(0, 0).moment,
    /** Goes on for a while; returns where that is. */
    runFor: (micros) => lab.run.runUntil(lab.moment().at + micros, 120_000).moment,
    /** Goes on for so many steps or a few more; returns how many. */
    steps(count, micros) {
      const from = lab.moment().step;
      let taken = 0;
      while (taken < count) taken = lab.runFor(micros).step - from;
      return taken;
    },
    /** Goes on until so many entries are committed. */
    commit(entries, micros) {
      while (lab.run.logs(1, 1).every((log) => log.commitIndex < entries)) lab.runFor(micros);
    },
  };
}

/** Steps a second in a busy cluster. */
async function steps({ config, acts, seconds }) {
  const page = await open();
  await page.run(load);
  const reopen = () => page.run(({ config, acts }) => lab.open(config, acts), { config, acts });
  const value = await page.bestRate((micros) => lab.runFor(micros).step, seconds * 1e6, reopen);
  await page.close();
  report({
    name: "steps a second: 5 servers, 3 busy clients, all checks",
    value,
    unit: "steps/s",
    aim: "0.6 of native",
    peers: "a TypeScript rival: 170,000",
  });
}

/** What a step costs in clusters of different sizes, then with logs of different lengths. */
async function sizes({ load: { clients, ...each }, servers, logs }) {
  const busy = (config) => {
    const acts = Array.from({ length: clients }, (_, n) => ({ do: "load", client: config.servers + n, ...each }));
    return { config: { ...config, clients }, acts };
  };
  const cost = async (page, name, { steps, slice }) => {
    const rate = await page.bestRate(({ steps, slice }) => lab.steps(steps, slice), { steps, slice });
    report({ name, value: 1e9 / rate, unit: "ns", aim: "flat, but for fan-out" });
  };
  const page = await open();
  await page.run(load);
  for (const count of servers.counts) {
    await page.run(({ config, acts }) => lab.open(config, acts), busy({ ...servers.config, servers: count }));
    await page.run((micros) => lab.runFor(micros), servers.warmUp);
    await page.run(() => lab.commit(1, 100_000));
    await cost(page, `a step with ${count} servers`, servers);
  }
  await page.run(({ config, acts }) => lab.open(config, acts), busy(logs.config));
  for (const entries of logs.entries) {
    await page.run(({ entries, slice }) => lab.commit(entries, slice), { entries, slice: logs.slice });
    await cost(page, `a step with logs of ${entries} entries`, logs);
  }
  await page.close();
}

/** The course's tests of some parts, each once. */
async function suites(parts, title, aim) {
  const page = await open();
  const count = await page.run(async (parts) => {
    const { default: init, run, tests } = await import("/labs.js");
    await init();
    const wanted = tests().filter((test) => parts.includes(test.suite));
    globalThis.labs = { run, names: wanted.map((test) => test.name) };
    return labs.names.length;
  }, parts);
  const seconds = [];
  let failed = 0;
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const [spent, passed] = await page.measure((seed) => {
      const verdicts = labs.names.map((name) => labs.run(name, seed, [], []).report.verdict.kind);
      return verdicts.filter((kind) => kind === "passed").length;
    }, seed);
    seconds.push(spent);
    failed += count - passed;
  }
  await page.close();
  const name = `the course's ${count} tests, ${title}, on one seed`;
  const peers = failed ? `but on ${ROUNDS} seeds ${failed} did not pass, and ended early` : "";
  report({ name, value: Math.min(...seconds), unit: "s", aim, peers });
}

/** Word count over 20 MB, built in, in one place; the texts cross from JavaScript as JSON. */
async function words() {
  const page = await open();
  await page.run(async () => {
    const { default: init, Playground } = await import("/splitbrain.js");
    await init();
    let state = 42;
    const draw = () => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return state / 2 ** 32;
    };
    // Words are about as frequent as in English: the n-th word is about 1/n as frequent as the first.
    const word = () => (20_000 ** draw() - 1).toFixed(0).replace(/\d/g, (digit) => "abcdefghij"[digit]);
    const text = () => Array.from({ length: 450_000 }, word).join(" ");
    const inputs = Array.from({ length: 8 }, (_, n) => ({
      name: `text-${n}`,
      text: text().padEnd(2_500_000, " whale "),
    }));
    globalThis.job = { Playground, input: { app: "word-count", reduceTasks: 10, inputs } };
  });
  const [spent] = await page.measure(() => job.Playground.runLocally(job.input).length);
  await page.close();
  report({ name: "word count over 20 MB, built in, with its texts crossing as JSON", value: spent, unit: "s" });
}

/**
 * Steps a second of Paxos in JavaScript with its properties, under faults; and the cost of a step that calls a handler
 * at 2 KB of state.
 */
async function protocols() {
  const page = await open();
  await page.run(async () => {
    const extras = await import("/labs.js");
    const script = await import("/script.js");
    await Promise.all([extras.default(), script.default()]);
    extras.setProtocolInterpreter(script.runProtocol);
    const open = (code) =>
      extras.Playground.open({ servers: 0, clients: 0, workers: 0, protocol: { nodes: 3, script: { code } } });
    globalThis.lab = { extras, open };
  });
  const randomSearch = (code) => {
    const options = {
      lasts: 3e6,
      faultCategories: ["crashes", "partitions", "messages", "timers", "disks"],
      busy: true,
    };
    return lab.extras.randomRuns(lab.open(code), options, 1, 1000).reduce((steps, { costs }) => steps + costs.steps, 0);
  };
  const value = await page.bestRate(randomSearch, readFileSync("core/example-protocols/paxos.js", "utf8"));
  report({ name: "steps a second: Paxos in JavaScript with its properties", value, unit: "steps/s", aim: "50,000" });
  // Nearly every step is a message that changes two fields and is answered.
  const pingPong = (more) => `
    const entries = Array.from({ length: 60 }, (_, index) => ({ term: 1, command: "put x " + (1000 + index) }));
    const state = memory({ log: entries, count: 0, last: null });
    start(() => send(others, "ping", { count: 0 }));
    on("ping", ({ count }, from) => { state.count = count; state.last = from; ${more} reply("ping", { count: count + 1 }); });`;
  for (const [name, more] of [
    ["a step that calls a handler, at 2 KB of state", ""],
    ["the same if the handler changes the list that has these 2 KB", "state.log[0].term = count;"],
    [
      "the same if it appends to that list, which it keeps at 2 KB",
      'if (state.log.push({ term: count, command: "put x 1000" }) > 64) state.log.length = 56;',
    ],
  ]) {
    const rate = await page.bestRate((code) => lab.open(code).runUntil(60e6, 120_000).moment.step, pingPong(more));
    report({ name, value: 1e6 / rate, unit: "µs" });
  }
  await page.close();
}

try {
  await protocols();
  if (process.argv[2] !== "protocols") {
    await words();
    await steps(read("busy"));
    await sizes(read("sizes"));
    await suites(["2A", "2B", "2C", "2D"], "2A to 2D", "0.6");
    await suites(["3A", "3B"], "3A and 3B", "4");
  }
} finally {
  await browser.close();
  await server.close();
}

// Raft, the key/value service and MapReduce work in Chromium, Firefox and WebKit, and take the same steps there. Each
// browser makes its runs by clicks and keys, and the next one replays them. Screenshots go to target/browsers.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";
import { serve } from "../../tools/serve.mjs";
import { BROWSERS } from "./drivers.mjs";
import { Visitor } from "./visitor.mjs";

const PICTURES = new URL("../../target/browsers/", import.meta.url);
const LEADER = ["g:has(> title)", /^S\d, leader/];
const OUTPUT_IS_RIGHT = ["*", /^✓ The output equals the sequential run's\.$/];
/** Each browser has its own `Math.sin`, which must not be the one that a program gets. */
const PROGRAM = "function map(key, value, emit) { emit(String(Math.sin(value.length)), key); }";

/** @type {Record<string, (visitor: Visitor) => Promise<void>>} */
const RUNS = {
  async election(visitor) {
    await visitor.open("#raft");
    const [old] = (await visitor.find(...LEADER)).text.split(",");
    await visitor.click("button", /^Crash the leader/);
    await visitor.find(LEADER[0], new RegExp(`^(?!${old})S\\d, leader`));
  },
  async "put and get"(visitor) {
    await visitor.open("#kv");
    await visitor.click('[aria-label="Operation"]');
    await visitor.driver.type("put x 42\n");
    await visitor.find(".answer", /^ok/);
    await visitor.driver.type("get x\n");
    await visitor.find(".answer", /^\W*42/);
  },
  async "built-in job"(visitor) {
    await visitor.open("#mapreduce");
    await finishJob(visitor);
    await visitor.find("*", /^whale\W*4$/);
  },
  async "typed program"(visitor) {
    await visitor.open("#mapreduce");
    await visitor.click("button", /^Edit$/);
    await visitor.click(".cm-line");
    await visitor.driver.evaluate(() => document.execCommand("selectAll"));
    await visitor.driver.type(`${PROGRAM} function reduce(key, values) { return values.length; }`);
    await visitor.find('[aria-label="Records and their pairs"]', /0\.\d{10}/);
    await finishJob(visitor);
  },
  async "Python program"(visitor) {
    await visitor.open("#mapreduce/example/pagerank-python");
    // The example replaces the first program a moment later, and moves the button.
    await visitor.find("*", /^1\.tsv$/);
    await finishJob(visitor);
  },
};

/** @param {Visitor} visitor */
async function finishJob(visitor) {
  await visitor.click("button", /^Run$/);
  await visitor.click("button", /^Run to the end/);
  await visitor.find(...OUTPUT_IS_RIGHT);
}

/** @param {string} link */
const savedRunIn = (link) => inflateRawSync(Buffer.from(/#run=([\w-]+)/.exec(link)[1], "base64url")).toString();

/** The fingerprint of the steps of a link's run, with the moment up to which it counts. */
function outcomeOf(link) {
  const { fingerprint, saved } = JSON.parse(savedRunIn(link));
  assert.match(fingerprint, /^[0-9a-f]{16}$/);
  return { fingerprint, saved };
}

const server = await serve(fileURLToPath(new URL("../../www/dist", import.meta.url)), 0);
mkdirSync(PICTURES, { recursive: true });
const names = Object.keys(BROWSERS);
/** @type {Record<string, Visitor>} */
const visitors = {};
for (const name of names) visitors[name] = new Visitor(await BROWSERS[name](), server.address);
after(() => Promise.all([server.close(), ...names.map((name) => visitors[name].driver.close())]));

for (const [i, name] of names.entries())
  for (const [run, make] of Object.entries(RUNS)) {
    const next = names[(i + 1) % names.length];
    test(`${run}: ${name} runs it, and ${next} gets the same fingerprint`, async (t) => {
      const [maker, reader] = [visitors[name], visitors[next]];
      const screenshot = async ({ driver }, title) =>
        writeFileSync(new URL(`${title.replaceAll(" ", "-")}.png`, PICTURES), await driver.screenshot());
      await make(maker).finally(() => screenshot(maker, `${name} ${run}`));
      const link = await maker.link();
      const hasProgram = savedRunIn(link).includes(run === "Python program" ? "MRJob" : PROGRAM);
      assert.equal(hasProgram, run.endsWith(" program"));

      const replay = async () => {
        await reader.open(link);
        if (hasProgram) await reader.click("button", /^Run this code$/);
        await reader.find('[aria-label="Time"]', new RegExp(`^${outcomeOf(link).saved.at}$`));
      };
      await replay().finally(() => screenshot(reader, `${next} ${run} replayed`));
      assert.deepEqual(outcomeOf(await reader.link()), outcomeOf(link));
      t.diagnostic(JSON.stringify(outcomeOf(link)));
    });
  }

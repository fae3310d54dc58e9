// A program for Node that uses each module of the npm package.

import init, { type Action, type Config, freshSeed, type JobInput, Playground, setInterpreter, version } from "splitbrain";
import initLabs, { acts, History, run as runTest, story, tests, writeStory } from "splitbrain/labs";
import initScript, { run as interpret } from "splitbrain/script";

await Promise.all([init(), initLabs(), initScript()]);
setInterpreter(interpret);
console.log(typeof version(), typeof freshSeed());

const config: Config = { ...Playground.defaultConfig(), servers: 5, seed: 7 };
const run = Playground.open(config);
run.runUntil(2_000_000, 100_000);
const put: Action = { do: "put", client: 5, key: "x", value: "1" };
for (const act of [put, ...acts(run.script(), "crash leader")]) run.act(act);
const { moment } = run.runUntil(5_000_000, 100_000);
console.log(moment.step, run.fingerprint(), run.checks().every((check) => check.holds));
console.log(run.frame().nodes.flatMap(({ name, server }) => (server ? [`${name}:${server.term}:${server.commitIndex}`] : [])).join(" "));

const again = Playground.fromScript(run.script(), [], false);
again.seek(moment.at, moment.step, 100_000);
console.log(again.fingerprint(), again.stepBack().step, story(writeStory(run.script(), "Mine")).title);

const job: JobInput = { app: "word-count", reduceTasks: 1, inputs: [{ name: "fox", text: "a fox a" }] };
console.log(Playground.runLocally(job).trim());

const history = History.read(
  `{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
   {:process 1 :type :invoke :f :read} {:process 1 :type :ok :f :read :value 2}`,
  "register",
);
const { verdict, keys } = history.judge(1000, () => {});
console.log(history.operations().length, verdict, keys[0]?.blamed);

const election = tests().find(({ suite }) => suite === "2A");
console.log(election?.name, runTest(election?.name ?? "", 1, [], []).report.verdict.kind);

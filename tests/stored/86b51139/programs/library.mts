// A program for Node that uses what the npm package has for protocols, shards, logs and models. It runs beside the other files of programs/.

/// <reference types="splitbrain/protocol" />
import init, { type Action, type Config, History, Playground, ServerLogs, setProtocolInterpreter, story, storyProgram, tests, tryProtocol, withProtocol } from "splitbrain/extras";
import initScript, { Model, runProtocol } from "splitbrain/script";

await Promise.all([init(), initScript()]);
setProtocolInterpreter(runProtocol);
const bytes = (text: string) => new TextEncoder().encode(text);

/** Never called: its text is the protocol, so that the compiler checks its words. */
function counter() {
  const state = memory({ count: 0 });
  ask("add", (n, request) => answer(request, (state.count += n)));
  client(100, "N1", "add", 2);
  always("nothing is lost", () => !asked[0]?.answered || everywhere(() => state.count).some((count) => count >= 2));
}
const code = counter.toString().split("\n").slice(1, -1).join("\n");

const config: Config = { ...Playground.defaultConfig(), servers: 0, clients: 0, workers: 0, seed: 7, protocol: { nodes: 3, script: { code } } };
const run = Playground.open(config);
run.runUntil(1_000_000, 100_000);
const acts: Action[] = [{ do: "request", node: 1, what: "add", value: "1" }, { do: "crash", node: 0 }];
for (const act of acts) run.act(act);
const { moment } = run.runUntil(2_000_000, 100_000);
console.log(moment.step, run.checks().map(({ name, holds }) => `${name}: ${holds}`).join(", "));
console.log(run.frame().nodes.map(({ name, kind, status }) => `${name} ${kind} ${status}`).join(", "));
console.log(typeof tryProtocol(code, 3), typeof withProtocol(run.script(), code.replace("memory", "disk"), 3).script);
const told = "title Mine\nprotocol given\nask N1 add 2\nuntil client has the answer 2\n> Two.\n";
console.log(storyProgram(told, code)?.nodes, story(told, true, code).beats.length);

const sharded = Playground.open({ ...Playground.defaultConfig(), servers: 3, clients: 0, workers: 0, seed: 7, service: "versions", others: { replica: 6, controller: 1, user: 1 } });
sharded.runUntil(2_000_000, 100_000);
const controller = sharded.frame().nodes.find(({ kind }) => kind === "controller");
sharded.act({ do: "join", node: controller?.id ?? 0, group: 2 });
console.log(sharded.runUntil(4_000_000, 100_000).moment.step, sharded.fingerprint(), tests().some(({ suite }) => suite === "5A"));

const logs = new ServerLogs();
logs.add("all.log", bytes("12:00:01.100 ship 1 has the helm in round 7\n12:00:01.200 ship 2 has the helm in round 7\n"));
logs.teach("leads: ship {who=1} has the helm in round {term=7}");
while (logs.advance(1000) < 1);
console.log(logs.report().verdicts.map(({ outcome }) => outcome).join(" "), [...logs.facts().line], logs.lines(0, 2, 1));

const model = new Model("const initial = 0; function step(n, { f, output }) { return f === 'next' ? [output === n, n + 1] : [false, n]; }");
const history = `{:process 0 :type :invoke :f :next} {:process 0 :type :ok :f :next :value 0}
  {:process 1 :type :invoke :f :next} {:process 1 :type :ok :f :next :value 0}`;
console.log(History.open(bytes(history), {}, model).judge(1000, () => {}).verdict);

// A program for Node that uses what is new in this release: the step API, moves by hand, and stories in the engine.

import init, { type ByHand, EngineError, type MessageKind, Playground, type StepMessage, story, type ToldStep } from "splitbrain";
import { EngineError as SameError, simulate } from "splitbrain/simulation";

await init();

const named = ({ kind, from, to, loss }: StepMessage): string => `${kind satisfies MessageKind} ${from}>${to}${loss ? ` ${loss}` : ""}`;
const line = ({ number, event, node, cause, timer, received, sent, lost, changes }: ToldStep): string =>
  JSON.stringify([number, event, node, cause, timer, received && named(received), sent.map(named), lost.map(named), changes.length > 0]);

const told = story("title An election\nservers 3\nclients 1\npipelining off\nisolate S3\nfire S1 election\n> S1 stands.\n");
const steps = Playground.fromScript(told.script, [], false);
steps.seek(told.end.at, told.end.step, 10_000);
const seen = steps.frame().moment.step;
while (steps.frame().leader === null) steps.step();
for (const step of steps.stepsSince(seen)) console.log(line(step));
console.log(steps.why(steps.frame().moment.step).map(({ number }) => number).join(" "));
steps.stepBack();
console.log(steps.frame().leader, steps.frame().nodes.map(({ kind }) => kind).join(" "));
try {
  steps.switchBranch(7);
} catch (error) {
  console.log(error instanceof EngineError && error.code, typeof SameError);
}

const run = await simulate({ servers: 3, clients: 1, workers: 0, seed: 1, pipelining: false, revision: 1 });
const waiting = () => run.frame().flights.map(({ kind, from, to }) => `${kind} ${from}>${to}`).join(", ");
run.act({ do: "by-hand", on: true });
run.do("fire S2 election");
console.log(waiting());
run.act({ do: "deliver-all", between: ["S2", "S1"] });
run.act({ do: "drop-all" });
run.do("start S2 a\ndeliver-all S2 <-> S3");
const { moves, undo, redo }: ByHand = run.frame().byHand!;
console.log(run.frame().leader, run.frame().nodes[1]?.server?.commitIndex, moves, undo !== null, redo, run.fingerprint());
run.act({ do: "by-hand", on: false });
console.log(run.untilLeader(), run.frame().byHand ?? null);

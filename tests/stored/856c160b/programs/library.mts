// A program for Node that uses what is new in this release: explanations, the subjects of paragraphs, a job by hand, and a request to a chosen server.

import init, { type Explanation, type JobMove, type NamedValue, type StepCheck, story } from "splitbrain";
import { simulate } from "splitbrain/simulation";

await init();

const pair = ({ name, value }: NamedValue): string => `${name}=${value}`;
const check = ({ code, outcome, decisive, values, rule }: StepCheck) => [code, outcome, decisive, rule, ...values.map(pair)];
const line = ({ step, node, checks, reactions }: Explanation): string =>
  JSON.stringify([step, node, checks.map(check), reactions.map(({ code }) => code)]);

const run = await simulate({ servers: 3, clients: 1, workers: 0, revision: 2 });
run.do("by-hand on\nfire S1 S2 election\ndeliver the vote request from S1 to S2");
const refusal = run.explain(run.frame().moment.step);
console.log(refusal.fields.map(pair).join(" "), line(refusal));
run.do("deliver-all S1 <-> S3\ndrop-all");

run.act({ do: "send-to", client: "C1", to: "S3" });
run.act({ do: "put", client: "C1", key: "ship", value: "Pequod" });
run.act({ do: "send-to", client: "C1", to: "S1" });
console.log(run.frame().flights.map(({ kind, from, to }) => `${kind} ${from}>${to}`).join(", "));
const before = run.frame().moment.step;
run.do("deliver-all C1 <-> S1");
console.log(run.frame().uncommitted !== null);
run.do("deliver-all S1 <-> S2");
for (const one of run.explainSteps(before + 1, run.frame().moment.step)) if (!one.routine) console.log(line(one));
console.log(run.frame().uncommitted, run.fingerprint());

const job = await simulate({ servers: 0, clients: 0, workers: 2, revision: 2 });
const task = { phase: "map", number: 0 } as const;
const name = (move: JobMove): string => [move.do, "node" in move && move.node, "until" in move && move.until].filter(Boolean).join(" ");
job.act({ do: "by-hand", on: true });
job.submit({ app: "word-count", inputs: [{ name: "sea", text: "whale ship whale" }], reduceTasks: 1 });
job.act({ do: "ask-for-task", node: "W1" });
job.act({ do: "run-task", node: "W1", task, until: "written" });
const moves = job.frame().byHand!.jobMoves!;
console.log(moves.map(name).sort().join(", "));
job.act(moves.find((move) => move.do === "time-out-task")!);
job.do("ask-for-task W2\nrun-task W2 map 0\nby-hand off\nuntil the job is done");
console.log(JSON.stringify(job.jobOutput()!.files[0]!.text), job.fingerprint());

const { beats } = story("title Subjects\nservers 3\nuntil a leader\nput C1 x 1\nwait 1 s\nshow S2, entry 1 of S3, key x, stores\n> All have it.\n");
console.log(JSON.stringify(beats[0]!.subjects));

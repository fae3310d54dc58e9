import { beforeAll, describe, expect, test } from "vitest";
import { type JobInput, Playground } from "../src/internal/extras.js";
import { EXERCISES } from "../src/jobs/exercises.js";
import { planFor, splitSizes } from "../src/jobs/plan.js";
import { appOf, codeOf, EXAMPLES, type Example, exampleNamed, type Records } from "../src/jobs/programs.js";
import { madeUpFiles, SHORT_TEXTS, sampleNamed } from "../src/jobs/samples.js";
import { type InputFile, inputFile, inputsOf } from "../src/jobs/splits.js";
import { loadEngine, outputOf } from "./job-output.js";

beforeAll(loadEngine);

const named = (name: string) => exampleNamed(name) as Example;

function onFiles(example: Example, files: readonly InputFile[], options: Partial<JobInput> = {}): string[] {
  const { records, combine, sample } = example;
  const inputs = inputsOf(files, { records, example });
  return outputOf({
    app: appOf(example),
    records,
    combine,
    reduceTasks: sampleNamed(sample).reduceTasks,
    inputs,
    ...options,
  });
}

const PIECES = [
  ...[
    "whale",
    "Whale",
    "whale's",
    "__proto__",
    "constructor",
    "4ever",
    "é",
    "e\u0301",
    "\u0301",
    "ß",
    "Ⅷ",
    "ª",
    "𝒜",
    "🐋",
  ],
  ...["हिन्दी", "น้ำแข็ง", "می\u200cروم", "\u200d", "鯨", "❤\ufe0f", "\\", "%41", "$&", "\u007f", "\u0001"],
  ...[
    "http://",
    "https://",
    "http://a.example",
    "https://a.example/x,",
    "http://é.example/🐋",
    "http:///x",
    "HTTP://B",
    "/",
  ],
  ...[
    " ",
    " ",
    " ",
    " ",
    "\t",
    "\u00a0",
    "\u0085",
    "\ufeff",
    "\u2028",
    "\u3000",
    "\n",
    "\n",
    "\n",
    "\r\n",
    "\r",
    '"',
    "'",
    "<",
    ")",
    "]",
  ],
];

function oddFiles(seed: number): InputFile[] {
  let state = seed;
  const piece = () => {
    state = (state * 48_271) % 2_147_483_647;
    return PIECES[state % PIECES.length];
  };
  return ["b.txt", "A é.txt", "c:d", "empty"].map((name) =>
    inputFile(name, name === "empty" ? "" : Array.from({ length: 600 }, piece).join("")),
  );
}

describe.each(EXAMPLES.filter(({ group }) => group === "paper"))("the JavaScript of $name", (example) => {
  test.each([
    [1, 3, false],
    [2, 7, true],
  ])("writes the built-in's files for whole files and for lines (seed %i)", (seed, reduceTasks, combine) => {
    const files = oddFiles(seed);
    const app = { script: { code: codeOf(example) ?? "" } };
    expect(appOf(example)).not.toEqual(app);
    const builtIn = onFiles(example, files, { reduceTasks, combine });
    expect(builtIn.filter((text) => text !== "").length).toBeGreaterThan(1);
    for (const records of ["whole", "lines"] satisfies Records[]) {
      const inputs = inputsOf(files, { records, example, splitBytes: 1000 });
      expect(onFiles(example, files, { app, records, inputs, reduceTasks, combine })).toEqual(builtIn);
      expect(onFiles(example, files, { app: appOf(example, { records }), records, inputs, reduceTasks })).toEqual(
        builtIn,
      );
    }
  });
});

// The exercises are tested in tests/cli.
test.each(EXAMPLES.filter(({ name, group }) => group !== "python" && !(name in EXERCISES)))(
  "$name has output on its own input, and a combiner does not change it",
  (example) => {
    // Only the page has Moby Dick.
    const files = madeUpFiles(example.sample) ?? SHORT_TEXTS;
    const output = onFiles(example, files, { combine: false });
    expect(output.join("")).not.toBe("");
    if (example.code !== null) expect(output.filter((text) => text !== "").length).toBeGreaterThan(1);
    if (example.hasCombiner) expect(onFiles(example, files, { combine: true })).toEqual(output);
  },
);

test("grep's pattern is text in its code too", () => {
  const pattern = '$& "\\ .';
  const app = { script: { code: codeOf(named("grep"), pattern) ?? "" } };
  expect(onFiles(named("grep"), [inputFile("f", `a ${pattern}\nwhale`)], { app }).join("")).toBe(`a ${pattern} f\n`);
  expect(() => appOf(named("grep"), { pattern: "" })).toThrow("needs a text");
});

test.each(["whole", "lines"] as const)("grep finds a pattern with a decomposed accent in %s records", (records) => {
  const app = appOf(named("grep"), { pattern: "cafe\u0301", records });
  expect(onFiles(named("grep"), [inputFile("f", "café")], { app, records }).join("")).toBe("café f\n");
});

test("the table may have empty lines, and a missing number does not count as 0", () => {
  const sales = (text: string) => onFiles(named("sales-by-product"), [inputFile("f", text)]).join("");
  expect(sales("Mon,oil,3\n\n")).toBe("oil sum 3, max 3\n");
  expect(() => sales("Mon,oil,\n")).toThrow("the cell for units is empty");
});

test("the table's sums and maxima are right", () => {
  const lines = onFiles(named("sales-by-product"), madeUpFiles("sales") ?? [])
    .join("")
    .trim()
    .split("\n");
  expect(lines.sort()).toEqual(["nets sum 11, max 9", "oil sum 15, max 8", "rope sum 24, max 12", "tar sum 6, max 6"]);
});

test("the hot host makes one partition larger than all others together, and none is empty", () => {
  const files = onFiles(named("url-frequency"), madeUpFiles("web-log") ?? []);
  const requests = files.map((text) => (text.match(/\d+$/gm) ?? []).reduce((sum, n) => sum + Number(n), 0));
  expect(requests.reduce((sum, n) => sum + n)).toBe(2400);
  expect(Math.max(...requests)).toBeGreaterThan(1200);
  expect(Math.min(...requests)).toBeGreaterThan(0);
});

test("the hours are in order over all output files", () => {
  const hours = onFiles(named("requests-by-hour"), madeUpFiles("web-log") ?? [])
    .join("")
    .match(/^\d\d/gm);
  expect(hours?.map(Number)).toEqual([...Array(24).keys()]);
});

test("a server's access log is counted by page, without referrers and queries", () => {
  const line = (request: string) =>
    `::1 - - [17/May/2015:10:05:03 +0000] "${request}" 200 7 "http://from.example/" "curl"\n`;
  const log = inputFile(
    "access.log",
    ["GET /a?x=1 HTTP/1.1", "POST /a HTTP/2.0", "GET / HTTP/1.0", "-"].map(line).join(""),
  );
  expect(onFiles(named("requests-by-page"), [log], { reduceTasks: 1 })).toEqual(["/ 1\n/a 2\n"]);
});

test("no task times out, even if a large file's lines all go to one reduce task", () => {
  const example = named("sort");
  const options = { records: example.records, example };
  const files = [
    inputFile("log", Array.from({ length: 4000 }, (_, i) => `10.0.0.${i} ${"x".repeat(1000)}\n`).join("")),
  ];
  const job = {
    app: appOf(example),
    records: example.records,
    ...planFor(files, options),
    inputs: inputsOf(files, options),
  };
  const taskTimeout = Playground.taskTimeout({}, splitSizes(job), job.reduceTasks);
  const cluster = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 1, taskTimeout });
  cluster.submit(job);
  cluster.runUntil(40e6, 60_000);
  const { phase, reissued, maps } = cluster.frame().job ?? {};
  cluster.free();
  expect([phase, reissued, maps?.length]).toEqual(["done", 0, 16]);
}, 30_000);

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { Playground } from "@splitbrain/shared/internal/extras.js";
import { PYTHON_FILES } from "@splitbrain/shared/optional-parts.js";
import { expect, test } from "vitest";
import { archive, map, reduce } from "./support.js";

const FILES = import.meta.glob<string>("../src/frozen/lib/**/*.py", { query: "?raw", import: "default", eager: true });

// The text of these files decides the addresses of a program's objects, and so the order of a set of objects.
test("the frozen Python modules are byte for byte those with which released runs were saved", () => {
  const hash = createHash("sha256");
  for (const name of Object.keys(FILES).sort()) hash.update(`${name.replace("frozen/", "")}\0${FILES[name]}\0`);

  expect(hash.digest("hex")).toBe("cd3332b138336582f3af36a5f529fa029791d1dd7b26b96792f7d15761fec1e0");
});

// Browsers keep the archive by its name, and its bytecode decides the addresses of a program's objects too.
test("every build makes the same archive of the standard library", () => {
  const hash = createHash("sha256").update(archive).digest("hex");
  expect(PYTHON_FILES.stdlib).toContain(hash.slice(0, 12));
});

const mrjob = (members: string) => `import json\nfrom mrjob.job import MRJob\nclass Job(MRJob):\n${members}\nJob.run()`;

test("the start of an mrjob task compiles no module", () => {
  const job = mrjob(`
    def mapper(self, _, line):
        origins = [str(one.__spec__.origin) for one in sys.modules.values() if one and one.__spec__]
        yield "compiled", [path for path in origins if path.endswith(".py")]`);
  expect(map(job).ok.pairs).toEqual([['"compiled"', "[]"]]);
});

test("a traceback through bytecode has its files, lines and source", () => {
  const { ok } = map("import json, traceback\ntry: json.loads('x')\nexcept ValueError: print(traceback.format_exc())");
  expect(ok.pairs.join("\n")).toMatch(/zip\/json\/decoder\.py", line \d+, in raw_decode,\n +raise JSONDecodeError/);
});

test("a job's help needs no colours", () => {
  const job = mrjob("    def mapper(self, _, line): yield 0, self.arg_parser.format_help()");
  expect(map(job).ok.pairs[0][1]).toMatch(/^"usage: .*-r, --runner RUNNER/);
});

test("the shortcuts of JSONProtocol agree with the json module, also if a job replaces its functions", () => {
  const job = mrjob(String.raw`
    def mapper(self, _, line):
        protocol = self.internal_protocol()
        for one in ["", "a b", 'a"b', "a\\", "\t", "\x7f", "é😀", ["a", "b"], 0, 1, 255, 256, -1, True, 1.0]:
            assert protocol._dumps(one) == json.dumps(one).encode()
            for escapes in (True, False):
                assert protocol._loads(json.dumps(one, ensure_ascii=escapes).encode()) == one
        json.dumps = json.loads = str.upper
        yield "a", protocol._loads(b'"b"')`);
  expect(map(job).ok.pairs).toEqual([["A", '"B"']]);
});

test("equal lines give a reducer lists of their own", () => {
  const job = mrjob(`
    def mapper(self, _, line): yield line, [1]
    def reducer(self, key, lists): yield key, sum(one.pop() for one in lists)`);
  expect(reduce(job, { '"a"': ["[1]", "[1]"] }).ok.texts).toEqual(['"a"\t2\n']);
});

/** These runs were saved before programs stated their language. Never record them again. */
const RUNS: Record<string, string> = JSON.parse(readFileSync(new URL("stored-runs.json", import.meta.url), "utf8"));

test.each(Object.entries(RUNS))("a stored run with %s replays", (_, savedRun) => {
  const { saved, fingerprint } = JSON.parse(savedRun);
  const run = Playground.fromScript(savedRun, [], true);
  while (!run.runUntil(saved.at, 1_000).done);
  expect(run.fingerprint()).toBe(fingerprint);
});

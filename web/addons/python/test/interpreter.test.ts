import { findJobProblem, JobReader } from "@splitbrain/shared/internal/extras.js";
import { madeUpFiles } from "@splitbrain/shared/jobs/samples.js";
import { describe, expect, test } from "vitest";
import { COPY, call, codeOf, finished, jobOf, map, mapOf, reduce, scripts } from "./support.js";

describe("Hadoop Streaming", () => {
  test("a reducer gets the mapper's lines unchanged, in the order of sort", () => {
    const lines = [
      "",
      "0\x02\t1",
      "0\t1",
      "a",
      "a\t",
      "a\t\t",
      'a\t"1"',
      "a\t10",
      "a\t2",
      "a\t\uffee",
      "a\t🐋",
      "a b,1",
    ];
    const { text } = finished(jobOf(scripts({ "m.py": COPY, "r.py": COPY }), [`${[...lines].reverse().join("\n")}\n`]));
    expect(text).toBe(`${lines.join("\n")}\n`);
  });

  test("a combiner may write no line, several, or another key, and the job's check notices a wrong one", () => {
    const combiner =
      "for line in sys.stdin:\n if line[0] == 'b': print('z\\t1\\nb\\t2\\nb\\t3')\n elif line[0] == 'c': print('c')";
    const code = scripts({ "mapper.py": COPY, "combiner.py": combiner, "reducer.py": COPY });
    expect(finished(jobOf(code, ["a\nb\nc\n"], { combine: true }))).toMatchObject({
      text: "b\t2\nb\t3\nc\nz\t1\n",
      equal: false,
    });
  });

  test("counters, side files, modules, arguments and variables reach a script", () => {
    const mapper = `import os, tools
print(tools.N, open(sys.argv[1]).read(), os.environ["K"], os.environ["map_input_file"], os.path.exists("lost.txt"))
sys.stderr.write("reporter:counter:g,c,2\\nhello\\nreporter:counter:g,c,3\\n")`;
    const answer = call(scripts({ "mapper.py d/s.txt": mapper, "tools.py": "N = 7" }), mapOf(["a"]), {
      files: { "d/s.txt": "é" },
      params: { K: "k" },
    });
    expect(answer).toMatchObject({
      ok: { pairs: [["7 é k in.txt False", ""]], counters: [["g: c", 5]] },
      printed: { lines: [{ text: "hello" }] },
      details: { notes: [expect.stringContaining("lost.txt")] },
    });
  });

  test("output belongs to the record or the key that caused it", () => {
    const code = codeOf("word-count-python");
    const groups = { a: ["1", "1"], b: ["1"], c: ["3"] };
    expect(call(code, mapOf(["a b", "", "c"])).details.emitted).toEqual([2, 0, 1]);
    expect(reduce(code, groups).ok.texts).toEqual(["a\t2\n", "b\t1\n", "c\t3\n"]);
    expect(reduce(code.replaceAll("{last}\\t", ""), groups).ok.texts).toEqual(["2\n", "1\n", "3\n"]);
    const atTheEnd = scripts({ "m.py": "", "r.py": "print(len(list(sys.stdin)))" });
    expect(reduce(atTheEnd, groups).ok.texts).toEqual(["", "", "4\n"]);
  });

  test("an error names its record only if that is known, and the record can be skipped", () => {
    const lines = ["1", "x", "2"];
    const each = "for line in sys.stdin:\n print(int(line))";
    expect(map(each, lines).failed).toMatchObject({ kind: "thrown", line: 3, record: 1 });
    expect(map(each, lines, true)).toMatchObject({ ok: { skipped: [1] }, details: { emitted: [1, 0, 1] } });
    expect(map(each.replace("stdin", "stdin.readlines()"), lines, true).failed).not.toHaveProperty("record");
    const inverse = codeOf("word-count-python").replaceAll("{total}", "{1 / total}");
    expect(reduce(inverse, { a: ["0"], b: ["1"] }).failed.record).toBe(0);
    expect(reduce(inverse, { a: ["1"], b: ["x"] }).failed.record).toBe(1);
  });

  test("a reducer that fails on lines without a tab is told so", () => {
    const code = scripts({ "m.py": "", "r.py": "a, b, c = input().split('\\t')" });
    expect(reduce(code, { "a 1": [""] }).failed.message).toContain("no tab");
    expect(reduce(code, { a: ["1"] }).failed.message).not.toContain("no tab");
  });
});

test.each(["tools.py", "tools.py/.", "../job", "/lib/python3.14"])("code cannot hide in the side file %s", (name) => {
  for (const kind of ["files", "binaryFiles"])
    expect(call("import tools", "check", { [kind]: { [name]: "" } }).failed.message).toContain("cannot be a side file");
});

test.each(["/usr/bin/env python2", "/usr/bin/python2.7"])("the first line #!%s is refused with the fix", (path) => {
  const message = expect.stringContaining("enough to change that line");
  expect(call(`#!${path}\nprint(1)`, "check").failed).toMatchObject({ line: 1, message });
});

describe("a process", () => {
  test("starts with the same state, hashes, clock and random numbers", () => {
    const text = `import os, random, time
print(hasattr(sys, "seen"), os.listdir(), hash("a"), time.strftime("%F"), random.random())
sys.seen = open("new.txt", "w")`;
    const first = map(text);
    expect(first.ok.pairs[0][0]).toMatch(/^False \['mapper.py'\] -468864544 2026-01-01 0\./);
    expect(map(text)).toEqual(first);
  });

  test.each([
    ["while True:\n try:\n  while True: pass\n except BaseException: pass", "fuel", /never ends/, 4],
    ["while True: print('x' * 999)", "output", /wrote too much/, 2],
    ["all = []\nwhile True: all.append(bytes(300 << 20))", "memory", /512 MiB/, 3],
    ["print 'a'", "program", /Python 2/, 2],
    ["{}.iteritems()", "program", /Python 2/, 2],
    ["import numpy", "program", /module numpy/, 2],
    ["open('stop.txt')", "program", /no side file “stop.txt”/, 2],
    ["import zoneinfo\nzoneinfo.ZoneInfo('Europe/Oslo')", "program", /no time zones/, 3],
    ["sys.exit(3)", "thrown", /SystemExit: 3/, 2],
    ["sys.stdout.buffer.write(b'\\xff')", "wrong", /UTF-8/, undefined],
    ["import _socket\n_socket.socket()", "program", /“socket”/, 3],
  ])("fails for %j, and the next one works", (text, kind, message, line) => {
    const { failed } = map(text);
    expect([failed.kind, failed.message, failed.line]).toEqual([kind, expect.stringMatching(message), line]);
    expect(map(COPY).ok.pairs).toEqual([["a", ""]]);
  });
});

describe("mrjob", () => {
  const job = (body: string) =>
    `from mrjob.job import MRJob\nfrom mrjob import protocol, step\nclass Job(MRJob):\n${body}\nJob.run()\n`;

  test("a pair that is returned is refused with the fix", () => {
    expect(call(job(" def mapper(self, _, line): return line, 1"), mapOf(["a"])).failed.message).toContain(
      "write yield",
    );
  });

  test.each([
    ["JSON", "['a']"],
    ["Repr", "('a',)"],
    ["Pickle", "('a',)"],
  ])("steps, arguments, _init and _final work with %sProtocol", (name, key) => {
    const code = job(` INTERNAL_PROTOCOL = protocol.${name}Protocol
 def configure_args(self):
  super().configure_args()
  self.add_passthru_arg("--by", type=int)
 def begin(self): self.n = 0
 def count(self, _, line): self.n += self.options.by
 def end(self): yield ("a",), self.n
 def add(self, key, ns): yield key, sum(ns)
 def show(self, key, ns):
  self.increment_counter("a,b", "c")
  yield repr(key), list(ns)
 def steps(self):
  first = step.MRStep(mapper_init=self.begin, mapper=self.count, mapper_final=self.end, combiner=self.add, reducer=self.add)
  return [first, step.MRStep(reducer=self.show)]`);
    const { run, ...output } = finished(
      jobOf(code, ["x\ny\n", "z\n"], { app: { module: { code, params: { by: "2" } } }, combine: true }),
    );
    expect(output).toEqual({ text: `"${key}"\t[6]\n`, equal: true });
    expect(run.frame().job?.counters).toContainEqual(expect.objectContaining({ name: "a;b: c", value: 1 }));
  });

  test("values are sorted only on request, and the trial says if their order matters", () => {
    const outcome = (sorts: string) => {
      const { run, text } = finished(
        jobOf(job(` SORT_VALUES = ${sorts}\n def reducer(self, _, lines): yield 0, next(lines)`), ["b\na\n"]),
      );
      const findings = new JobReader().trial(run)?.trial?.findings;
      return [text, findings?.map(({ kind }) => kind)];
    };
    expect(outcome("False")).toEqual(['0\t"b"\n', ["value-order"]]);
    expect(outcome("True")).toEqual(['0\t"a"\n', []]);
  });

  test("printing gets a warning, shared variables get a note, and a wrong yield is marked", () => {
    const code = job(
      " seen = []\n def mapper(self, _, line):\n  print(self.seen.append(line))\n  yield line, eval(line)",
    );
    expect(call(code, mapOf(["1"]))).toMatchObject({
      ok: { pairs: [['"1"', "1"]] },
      details: { warnings: [expect.stringContaining("prints")], notes: [expect.stringContaining("changes seen")] },
    });
    expect(call(code, mapOf(["1", "{1}"])).failed).toMatchObject({ line: 7, record: 1 });
  });

  test("--jobconf reaches top-level code, and the input file is a URI", () => {
    const code = job(
      " from os import getenv\n found = getenv('a_b'), getenv('map_input_file')\n def mapper(self, *_): yield self.found",
    );
    expect(call(`# ==> j.py -D a.b=3 <==\n${code}`, mapOf(["a"])).ok.pairs).toEqual([['"3"', '"file://in.txt"']]);
  });

  test.each(["mapper_raw", "reducer_cmd", "spark", "hadoop_input_format"])("%s is refused by its name", (name) => {
    expect(call(job(` def ${name}(self): pass`), "check").failed.message).toContain(`${name} is not supported`);
  });
});

test.each(["pagerank", "join"])("the example %s gives the records of its JavaScript", (name) => {
  const inputs = (madeUpFiles(`exercise/${name}`) ?? []).map(({ name, text }) => ({ name, text }));
  const outputOf = (code: string) =>
    finished(jobOf(code, [], { inputs, reduceTasks: 2 }))
      .text?.split("\n")
      .sort();
  const expected = outputOf(codeOf(name).replace("until }", "rounds: 5 }"));
  expect(expected?.length).toBeGreaterThan(3);
  expect(outputOf(codeOf(`${name}-python`))).toEqual(expected);
});

test("the example join-python reads quoted cells and blank rows, and refuses another separator", () => {
  const joinOf = (sales: string) => {
    const inputs = [
      { name: "Shops.csv", text: '"1", "Harbour,\tnorth"\n,\n\n' },
      { name: "sales.csv", text: sales },
    ];
    return jobOf(codeOf("join-python"), [], { inputs, reduceTasks: 1 });
  };
  expect(finished(joinOf("1,rope,\n")).text).toBe("1\tHarbour, north,rope\n");
  expect(findJobProblem(joinOf("1;rope\n"))?.message).toContain("['1;rope'] is not id,text with a comma");
});

test("the example pagerank-python does not take a tab at the end of a row for a part of a link", () => {
  const ranksOf = (text: string) => finished(jobOf(codeOf("pagerank-python"), [text], { reduceTasks: 1 })).text;
  expect(ranksOf("a\t1\tb\t\nb\t1\ta\t\n")).toBe("a\t1.00\tb\nb\t1.00\ta\n");
});

test.each([
  ['a\t1\t"b,c"\n', "write page, tab, rank"],
  ["a\t\tb\n", "write page, tab, rank"],
  ["a,1,b\n", "write page, tab, rank"],
  ["a\t1\tb\na\t1\tc\n", "a has several rows"],
])("the example pagerank-python refuses %j", (text, cause) => {
  expect(findJobProblem(jobOf(codeOf("pagerank-python"), [text], { reduceTasks: 1 }))?.message).toContain(cause);
});

test.each(['__author__ = "A. Student"', "LIMIT = 3"])("a job that begins with %s needs no stated language", (first) => {
  const code = `${first}
from mrjob.job import MRJob
class Count(MRJob):
    def mapper(self, _, line):
        for word in line.split():
            yield word, 1
    def reducer(self, word, counts):
        yield word, sum(counts)
if __name__ == "__main__":
    Count.run()
`;
  const { run, text } = finished(jobOf(code, ["a b a"], { app: { module: { code } } }));
  expect([run.frame().job?.language, text]).toEqual(["python", '"a"\t2\n"b"\t1\n']);
});

test("a submitted job keeps the bytes of its side files, and its input loses its mark and its CRs", () => {
  const code = "import sys\nprint(ascii(sys.stdin.read()), open('stop.txt', 'rb').read())";
  const app = { module: { code, files: { "stop.txt": "\ufeffthe\r\n" } } };
  const { text } = finished(jobOf(code, ["\ufeffsea\rship\r\n"], { app }));
  expect(text?.trim()).toBe(String.raw`'sea\nship\n' b'\xef\xbb\xbfthe\r\n'`);
});

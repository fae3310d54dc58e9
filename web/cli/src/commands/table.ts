// The table of the commands. Parsing, help, suggestions and the shells' completions all come from it.

import { buildCommands } from "@splitbrain/go-host/runtime/refusal.js";
import { PROTOCOL_NAMES } from "@splitbrain/shared/examples/protocol-index.js";
import { EXAMPLES } from "@splitbrain/shared/jobs/programs.js";
import { OPTIONAL_PARTS } from "@splitbrain/shared/optional-parts.js";
import { LABS } from "../addons/go-labs/table.js";

export interface OptionDeclaration {
  readonly about: string;
  /** The name of its value in the help. A flag has none. Shells complete a `file` or a `folder` with paths. */
  readonly value?: string;
  readonly default?: string;
  /** The values that shells offer. */
  readonly choices?: readonly string[];
  /** Its heading in the help. */
  readonly group?: string;
  /** A letter that names it too. */
  readonly short?: string;
  /** Whether it can be given several times. */
  readonly repeats?: true;
}

export interface Declaration {
  /** Whether the overview lists it under the add-ons. */
  readonly isAddon?: true;
  /** Its lines in the overview: what follows the command's name, and what that does. */
  readonly examples: readonly (readonly [operands: string, about: string])[];
  readonly usage: string;
  /** The names of its manuals in `docs`, without the extension. */
  readonly manuals: readonly string[];
  /** Words that users try in place of its name. The error then suggests this command. */
  readonly suggestedFor?: readonly string[];
  /** The help before and after the options. Long lines are wrapped. A backslash at the end of a line continues it. */
  readonly description: string;
  readonly notes: string;
  readonly options: Readonly<Record<string, OptionDeclaration>>;
  /** The operands that shells offer. Without this, they are paths. */
  readonly choices?: readonly string[];
  /** Operands that shells offer besides paths, after each of these words. */
  readonly choicesAfter?: Readonly<Record<string, readonly string[]>>;
  /** The exit code for a usage error and for a failure of the environment, if it is not `EXIT_USAGE`. */
  readonly usageExitCode?: number;
}

export const EXIT_USAGE = 2;
export const DEFAULT_LAB = "raft";
export const SHELLS = ["bash", "zsh", "fish", "powershell"] as const;
export const OF_HISTORIES = "For a history:";
export const OF_LOGS = "For logs:";
export const OF_MAP = "For map:";
export const OF_REDUCE = "For reduce:";
const OF_DRIVERS = "For a driver, such as recipes/spark.py of this package:";
export const PHASES = ["all", "map", "combine", "reduce", "partition", "next", "files"] as const;
const sideData = {
  file: {
    value: "path",
    repeats: true,
    about: "a side file, or a folder of them, which the program reads by its name; can be repeated",
  },
  param: { value: "name=value", repeats: true, about: "a parameter of the program; can be repeated" },
} as const;
export const FAULTS = ["crash", "disk-loss", "pause", "straggler", "isolation", "message-loss"] as const;
/** The simulated cluster keeps the input and every intermediate file in the 4 GB of a WebAssembly module. */
export const MAX_JOB_MB = 100;

const INPUT = "Input:";
const CHECKS = "Checks:";
const HADOOP = "Hadoop's settings:";
const CLUSTER = "Cluster:";
const PROGRAMS = EXAMPLES.filter(
  ({ code, group }) => code !== null && group !== "challenges" && group !== "python",
).map(({ name }) => name);
const WHAT = "What to run:";
const LAB_NAMES = LABS.map(({ name }) => name);
const MODELS = "register kv queue stack set priority-queue max-priority-queue lock versions etcd".split(" ");
const BUILD = buildCommands("raft.wasm");

/** The row that ends the exit codes of each command that runs long enough to be interrupted. */
const INTERRUPTED = "  130  it was interrupted with Ctrl+C (143 for SIGTERM)";

const json = { about: "print the result as JSON, and nothing else on the standard output" };
const encoding = {
  value: "name",
  choices: ["windows-1252", "windows-1251", "shift_jis", "gb18030", "utf-16le"],
  about: "the encoding of files that are not UTF-8 and have no byte order mark, such as windows-1252",
};
const year = {
  value: "year",
  default: "2026",
  group: WHAT,
  about: "the year of the course, which decides the tests and the names of the parts",
};
const timeout = {
  value: "s",
  default: "300",
  about: "give up a run after this many seconds of real time; it then has no verdict, unless it has failed already",
};
const grades = { value: "folder", default: "splitbrain-grades", about: "where the results go" };
const pattern = { value: "text", about: "the text that the example grep looks for" };
const records = {
  value: "kind",
  choices: ["lines", "whole"],
  about:
    "with lines, map gets each line, with the key file:line; with whole, it gets each file, with its name as the key",
};
const skipHeader = { about: "leave out the first line of each file" };
const skipBadRecords = { about: "leave out and count the records on which the program fails" };
const ABOUT_PROGRAMS =
  "The program is a .js file that defines map(key, value, emit) and reduce(key, values), and may define " +
  `combine(key, values) and partition(key, n). You can also name an example: ${PROGRAMS.join(", ")}.`;

export const COMMANDS = {
  play: {
    examples: [["", "serve the laboratory on this machine; it needs no network"]],
    usage: "[options]",
    manuals: ["playground"],
    suggestedFor: ["serve", "server", "start", "open"],
    description: "Serves the laboratory and its tutorials, and prints the address to open. It needs no network.",
    options: {
      port: { value: "n", default: "8080", about: "the port; 0 takes any free one" },
      host: {
        value: "address",
        default: "127.0.0.1",
        about: "the address to listen on; with 0.0.0.0, other machines can open the page too",
      },
    },
    choices: [],
    notes: `Exit codes:
  2    a usage error, or the port is in use
${INTERRUPTED}`,
  },

  job: {
    examples: [["p.js *.txt", "run a MapReduce job on the simulated cluster"]],
    usage: "<program> <file or folder>... [options]",
    manuals: ["mapreduce-programs", "python"],
    description: `Runs a MapReduce job on the simulated cluster, writes its output files, and compares them with those \
of a sequential run. The same input, options and seed give the same run.

A check called the trial then runs the program again with what a real cluster may do differently, such as other splits \
and other orders of values. For each problem, it shows a key, its two different results and a remedy.

  splitbrain job word-count books/
  splitbrain job mean.js cities.csv.gz --skip-header --faults all --seed 7
  splitbrain job mapper.py reducer.py books/ --expect answer.txt --strict
  splitbrain job mapper.py cat visits.tsv -D stream.num.map.output.key.fields=2

${ABOUT_PROGRAMS}

A program in Python 3 consists of Hadoop Streaming scripts, or of an mrjob class. By default it has one reduce task, and \
uses its combiner. You can write cat in place of a mapper or a reducer. The examples in Python are word-count-python, \
join-python and pagerank-python.

Programs in both languages run in a sandbox, and can read only their input and side files.`,
    options: {
      pattern,
      ...sideData,
      "reduce-tasks": {
        value: "n",
        about:
          "the number of reduce tasks and output files; with 0, each map task writes an unsorted file (default: depends on the input's size)",
      },
      combiner: {
        value: "on|off",
        choices: ["on", "off"],
        about: "whether map tasks call combine (default: off, but on for Python and for an example with a large input)",
      },
      out: { value: "folder", default: "splitbrain-output", about: "where the output goes; with -, it is printed" },
      "save-run": { about: "also save the run as _run.json in that folder, so that you can open it in the page" },
      verbose: { about: "also list the cluster, and each step, fault and counter" },
      json,
      expect: {
        value: "file",
        group: CHECKS,
        about: "compare the output with this file, or with the files part-* of this folder",
      },
      ordered: {
        group: CHECKS,
        about:
          "make order count. With --expect, exit with 1 if the lines are in another order. Without --expect, exit with 1 " +
          "if the trial finds that the items of a line can change places",
      },
      strict: { group: CHECKS, about: "exit with 1 if the trial finds a problem" },
      jobconf: {
        value: "name=value",
        short: "D",
        repeats: true,
        group: HADOOP,
        about: "a setting for all steps, or 2:name=value for step 2; can be repeated",
      },
      partitioner: {
        value: "class",
        group: HADOOP,
        about: "the same as -D mapred.partitioner.class=<class>",
      },
      records: { ...records, group: INPUT, about: `${records.about} (default: lines, or what the example needs)` },
      "skip-header": { ...skipHeader, group: INPUT },
      "skip-bad-records": { ...skipBadRecords, group: INPUT },
      encoding: { ...encoding, group: INPUT },
      "skip-bad-files": { group: INPUT, about: "leave out the files that are not text" },
      "as-in": {
        value: "lab|paper",
        choices: ["lab", "paper"],
        default: "lab",
        group: CLUSTER,
        about:
          "run the job as in the lab or as in the paper. The paper adds pings, local disks, maps near their input, and a shuffle during the maps",
      },
      workers: { value: "n", default: "4", group: CLUSTER, about: "the number of workers, from 1 to 32" },
      "backup-tasks": { group: CLUSTER, about: "let idle workers run second copies of the last tasks of a phase" },
      "local-disks": {
        group: CLUSTER,
        about: "keep intermediate files on the workers' disks, even with --as-in lab",
      },
      "task-timeout": {
        value: "s",
        group: CLUSTER,
        about: "the simulated time after which another worker gets a task (default: 10, more for a large job)",
      },
      faults: {
        value: "kinds",
        choices: ["all", ...FAULTS],
        group: CLUSTER,
        about: `the faults to inject: all, or a comma-separated list of ${FAULTS.join(", ")}. Each kind hits a busy worker up to twice in each round`,
      },
      seed: { value: "n", default: "1", group: CLUSTER, about: "the seed, which decides every delay and fault" },
    },
    choicesAfter: { job: PROGRAMS },
    notes: `An input file can be compressed with gzip. The input of a job is at \
most ${MAX_JOB_MB} MB. For more, run a program in JavaScript with “splitbrain stream”.

The output files are mr-out-0, mr-out-1 and so on. The file _SUCCESS is removed when a job starts, and written \
last. In the default folder, the files of the previous job move to _earlier-1, _earlier-2 and so on. In a folder that you \
name with --out, they are replaced.

Exit codes:
  0    the output equals that of a sequential run
  1    the job failed, or its output differs from that of the sequential run,
       or a check by --expect, --ordered or --strict failed
  2    a usage error, or the program does not load
${INTERRUPTED}`,
  },

  stream: {
    examples: [["all p.js", "run the same program on any amount of data, also in a pipe"]],
    usage: "all|map|combine|reduce <program> [file or folder]... [options]",
    manuals: ["mapreduce-programs"],
    description: `Runs a MapReduce program on an input of any size. As in Hadoop Streaming, it reads lines, \
and prints lines with a key, a tab and a value. Counters go to the standard error.

  splitbrain stream all p.js books/
  splitbrain stream map p.js < in | LC_ALL=C sort | splitbrain stream reduce p.js

The first word says which phase to run:

  all        the whole pipeline above, for every step and round
  map        the map function
  combine    the combiner; it can stand between map and reduce any number of times
  reduce     the reduce function

A driver for a system such as Spark uses three more:

  partition  puts the number of its reduce task before each pair
  next       prints the state for the next round, or null if there is none
  files      lists the side files

${ABOUT_PROGRAMS}

The program runs in Node's own engine, with your rights. That is NOT A SANDBOX: run only programs that you trust.`,
    options: {
      pattern,
      ...sideData,
      "skip-bad-records": skipBadRecords,
      encoding,
      name: {
        value: "text",
        group: OF_MAP,
        about: "the input's name in the keys (default: the file, Hadoop's $mapreduce_map_input_file, or stdin)",
      },
      records: { ...records, group: OF_MAP, about: `${records.about} (default: lines)` },
      "skip-header": { ...skipHeader, group: OF_MAP },
      plain: {
        group: OF_REDUCE,
        about: "print lines as the page and “splitbrain job” do, with a space after the key and no quotes",
      },
      state: {
        value: "file",
        group: OF_DRIVERS,
        about: "JSON with the step, the round and the counters; {} is the first round",
      },
      "reduce-tasks": { value: "n", group: OF_DRIVERS, about: "the number of partitions" },
    },
    choicesAfter: { stream: PHASES, all: PROGRAMS, map: PROGRAMS, combine: PROGRAMS, reduce: PROGRAMS },
    notes: `Values are written as JSON, except that most strings need no quotes. A key with a tab or a line break is \
written as a JSON string.

reduce needs its input sorted by the bytes of the keys, as LC_ALL=C sort does. It sorts a small input itself, but \
refuses a large one that is not sorted.

Exit codes:
  0    it is done, or the reader has closed the pipe
  1    the program failed
  2    a usage error, the program does not load, or the input cannot be used
${INTERRUPTED}`,
  },

  story: {
    examples: [["story.txt", "run a story, and print its narration and its link"]],
    usage: "<file or example> [options]",
    manuals: ["scenarios"],
    description: `Runs a story, which is a script for the cluster, and prints its narration and its link. You can name a \
file, or one of the examples that --list prints. If both have the same name, the file is used.

  splitbrain story lost-leader.txt --watch
  splitbrain story raft/election

A story that ends with a task can be homework. Hand out the link that --homework prints, and check what comes back:

  splitbrain story task.txt --homework --base https://example.edu/splitbrain/
  splitbrain story task.txt --solution run.json class.csv`,
    options: {
      base: {
        value: "address",
        about: "the address of the page, for a complete link; without it, only the part from # on is printed",
      },
      protocol: {
        value: "file",
        about: "run this protocol instead of the story's own; it can be a file, or an example such as paxos",
      },
      explain: { about: "also print each step that is not routine, with the checks that its node made" },
      homework: { about: "try the task, and print a link that has it, but not its solution" },
      solution: {
        about:
          "check the other operands against the story's task; each is a saved run, a link, a class sheet or a mail",
      },
      list: { about: "print the names and titles of the example stories" },
      watch: { about: "run it again whenever the file is saved" },
      encoding,
      json,
    },
    notes: `Exit codes:
  0    the run went as the story says; with --solution, every submission solves the task
  1    the story has an error, or the run went differently; with --solution, a submission is unsolved, missing or damaged
  2    a usage error`,
  },

  copy: {
    examples: [["static/sb", "copy the files of the element <split-brain> into your site"]],
    usage: "<folder> [options]",
    manuals: ["embedding"],
    description: `Copies what a static site needs for the element <split-brain> and for the frame embed.html, and prints the script tag for your page.

  splitbrain copy public/splitbrain

After an upgrade, run it again. It replaces or removes only the files that it wrote and that you have not changed. \
If you once copied an optional part, such as Python, it is updated too, even without its flag.`,
    options: {
      texts: { about: `also copy ${OPTIONAL_PARTS.texts.about}` },
      go: { about: `also copy ${OPTIONAL_PARTS.go.about}` },
      python: { about: `also copy ${OPTIONAL_PARTS.python.about}` },
    },
    notes: `Exit codes:
  0    the files were copied
  2    a usage error, or one of your own files would be overwritten`,
  },

  completion: {
    examples: [["bash", "print the completions for bash, zsh, fish or powershell"]],
    usage: "<shell>",
    manuals: ["command"],
    description: `Prints a script with which a shell completes commands and options. Add its line to the shell's start-up file:

  bash         eval "$(splitbrain completion bash)"
  zsh          eval "$(splitbrain completion zsh)"      (after compinit)
  fish         splitbrain completion fish | source
  powershell   splitbrain completion powershell | Out-String | Invoke-Expression`,
    options: {},
    choices: SHELLS,
    notes: `Exit codes:
  0    the script was printed
  2    a usage error`,
  },

  test: {
    isAddon: true,
    examples: [
      ["src/raft", "build and check your lab in Go (MIT 6.5840, formerly 6.824)"],
      ["raft.wasm", "check a lab that you have built yourself"],
    ],
    usage: "<folder or program> [options]",
    manuals: ["labs"],
    description: `Checks your lab in Go. Your MapReduce, Raft or key/value service runs as the nodes of a simulated \
cluster, in which the seed decides every delay, loss and crash. The same seed gives the same run. If we have no \
tests for a lab, the Go tests in its folder are run instead, as with --own.

  splitbrain test src/raft           builds and tests the lab, and changes none of its files
  splitbrain test --watch src/raft   tests again at each save, and links failures to the page

All tests run with the first seed before any runs with the second. For the first seed, every verdict is printed. For \
later seeds, only new results are printed. If you test a folder, the tests that failed last time run first.

  FAIL   a bug; the text says whether the course's test would find it too
  LIMIT  the test reached a limit of the simulator, so it has neither passed nor failed
  WARN   something that you should know, although it fails no test
  NOTE   something was left out, such as a test file of yours that does not compile

The command builds your lab with the Go on your PATH. To build it yourself, type this in its folder:

  splitbrain file
  ${BUILD.posix}
  splitbrain test raft.wasm

In PowerShell, the second line is: ${BUILD.powerShell}

The labs until 2020 have no go.mod. For them, also set the following variables. Leave out GOPATH if your lab \
imports "../labrpc".

  GO111MODULE=off GOFLAGS=-vet=off GOPATH="$(cd ../.. && pwd)"

The course's own tests of 2026 start servers, which a program that you build yourself lacks. To get a program with \
those tests for the page, use --own --save-program.`,
    options: {
      suite: {
        value: "parts",
        group: WHAT,
        about:
          "only these parts, such as 3A,3B. Raft's parts are 3A to 3D since 2024, and 2A to 2D before (default: all)",
      },
      run: { value: "regex", group: WHAT, about: "only the tests whose name matches, ignoring case" },
      seeds: {
        value: "n",
        default: "10",
        group: WHAT,
        about: "run the seeds 1 to n, or a range such as 501-1000; for seed 7 alone, write 7-7",
      },
      "no-adversary": {
        group: WHAT,
        about:
          "leave out our extra test, “Faults at the worst moments”. It needs servers that survive a crash, as in part 3C",
      },
      own: { group: WHAT, about: "run the Go tests in your lab's folder instead of ours, in simulated time" },
      year: { value: year.value, group: WHAT, about: `${year.about} (default: the year that your lab's files show)` },
      watch: { about: "build and check the folder again whenever a Go file that it depends on is saved" },
      port: { value: "n", default: "0", about: "where --watch serves the page, on 127.0.0.1; 0 takes any free port" },
      jobs: { value: "n", about: "the number of parallel runs, each with about 300 MB (default: one per core)" },
      timeout,
      "save-program": {
        value: "file",
        about: "also save the built program, which you can open in the page",
      },
      out: { value: "folder", default: "splitbrain-failures", about: "where failed runs are saved" },
      json,
    },
    notes: `To see a failure, type “splitbrain play”, and drop your program and the file of the failure on the page. \
The .log file beside it has the servers' last output, and the full stack trace of a panic, a loop or a deadlock.

Exit codes:
  0    no test failed
  1    a test failed
  2    a usage error, the lab does not compile, or a test reached a limit of the simulator
${INTERRUPTED}`,
  },

  file: {
    isAddon: true,
    examples: [["", "write splitbrain_test.go, which you need to build a lab yourself"]],
    usage: "",
    manuals: ["labs"],
    description:
      "Writes splitbrain_test.go into the current folder. You need that file only if you build a lab yourself. Run " +
      "the command in the lab's folder: mr, kvsrv1, raft, raft1, kvraft or kvraft1. A normal go test ignores it.",
    options: {},
    choices: [],
    notes: `Exit codes:
  0    the file was written
  2    a usage error, or the file already exists`,
  },

  grade: {
    isAddon: true,
    examples: [["class/", "grade the labs of a whole class"]],
    usage: "<folder> [options]",
    manuals: ["grading"],
    description:
      "Grades a class. Each subfolder of the folder is a student's repository. A .wasm file counts as a submission " +
      "too, and anything else is listed as skipped. The same submissions, options and versions give identical " +
      "results. After an interruption, run the same command again to resume.",
    options: {
      lab: {
        value: "names",
        choices: LAB_NAMES,
        group: WHAT,
        about: `the labs to grade, with 100 points each: ${LAB_NAMES.join(", ")} (default: ${DEFAULT_LAB})`,
      },
      rubric: {
        value: "file",
        group: WHAT,
        about:
          'a file with your own points, in place of --lab: [{ "name": "Election", "lab": "raft", "suite": "3A", ' +
          '"points": 20 }, …]. An item can also have "run": "<regex>", "own": true, "adversary": false and ' +
          '"missed": <weight>. Its tests share its points equally, and a test loses its share if it fails with any seed',
      },
      missed: {
        value: "weight",
        default: "1",
        group: WHAT,
        about:
          "the weight of a bug that only our extra checks find; with 1 it costs as much as any failure, and with 0 nothing",
      },
      seeds: {
        value: "n",
        default: "3",
        group: WHAT,
        about: "run the seeds 1 to n, or a range that only the staff knows, such as 730211-730215",
      },
      tests: {
        value: "folder",
        group: WHAT,
        about: "your own copies of the test files, laid out like src. Without them, students can edit their tests",
      },
      year,
      shard: {
        value: "i/n",
        about:
          "divide the class into n shares, and grade only the ith, counted from 1; “splitbrain merge” joins the results",
      },
      jobs: { value: "n", about: "the number of parallel runs (default: one per core)" },
      timeout,
      limit: { value: "s", default: "3600", about: "the time limit for one submission, including its build" },
      memory: {
        value: "MiB",
        default: "1024",
        about: "the memory limit for the output and the records of one run; each Go process has another 256 MiB",
      },
      out: grades,
      gradescope: {
        value: "folder",
        about: "also write Gradescope's results.json into this folder after each run; needs a single submission",
      },
      encoding: { ...encoding, about: "the encoding of the rubric, if it is not UTF-8 and has no byte order mark" },
      json,
    },
    notes: `If a test reaches a limit of the simulator, the student keeps its points, and class.txt has the command that \
runs it with go test. A submission gets no total if it reaches --timeout, --limit or --memory, or if none of an item's \
tests could be run.

The results are in these files:

  class.txt, class.csv              each student's points, with and without our extra checks
  causes.csv, rules.csv             how often each cause and each violated rule occurred
  students/<name>/                  feedback.txt, results.json for Gradescope, classroom.json
  staff/<name>/                     sheet.json with the seeds, the failures, the built program

Exit codes:
  0    every submission has a total, or with --shard, the shard is done
  1    a submission has no total, has points that were not tested, or is still an archive
  2    a usage error
${INTERRUPTED}`,
  },

  merge: {
    isAddon: true,
    examples: [["shards/*", "join the results of “grade --shard”"]],
    usage: "<folder>... [options]",
    manuals: ["grading"],
    description:
      "Joins the folders that “splitbrain grade --shard” wrote. The result is the same as if you had graded the " +
      "whole class at once. Each shard must be there exactly once, and all must have had the same submissions, " +
      "options and versions.",
    options: { out: { ...grades, about: "where the results go; it can be the folder of the shards" }, json },
    notes: `Exit codes:
  0    every submission has a total
  1    a submission has no total, has points that were not tested, or is still an archive
  2    a usage error, or the shards do not match`,
  },

  check: {
    isAddon: true,
    examples: [
      ["history.edn", "check whether a history of operations is linearizable"],
      ["*.log", "tell from the logs of Raft servers when there was no leader, and why"],
    ],
    usage: "<history> [options]\n       splitbrain check <log or folder>... [options]",
    manuals: ["histories", "logs"],
    description: `Checks whether a history is linearizable, or reports on the logs of Raft servers.

A history can have any of these formats:

  - Jepsen's events, as EDN, JSON, CSV or Jepsen's log
  - a line of JSON for each operation
  - etcd's operations.json, or the folder of its report
  - the page porcupine-*.html that a failed test of MIT 6.5840 writes
  - bars, with a row for each client: C1: |--Wx1--| |--Rx?--|

Bars can also have labels such as put(x,1) and get(x) → 1. For bars, the command prints a valid order or the conflict. \
For a “?”, it prints every possible value.

Given the logs of Raft servers, it reports who led when, and each period without a leader with its cause. It also \
checks that terms, votes and leaders follow the rules of Raft.

It reads the logs of etcd, TiKV and raft-rs, hashicorp/raft (Consul, Nomad, Vault), NATS JetStream, Kafka's KRaft, \
ClickHouse Keeper and Zeebe, the traces of etcd/raft and CCF, and dslogs. They can be plain text, .gz files, or \
exports from Grafana, Loki or CloudWatch. For an unknown format, it prints a draft pattern file for you to edit.`,
    options: {
      model: {
        value: "file",
        choices: MODELS,
        group: OF_HISTORIES,
        about:
          `how the object behaves: ${MODELS.join(", ")} (default: chosen by the calls in the file). You can also ` +
          "name a .js file that defines initial and step(state, { f, input, output, pending }). step returns " +
          "[whether the answer is possible, the next state]",
      },
      initial: {
        value: "value",
        group: OF_HISTORIES,
        about: "the initial value of a register, or of each key of a store (default: nil)",
      },
      nil: {
        value: "meaning",
        default: "absent",
        choices: ["absent", "unknown"],
        group: OF_HISTORIES,
        about:
          "what a read of nil means. With absent, there was no value; with unknown, it matches any value, as in Jepsen",
      },
      key: {
        value: "field",
        group: OF_HISTORIES,
        about: "the field that says which object a call is about (default: key)",
      },
      time: {
        value: "field",
        group: OF_HISTORIES,
        about: "the field that says when an event happened (default: time)",
      },
      ignore: {
        value: "fields",
        group: OF_HISTORIES,
        about: "the fields that do not matter, separated by commas. With time, the order of the lines counts",
      },
      values: {
        value: "how",
        choices: ["text", "parsed"],
        group: OF_HISTORIES,
        about: "compare values as text, or parsed as numbers and nil, where the verdict depends on that",
      },
      memory: {
        value: "MiB",
        default: "1024",
        group: OF_HISTORIES,
        about: "the memory for the states of the search, at most 3072",
      },
      steps: {
        value: "n",
        default: "100000000",
        group: OF_HISTORIES,
        about: "give up after this many steps; each tries one operation at one position",
      },
      porcupine: {
        value: "file",
        group: OF_HISTORIES,
        about: "write the data for Porcupine's visualization to this file",
      },
      patterns: {
        value: "file",
        group: OF_LOGS,
        about: "a file that describes your own log format, with lines such as “leads: S{who=1} won term {term=3}”",
      },
      part: {
        value: "n",
        group: OF_LOGS,
        about:
          "which Raft group or test to show, if the logs have several; all are checked (default: the first with a violation)",
      },
      story: {
        value: "file",
        group: OF_LOGS,
        about: "write the elections as a story that our Raft plays, for “splitbrain story” or the page",
      },
      report: {
        value: "file",
        group: OF_LOGS,
        about: "save the report as Markdown, such as incident.md, with its picture incident.svg beside it",
      },
      base: {
        value: "address",
        default: "http://127.0.0.1:8080/",
        group: OF_LOGS,
        about: "the address of the page, for links",
      },
      verbose: { about: "print the whole report on logs: all leaders, causes, warnings, findings and events" },
      encoding,
      json,
    },
    notes: `Exit codes:
  0    the history is linearizable, or all checked properties of the logs hold
  1    the history is not linearizable, or a property is violated
  2    the check cannot tell, or the logs raise an alert
  3    a usage error, or the input is in no known format
${INTERRUPTED}`,
    usageExitCode: 3,
  },

  search: {
    isAddon: true,
    examples: [["p.js", "search for a run that breaks your protocol in JavaScript"]],
    usage: "<file or example> [options]",
    manuals: ["protocols"],
    description: `Runs a protocol in JavaScript under the random faults that its assumptions allow, and checks its \
properties. It prints which faults it has tried. A counterexample is shrunk, and comes with a link to the page and a \
regression test.

  splitbrain search paxos --nodes 5 --runs 10000
  splitbrain search snapshot.js --needs

The examples are ${PROTOCOL_NAMES.join(", ")}. If you have a file of the same name, the file is used.

Each run has its own seed. The lowest seed that fails is reported, so the result is the same on any number of cores. \
A search that finds nothing does not prove that the protocol is correct.`,
    options: {
      nodes: {
        value: "n",
        group: WHAT,
        about: "the number of nodes, from 1 to 25 (default: what the example or cluster(…) says, or else 3)",
      },
      runs: { value: "n", default: "1000", group: WHAT, about: "the number of runs" },
      seed: { value: "n", default: "1", group: WHAT, about: "the seed of the first run; the others count up from it" },
      shard: { value: "i/n", group: WHAT, about: "divide the runs into n shares, and do only the ith, counted from 1" },
      without: { value: "id", group: WHAT, about: "drop one assumption, such as loss; every report lists their ids" },
      needs: { group: WHAT, about: "drop each assumption in turn, and print which of them the protocol needs" },
      watch: { about: "search again whenever the file is saved" },
      jobs: { value: "n", about: "the number of parallel runs (default: one per core)" },
      timeout: { ...timeout, about: "end without a verdict if ten runs take this many seconds of real time" },
      out: { value: "folder", default: "splitbrain-failures", about: "where regression tests are saved" },
      base: { value: "address", default: "http://127.0.0.1:8080/", about: "the address of the page, for links" },
      encoding,
      json,
    },
    notes: `With --needs, a counterexample for a dropped assumption is not a failure. The exit code is 1 only if the \
protocol breaks with all its assumptions.

Exit codes:
  0    no run violated a property
  1    a property is violated
  2    a usage error, or the program cannot run
  3    the search cannot tell
${INTERRUPTED}`,
  },
} as const satisfies Record<string, Declaration>;

export type CommandName = keyof typeof COMMANDS;

export const isCommand = (word = ""): word is CommandName => Object.hasOwn(COMMANDS, word);

export const declarationOf = (name: CommandName): Declaration => COMMANDS[name];

export const COMMAND_NAMES = Object.keys(COMMANDS) as CommandName[];

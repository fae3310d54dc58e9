// The table of the commands. Parsing, help, suggestions and the shells' completions all come from it.

import { buildCommands } from "@splitbrain/go-host/runtime/refusal.js";
import { LABS } from "../labs/table.js";

export interface OptionDeclaration {
  readonly about: string;
  /** The name of its value in the help. A flag has none. Shells complete a `file` or a `folder` with paths. */
  readonly value?: string;
  readonly default?: string;
  /** The values that shells offer. */
  readonly choices?: readonly string[];
  /** Its heading in the help. */
  readonly group?: string;
  /** The name that it had in an earlier release. Parsing accepts it, but the help and the completions leave it out. */
  readonly alias?: string;
}

export interface Declaration {
  /** Its lines in the overview: what follows the command's name, and what that does. */
  readonly examples: readonly (readonly [operands: string, about: string])[];
  readonly usage: string;
  /** The help before and after the options. Long lines are wrapped. */
  readonly description: string;
  readonly notes: string;
  readonly options: Readonly<Record<string, OptionDeclaration>>;
  /** The operands that shells offer. Without this, they are paths. */
  readonly choices?: readonly string[];
  /** The exit code for a usage error and for a failure of the environment, if it is not `EXIT_USAGE`. */
  readonly usageExitCode?: number;
}

export const EXIT_USAGE = 2;
export const DEFAULT_LAB = "raft";
export const SHELLS = ["bash", "zsh", "fish", "powershell"] as const;
export const OF_HISTORIES = "For a history:";
export const OF_LOGS = "For logs:";

const WHAT = "What to run:";
const LAB_NAMES = LABS.map(({ name }) => name);
const MODELS = "register kv queue stack set priority-queue max-priority-queue lock versions etcd".split(" ");
const BUILD = buildCommands("raft.wasm");

const json = { about: "print the result as JSON, and nothing else on the standard output" };
const year = {
  value: "year",
  default: "2026",
  group: WHAT,
  about: "the year of the course, which names the labs: Raft is 3A to 3D since 2024, 2A to 2D before",
};
const timeout = { value: "s", default: "300", about: "stop a run after this many seconds of real time" };
const grades = { value: "folder", default: "splitbrain-grades", about: "where the results go" };

export const COMMANDS = {
  play: {
    examples: [["", "serve the laboratory on this machine; it needs no network"]],
    usage: "[options]",
    description: "Serves the laboratory and its tutorials, and prints the address to open. It needs no network.",
    options: {
      port: { value: "n", default: "8080", about: "the port; 0 takes any free one" },
      host: { value: "address", default: "127.0.0.1", about: "with 0.0.0.0, other machines can open the page too" },
    },
    choices: [],
    notes: "Exit codes: 2 usage error or the port is in use, 130 or 143 interrupted.",
  },

  test: {
    examples: [
      ["src/raft", "build and check your lab in Go (MIT 6.5840, formerly 6.824)"],
      ["raft.wasm", "check a lab that you have built yourself"],
    ],
    usage: "<folder or program> [options]",
    description: `Checks your lab in Go. Your MapReduce, Raft or key/value service runs as the nodes of a simulated cluster, in which the seed decides every delay, loss and crash. The same seed gives the same run. A lab for which we have no tests is checked by the Go tests in its folder, as with --own.

  splitbrain test src/raft           builds it with the Go on your PATH, and changes no file of it
  splitbrain test --watch src/raft   does so at each save; a failure has a link to the page

In a folder, what failed last time runs first. To build the program yourself, type in the folder of your lab:

  splitbrain file
  ${BUILD.posix}
  splitbrain test raft.wasm

In PowerShell, the second line is: ${BUILD.powerShell}
The labs until 2020 have no go.mod: set GO111MODULE=off GOFLAGS=-vet=off GOPATH="$(cd ../.. && pwd)" as well. Leave out GOPATH if they import "../labrpc".`,
    options: {
      suite: {
        value: "parts",
        group: WHAT,
        about:
          "such as 3A,3B: 3A election, 3B log, 3C persistence, 3D snapshots; 1, 2, 4B and 4C likewise (default: all)",
      },
      run: { value: "regex", group: WHAT, about: "only the tests whose name matches, ignoring case" },
      seeds: { value: "n", default: "10", group: WHAT, about: "seeds 1 to n, or a range: 501-1000; 7-7 is seed 7" },
      "no-adversary": {
        group: WHAT,
        about: "without the faults at the worst moments, which follow 3C and need servers that survive a crash",
      },
      own: { group: WHAT, about: "run the tests in your program instead, in simulated time (the course's until 2025)" },
      year,
      watch: { about: "build and check the folder again whenever a Go file that it depends on is saved" },
      port: { value: "n", default: "0", about: "where --watch serves the page, on 127.0.0.1; 0 takes any free port" },
      jobs: { value: "n", about: "the number of parallel runs, each with about 300 MB (default: one per core)" },
      timeout,
      out: { value: "folder", default: "splitbrain-failures", about: "where failed runs are saved" },
      json,
    },
    notes: `To see a failure, type “splitbrain play”, and drop your program and the file of the failure on the page. The .log file beside it has the servers' last output, and the full stack trace of a panic, a loop or a deadlock.

Exit codes: 0 all passed, 1 something failed, 2 usage error, compile error or unsuitable program, 130 or 143 interrupted.`,
  },

  file: {
    examples: [["", "write splitbrain_test.go, which you need to build a lab yourself"]],
    usage: "",
    description:
      "Writes splitbrain_test.go into this folder, which should be that of your lab: mr, kvsrv1, raft, raft1, kvraft or kvraft1. Your normal tests never see the file.",
    options: {},
    choices: [],
    notes: "Exit codes: 0 it is written, 2 usage error or the file exists.",
  },

  grade: {
    examples: [["class/", "grade the labs of a whole class"]],
    usage: "<folder> [options]",
    description:
      "Grades a class. Each subfolder (a student's repository) and each .wasm file in the folder is a submission; all else is listed as skipped. The same submissions, options and Go version give identical files. After an interruption, run the same command to resume.",
    options: {
      lab: {
        value: "names",
        choices: LAB_NAMES,
        group: WHAT,
        about: `100 points for each of these labs: ${LAB_NAMES.join(", ")} (default: ${DEFAULT_LAB})`,
      },
      rubric: {
        value: "file",
        group: WHAT,
        about:
          'your own points instead: [{ "name": "Election", "lab": "raft", "suite": "3A", "points": 20 }, …]. An item can also have "run": "<regex>", "own": true and "adversary": false, as “splitbrain test” has. Its points are shared equally among its tests. A test earns its share only if no seed fails',
      },
      seeds: {
        value: "n",
        default: "3",
        group: WHAT,
        about: "seeds 1 to n, or a range that only the staff knows: 730211-730215",
      },
      tests: {
        value: "folder",
        group: WHAT,
        about: "your copies of the test files, laid out as src is. Without it, students can edit their tests",
      },
      year,
      shard: { value: "i/n", about: "grade only the ith of n shares, from 1/n to n/n; “splitbrain merge” joins them" },
      jobs: { value: "n", about: "the number of parallel runs (default: one per core)" },
      timeout,
      limit: { value: "s", default: "3600", about: "the time limit for one submission, including its build" },
      memory: {
        value: "MiB",
        default: "1024",
        about: "for the output and the records of one run; each Go process has 256 MiB besides",
      },
      out: grades,
      json,
    },
    notes: `A test that reaches --timeout, --limit or --memory has no verdict, which is not a failure. The results are:

  class.txt, class.csv, rules.csv   the points of each student, and how often each rule was violated
  students/<name>/                  feedback.txt, results.json for Gradescope, classroom.json
  staff/<name>/                     sheet.json with the seeds, each failure's file, the program

Exit codes: 0 all are graded or the shard is done, 1 a submission has no verdict, 2 usage error, 130 or 143 interrupted.`,
  },

  merge: {
    examples: [["shards/*", "join the results of “grade --shard”"]],
    usage: "<folder>... [options]",
    description:
      "Joins the folders that “splitbrain grade --shard” wrote. The result has the same bytes as one grading of the whole class. It refuses if a shard is missing, is there twice, or had other submissions, options or versions.",
    options: { out: { ...grades, about: "where the results go; it can be the folder of the shards" }, json },
    notes: "Exit codes: 0 all are graded, 1 a submission has no verdict, 2 usage error or shards that do not match.",
  },

  check: {
    examples: [
      ["history.edn", "check whether a history of operations is linearizable"],
      ["*.log", "read and check the logs of Raft servers"],
    ],
    usage: "<history> [options]\n       splitbrain check <log>... [options]",
    description: `Checks whether a history is linearizable: Jepsen's events (EDN, JSON, CSV or its log), a line of JSON for each operation, etcd's operations.json or the folder of its report, or the page porcupine-*.html that a failed test of MIT 6.5840 writes.

Given the logs of Raft servers, it reports what happened, and whether terms, votes and leaders follow the rules of Raft. It reads the log formats of etcd, TiKV and raft-rs, hashicorp/raft (Consul, Nomad, Vault), Zeebe, traces of etcd/raft and CCF, and dslogs. For an unknown log format, it prints a draft pattern file for you to edit.`,
    options: {
      model: {
        value: "file",
        choices: MODELS,
        group: OF_HISTORIES,
        about: `${MODELS.join(", ")} (default: the calls in the file decide). Or your own file.js: it defines initial, and step(state, { f, input, output, pending }), which returns [whether the answer is possible, the next state]`,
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
        about: "what a read of nil means: absent (there was no value), or unknown as in Jepsen",
      },
      key: {
        value: "field",
        group: OF_HISTORIES,
        about: "the field that says which object a call is about (default: key)",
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
        alias: "lesson",
        value: "file",
        group: OF_LOGS,
        about: "a log pattern file: example lines of your own log format, such as: leads: S{who=1} won term {term=3}",
      },
      part: {
        value: "n",
        group: OF_LOGS,
        about: "the group or the test whose events are shown; all are checked (default: the first with a violation)",
      },
      story: {
        value: "file",
        group: OF_LOGS,
        about: "write the elections as a story that our Raft plays, for “splitbrain story” or the page",
      },
      json,
    },
    notes:
      "Exit codes: 0 linearizable, or all checked properties hold; 1 not linearizable, or a property is violated; 2 undecided, or the logs cannot tell; 3 usage error, or neither a history nor logs in a known format; 130 or 143 interrupted.",
    usageExitCode: 3,
  },

  story: {
    examples: [["story.txt", "run a story, and print its narration and its link"]],
    usage: "<file> [options]",
    description:
      "Runs a story, and prints its narration and its link. The page's story editor, at #learn/write, describes the language.",
    options: {
      base: {
        value: "address",
        about: "the address of the page, to get a whole link; without it, the part from # is printed",
      },
      protocol: { value: "file", about: "the protocol that the nodes run; it replaces the story's own" },
      watch: { about: "run it again whenever the file is saved" },
      json,
    },
    notes: "Exit codes: 0 the story holds, 1 it has an error or the run differs from it, 2 usage error.",
  },

  completion: {
    examples: [["bash", "print the completions for bash, zsh, fish or powershell"]],
    usage: "<shell>",
    description: `Prints a script with which a shell completes commands and options. Add its line to the shell's start-up file:

  bash         eval "$(splitbrain completion bash)"
  zsh          eval "$(splitbrain completion zsh)"      (after compinit)
  fish         splitbrain completion fish | source
  powershell   splitbrain completion powershell | Out-String | Invoke-Expression`,
    options: {},
    choices: SHELLS,
    notes: "Exit codes: 0 it is printed, 2 usage error.",
  },
} as const satisfies Record<string, Declaration>;

export type CommandName = keyof typeof COMMANDS;

export const isCommand = (word = ""): word is CommandName => Object.hasOwn(COMMANDS, word);

export const declarationOf = (name: CommandName): Declaration => COMMANDS[name];

export const COMMAND_NAMES = Object.keys(COMMANDS) as CommandName[];

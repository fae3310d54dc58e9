// What the command line says of itself.

import { BUILD } from "../go-runtime/refusal.js";
import { LABS } from "./labs.js";
import { DEFAULT, GRADING } from "./options.js";

export const OVERVIEW = `Splitbrain: a distributed-systems laboratory

  splitbrain play               serve the laboratory on this machine; it needs no network
  splitbrain test src/raft      build and judge your lab in Go (MIT 6.5840, formerly 6.824); with --watch, at each save
  splitbrain test raft.wasm     judge a lab that you have built yourself
  splitbrain file               write splitbrain_test.go, which your lab needs for that
  splitbrain grade class/       grade the labs of a whole class
  splitbrain merge shards/*     join the shards of such a grading
  splitbrain check history.edn  judge whether a history of operations is linearizable
  splitbrain check *.log        read and judge the logs of Raft servers
  splitbrain story lesson.txt   run a story, and print its beats and its link

  splitbrain <command> --help   the options of a command
  splitbrain --version

The npm package is a library too: see its README.`;

const TEST = `Usage: splitbrain test <folder or program> [options]

Judges your lab in Go. Your MapReduce, Raft or key/value service runs as the nodes of a simulated cluster, in which the seed decides
every delay, loss and crash. The same seed gives the same run. A lab for which we have no tests is judged by the Go tests in its folder, as with --own.

  splitbrain test src/raft           builds the folder with the Go on your PATH, and changes none of your files
  splitbrain test --watch src/raft   does so at each save; a failure comes with a link that opens it in the page

In a folder, what failed last time runs first. To build the program yourself, type in the folder of your lab:

  splitbrain file
  ${BUILD}
  splitbrain test raft.wasm

The labs until 2020 have no go.mod: put GO111MODULE=off GOFLAGS=-vet=off GOPATH="$(cd ../.. && pwd)" before the second line.
Leave out GOPATH if they import "../labrpc".

What to run
  --suite 3A,3B      the labs: 3A election, 3B log, 3C persistence, 3D snapshots (until 2023: 2A to 2D); 1, 2, 4B and 4C likewise; default: all
  --run <regex>      only the tests whose name matches, in upper or lower case
  --seeds <n>        seeds 1 to n (default: ${DEFAULT.seeds}), or a range: 501-1000; 7-7 is seed 7 alone
  --no-adversary     without the faults at the worst moments, which Raft otherwise gets with 3C: they need servers that survive a crash
  --own              run the tests in your program instead, in simulated time (the course's own ones until 2025)
  --year <year>      name the labs as in this year: 3A to 3D since 2024, 2A to 2D before (default: ${DEFAULT.year})

How
  --watch            build and judge the folder again whenever a Go file that it depends on is saved
  --port <n>         where --watch serves the page, on 127.0.0.1 (default: any free port)
  --jobs <n>         runs at the same time (default: one for each core; each takes about 300 MB of memory)
  --timeout <s>      stop a run after so many seconds of real time (default: ${DEFAULT.timeout})
  --out <folder>     where the runs that failed are kept (default: ${DEFAULT.out})
  --json             print the result as JSON

To see a failure, type “splitbrain play”, and drop your program and the file of the failure on the page.
A file .log beside it has what the servers printed last, and the whole trace of a panic, a loop or a deadlock.
Exit codes: 0 all passed, 1 something failed, 2 wrong use, a compile error or not a suitable program, 130 or 143 interrupted.`;

const GRADE = `Usage: splitbrain grade <folder> [options]

Grades a class. Each subfolder (a student's repository) and each .wasm file in the folder is a submission. The same submissions, options
and Go give the same bytes. After an interruption, the same command goes on where it was cut off.

What counts
  --lab <names>      100 points for each of these labs (default: ${GRADING.lab}): ${LABS.map(({ name }) => name).join(", ")}
  --rubric <file>    your own points instead: [{ "name": "Election", "lab": "raft", "suite": "3A", "points": 20 }, …]
                     An item can also have "run": "<regex>", "own": true and "adversary": false, as “splitbrain test” has.
                     Its points are shared equally among its tests. A test must fail with none of the seeds.
  --seeds <n>        seeds 1 to n (default: ${GRADING.seeds}), or a range that only the staff knows: 730211-730215
  --tests <folder>   your copies of the test files, laid out as src is. Without it, a student can edit the tests in their folder
  --year <year>      the year of the course, which names the labs (default: ${DEFAULT.year})

How
  --shard <i/n>      grade only the ith of n shares, from 1/n to n/n; “splitbrain merge” joins them
  --jobs <n>         runs at the same time (default: one for each core)
  --timeout <s>      the real seconds for one run (default: ${DEFAULT.timeout})
  --limit <s>        the real seconds for one submission, with its build (default: ${GRADING.limit})
  --memory <MiB>     for the output and the records of one run (default: ${GRADING.memory}); each Go process has 256 MiB besides
  --out <folder>     where the results go (default: ${GRADING.out})

What reaches one of these three limits is “not judged”, which is no failure. The results are:
  class.txt, class.csv, rules.csv   the points of each student, and which rule broke how often
  students/<name>/                  feedback.txt, results.json for Gradescope, classroom.json for GitHub Classroom; no seeds
  staff/<name>/                     sheet.json with the seeds, and each failure's file with its program

Exit codes: 0 all are judged or the shard is done, 1 a submission is not judged, 2 wrong use, 130 or 143 interrupted.`;

const MERGE = `Usage: splitbrain merge <folder>... [options]

Joins the folders that “splitbrain grade --shard” wrote. The result has the same bytes as one grading of the whole class.
It refuses if a shard is missing, is there twice, or had other submissions, options or versions.

  --out <folder>     where the results go (default: ${GRADING.out}); it can be the folder of the shards

Exit codes: 0 all are judged, 1 a submission is not judged, 2 wrong use or shards that do not fit.`;

const PLAY = `Usage: splitbrain play [options]

Serves the laboratory and its tutorials, and prints the address to open. It needs no network.

  --port <n>         default: 8080; 0 takes any free port
  --host <address>   default: 127.0.0.1, for this machine only; with 0.0.0.0 other machines can open the page too`;

const FILE = `Usage: splitbrain file

Writes splitbrain_test.go into this folder, which should be that of your lab: mr, kvsrv1, raft, raft1, kvraft or kvraft1.
Your normal tests never see the file.`;

const CHECK = `Usage: splitbrain check <history> [options]
       splitbrain check <log>... [options]

Judges whether a history is linearizable: Jepsen's events (EDN, JSON, CSV or its log), a line of JSON for each operation,
etcd's operations.json or the folder of its report, or the page porcupine-*.html that a failed test of MIT 6.5840 writes.

  --model <name>       register, kv, queue, stack, set, priority-queue, max-priority-queue, lock, versions or etcd
                       (default: the calls in the file decide)
  --model <file.js>    your own: it defines initial, and step(state, { f, input, output, pending }), which returns
                       [whether the answer is possible, the next state]
  --initial <value>    what a register, or each key of a store, holds at first (default: nil)
  --nil <meaning>      what a read of nil says: absent (default: there was no value), or unknown as in Jepsen
  --key <field>        the field that says which object a call is about (default: key)
  --memory <MiB>       the memory for the states of the search (default: 1024, at most 3072)
  --steps <n>          give up after so many steps (default: 100000000); each tries one operation in one place
  --porcupine <file>   write what Porcupine's page draws to this file

Given the logs of Raft servers, it tells what happened, and whether terms, votes and leaders keep the rules of Raft. It knows etcd, TiKV and raft-rs,
hashicorp/raft (Consul, Nomad, Vault), Zeebe, traces of etcd/raft and CCF, and dslogs. For any other form it prints the beginning of a lesson.

  --lesson <file>      example lines that teach your own form, such as: leads: S{who=1} won term {term=3}
  --part <n>           the group or the test whose events are told (default: the first in which something is broken); all are judged
  --story <file>       write its elections as a story that our Raft plays, for “splitbrain story” or the page
  --json               print the result as JSON

Exit codes: 0 linearizable, or what the logs tell holds; 1 not linearizable, or broken; 2 undecided, or the logs cannot tell;
3 wrong use, or neither a history nor logs in a known form; 130 or 143 interrupted.`;

const STORY = `Usage: splitbrain story <file> [options]

Runs a story, and prints what its reader is told and its link. The tab Stories of the page has the language.

  --base <address>   the address of the page, to get a whole link; without it, the part from # is printed
  --protocol <file>  the program that the nodes run, also in the place of the one that the story has
  --watch            run it again whenever the file is saved

Exit codes: 0 the story holds, 1 it has a mistake or the run goes another way, 2 wrong use.`;

export const HELP = { play: PLAY, test: TEST, grade: GRADE, merge: MERGE, file: FILE, check: CHECK, story: STORY };

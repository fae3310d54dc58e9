// What the command line says of itself.

import { DEFAULT } from "./options.js";

export const BUILD = "GOOS=js GOARCH=wasm go test -c -o raft.wasm";

export const OVERVIEW = `Splitbrain: a distributed-systems laboratory

  splitbrain play               serve the laboratory on this machine; it needs no network
  splitbrain test raft.wasm     judge your own Raft in Go (MIT 6.5840, formerly 6.824)
  splitbrain file               write splitbrain_test.go, which your Raft needs for that
  splitbrain check history.edn  judge whether a history of operations is linearizable
  splitbrain story lesson.txt   run a story, and print its beats and its link

  splitbrain <command> --help   the options of a command
  splitbrain --version

The npm package is a library too: see its README.`;

const TEST = `Usage: splitbrain test <program> [options]

Judges your Raft in Go: it runs the servers of a simulated cluster, in which the seed decides every delay, loss and crash.
The same seed gives the same run. In the directory of your raft.go, type:

  splitbrain file
  ${BUILD}
  splitbrain test raft.wasm

The labs until 2020 have no go.mod: put GO111MODULE=off GOFLAGS=-vet=off GOPATH="$(cd ../.. && pwd)" before the second line.

What to run
  --suite 3A,3B      the labs: 3A election, 3B log, 3C persistence, 3D snapshots (until 2023: 2A to 2D); default: all four
  --run <regex>      only the tests whose name matches, in upper or lower case
  --seeds <n>        seeds 1 to n (default: ${DEFAULT.seeds}), or a range: 501-1000; 7-7 is seed 7 alone
  --no-adversary     without the random faults, which otherwise follow the tests of 3C: they need servers that survive a crash
  --own              run the tests in your program instead, in simulated time (the course's own ones until 2025)
  --year <year>      name the labs as in this year: 3A to 3D since 2024, 2A to 2D before (default: ${DEFAULT.year})

How
  --jobs <n>         runs at the same time (default: one for each core; each takes about 300 MB of memory)
  --timeout <s>      stop a run after so many seconds of real time (default: ${DEFAULT.timeout})
  --out <folder>     where the runs that failed are kept (default: ${DEFAULT.out})
  --json             print the result as JSON

To see a failure, type “splitbrain play”, and drop your program and the file of the failure on the page.
A file .log beside it has what the servers printed last, and the whole trace of a panic, a loop or a deadlock.
Exit codes: 0 all passed, 1 something failed, 2 wrong use or not a suitable program, 130 or 143 interrupted.`;

const PLAY = `Usage: splitbrain play [options]

Serves the laboratory and its tutorials, and prints the address to open. It needs no network.

  --port <n>         default: 8080; 0 takes any free port
  --host <address>   default: 127.0.0.1, for this machine only; with 0.0.0.0 other machines can open the page too`;

const FILE = `Usage: splitbrain file

Writes splitbrain_test.go into this folder, which should be that of your raft.go. Your normal tests never see the file.`;

const CHECK = `Usage: splitbrain check <history> [options]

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

Exit codes: 0 linearizable, 1 not linearizable, 2 undecided, 3 wrong use or no history, 130 or 143 interrupted.`;

const STORY = `Usage: splitbrain story <file> [options]

Runs a story, and prints what its reader is told and its link. The tab Stories of the page has the language.

  --base <address>   the address of the page, to get a whole link; without it, the part from # is printed
  --protocol <file>  the program that the nodes run, also in the place of the one that the story has
  --watch            run it again whenever the file is saved

Exit codes: 0 the story holds, 1 it has a mistake or the run goes another way, 2 wrong use.`;

export const HELP = { play: PLAY, test: TEST, file: FILE, check: CHECK, story: STORY };

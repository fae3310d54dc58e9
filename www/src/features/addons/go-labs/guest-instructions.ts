// The instructions for building a user's lab in Go as a program for this page. They differ by lab, so the user chooses
// one.

import { address } from "virtual:files";
import { buildCommands } from "@splitbrain/go-host/runtime/refusal.js";
import { html, nothing } from "lit";
import { until } from "lit/directives/until.js";
import { textOf } from "../../../ui/dom/dom.js";

export interface GoLab {
  /** The name in the choice of labs. */
  readonly label: string;
  /** What the user has written, to follow “your own”. */
  readonly noun: string;
  /** A file that the user writes in the lab's folder. */
  readonly source: string;
  /** The name of the built program. */
  readonly program: string;
  /** Our file for that folder, by its name in `virtual:files`; null if the tests in the folder test the lab. */
  readonly ourFile: Parameters<typeof address>[0] | null;
  /** The lab's folder, if only the command can build the program. */
  readonly commandFolder?: string;
  /** What happens when the program is open. */
  readonly next: string;
}

const NEXT_STEP = "Click “Look for bugs”. If a run violates a property, it opens at that step.";

const RUN_FOLDER =
  "Click “Run the tests in your folder”. They run in virtual time, and a seed that fails always fails.";

/** A lab of 2026 whose tests start processes. The command links their programs into the test. */
const withProcesses = (label: string, noun: string, program: string, commandFolder: string): GoLab => ({
  label: `${label}, since 2026`,
  noun,
  source: "code",
  program,
  ourFile: null,
  commandFolder,
  next: RUN_FOLDER,
});

export const RAFT_LAB: GoLab = {
  label: "Raft",
  noun: "Raft",
  source: "raft.go",
  program: "raft.wasm",
  ourFile: "shim",
  next: `Your program runs as the servers. ${NEXT_STEP}`,
};

const LABS: readonly GoLab[] = [
  {
    label: "MapReduce",
    noun: "MapReduce",
    source: "mr/worker.go",
    program: "mr.wasm",
    ourFile: "shim-mr",
    next: "Click “Look for bugs”. Your workers crash and stall, and the output must still be that of a sequential run.",
  },
  {
    label: "Key/value server, since 2025",
    noun: "key/value server",
    source: "kvsrv1/server.go",
    program: "kvsrv.wasm",
    ourFile: "shim-kvsrv",
    next: `Your program runs as the server and its clients. ${NEXT_STEP}`,
  },
  withProcesses("Lock", "lock", "lock.wasm", "src/kvsrv1/lock"),
  RAFT_LAB,
  withProcesses("Replicated state machine", "replicated state machine", "rsm.wasm", "src/kvraft1/rsm"),
  {
    label: "Key/value service on Raft",
    noun: "key/value service",
    source: "server.go",
    program: "kvraft.wasm",
    ourFile: "shim-kvraft",
    next: `Your program runs as the servers and their clients. ${NEXT_STEP}`,
  },
  withProcesses("Shards", "sharded service", "shardkv.wasm", "src/shardkv1"),
  {
    label: "Shards, or any other, until 2025",
    noun: "lab",
    source: "code",
    program: "lab.wasm",
    ourFile: null,
    next: RUN_FOLDER,
  },
];

interface InstructionOptions {
  readonly lab: GoLab;
  readonly choose: (lab: GoLab) => void;
  /** The control that opens the built program. */
  readonly fileChoice: unknown;
  /** The buttons for a visitor who has no program at hand. */
  readonly alternatives: unknown;
}

/** Draws what the place does, the ways to begin, and how to build the program of `lab`. */
export function drawInstructions({ lab, choose, fileChoice, alternatives }: InstructionOptions) {
  return html`<section class="invitation">
      <h2>Test your own ${lab.noun}</h2>
      <p class="soft">Splitbrain runs your Go solution to MIT's 6.5840 labs, and finds the crash, partition or lost message that breaks it.
        Nothing leaves this computer.</p>
      <label class="row" title="The lab that you want to test (arrow keys, or its first letter)">Your lab <select
        @change=${(event: Event) => choose(LABS[Number(textOf(event))] ?? lab)}>${LABS.map(
          (one, i) => html`<option value=${i} ?selected=${one === lab}>${one.label}</option>`,
        )}</select></label>
      ${fileChoice}
      <div class="alternatives" role="group" aria-label="Without a program">${alternatives}</div>
    </section>
    <section>
      <h2>How to build <code>${lab.program}</code></h2>
      <ol>
        ${drawBuildStep(lab)}
        <li>Drop <code>${lab.program}</code> on this page, or choose it.</li>
        <li>${lab.next}</li>
      </ol>
      <p class="soft"><a href="learn/your-raft.html" target="_blank">What it finds, what it cannot, and help</a></p>
      <p class="soft">In another language, or with only what it printed: <a href="#logs"
        title="Draw and check the logs of your own servers">read its logs</a>.</p>
    </section>`;
}

function drawBuildStep(lab: GoLab) {
  if (lab.commandFolder)
    return html`<li>The tests of this lab start each server as a process, so
      <a href="learn/your-raft.html#terminal" target="_blank">the command</a> must build it. Type
      <code class="command">splitbrain test ${lab.commandFolder} --seeds 1 <span>--save-program</span> ${lab.program}</code>
      It writes the program, and then runs each test once.</li>`;
  const { posix, powerShell } = buildCommands(lab.program);
  const folder = lab.ourFile ? "that folder" : "the lab's folder";
  return html`<li>${lab.ourFile ? html`Save ${until(drawDownload(lab.ourFile), "splitbrain_test.go")} beside your <code>${lab.source}</code>. ` : nothing}In
          ${folder}, type <code class="command">${posix}</code> or in PowerShell <code class="command">${powerShell}</code>
          (<a href="learn/your-raft.html#year" target="_blank">labs until 2020</a>)</li>`;
}

/**
 * Draws the link that downloads our file, or only the file's name where it is not served, as in an embedded element.
 */
async function drawDownload(name: NonNullable<GoLab["ourFile"]>) {
  const url = await address(name);
  return url
    ? html`<a href=${url} download="splitbrain_test.go" title="The file through which this page runs your code">splitbrain_test.go</a>`
    : "splitbrain_test.go";
}

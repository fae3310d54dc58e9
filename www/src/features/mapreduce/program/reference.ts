// The functions that a program defines and calls, and the commands that run it outside the page.

import { css, html, nothing } from "lit";
import { withCode } from "../../../ui/dom/inline-code.js";
import type { JobState } from "../state.js";
import { commandsFor } from "./commands.js";

const FUNCTIONS = [
  [
    "map(key, value, emit)",
    "Gets each record: `value` is its text, and `key` says where it is from. " +
      "It calls `emit(key, value)` for each pair. A key is a string or an array; a value is any JSON.",
  ],
  [
    "reduce(key, values, emit)",
    "Gets each key once, with an array of all its values. It returns one result, or emits any number of records. " +
      "Without it, the pairs are the output. With 0 reduce tasks they are not shuffled either.",
  ],
  [
    "combine(key, values)",
    "Optional. With Combiner on, it merges a map task's values for a key into one, which `reduce` gets in their place.",
  ],
  [
    "partition(key, n)",
    "Optional. It returns the reduce task of a key, from 0 to `n - 1`. Without it, a hash of the key decides.",
  ],
  ["count(name, amount)", "Adds `amount`, or 1, to a counter of the job. A task that runs twice counts once."],
  ["fileName()", "Returns the name of the record's file."],
  [
    'parseRows(line, { place: "text", rain: "number" })',
    "Returns the rows of CSV or TSV as objects. A cell that does not fit is an error.",
  ],
  ['readFile("stop.txt")', "Returns the text of that input file, which becomes a side file."],
  ['param("k", 3)', "Returns a parameter, or its default. Its field appears under Program."],
  [
    "export const steps = [{ map, reduce }, …]",
    "Runs several jobs. Each gets the previous output as lines, with a tab after the key. A step can repeat, with `rounds: 5` or `until: (counters) => …`.",
  ],
  ["console.log(…)", "Prints beside the record or the key in the preview."],
] as const;

const PYTHON = [
  [
    "# ==> mapper.py <==",
    "Begins a file. Its name says whether it is the mapper, the combiner or the reducer. Arguments may follow the name.",
  ],
  ["mapper.py", "Reads lines from `sys.stdin`, and prints a line for each pair: the key, a tab and the value."],
  ["reducer.py", "Reads those lines, sorted by key, and prints the output."],
  ["combiner.py", "Optional. With Combiner on, it merges the sorted lines of one map task."],
  ["# ==> cat <==", "Stands for a mapper or a reducer that copies its input. It has no code."],
  [
    "-D name=value",
    "Goes into Hadoop settings, under Cluster: key fields, separators, the comparator and the partitioner. mrjob's `JOBCONF` works too.",
  ],
  [
    "class Job(MRJob)",
    "Takes the place of the scripts. Its `mapper`, `combiner` and `reducer` yield pairs, and `steps` makes a chain.",
  ],
  ['open("stop.txt")', "Reads that input file, which becomes a side file. It may be binary, or in another encoding."],
  ['os.environ["K"]', "Reads a parameter, as mrjob's `add_passthru_arg` does. Its field appears under Program."],
  [
    "print(…, file=sys.stderr)",
    "Prints beside the record in the preview. The line `reporter:counter:group,name,1` adds to a counter.",
  ],
] as const;

export const drawReference = (isPython: boolean) =>
  html`<div class="reference">
    ${(isPython ? PYTHON : FUNCTIONS).map(([call, what]) => html`<p><code class="call">${call}</code> ${withCode(what)}</p>`)}
    <p class="soft">A program has ${isPython ? "Python 3's standard library, a fixed clock, a fixed random seed" : "no clock, no random numbers"}
      and no network, so that a task gives the same result when it runs again.</p>
    ${isPython ? nothing : html`<p class="soft">Python runs too: open or drop a mapper and a reducer, or an mrjob file.</p>`}
    <p class="soft">Tab indents. To leave the editor, press Escape and then Tab.</p>
  </div>`;

export function drawCommands({ draft, program, inputFiles }: JobState, save: () => void) {
  const { job, stream } = commandsFor(draft, program, inputFiles);
  const block = (name: string, text: string) => html`<pre tabindex="0" role="group" aria-label=${name}>${text}</pre>`;
  return html`<div class="reference">
    <p><button class="link" @click=${save}>Save the program</button> beside your input. This runs it on a simulated cluster:</p>
    ${block("Command for a job", job)}
    <p>This runs it on an input of any size:</p>
    ${block("Command for any size", stream)}
  </div>`;
}

export const referenceStyle = css`
  .reference {
    padding: 8px 12px 2px;
    font-size: 12px;
    line-height: 1.4;
  }
  .reference p,
  .reference pre {
    margin: 0 0 6px;
  }
  .reference code {
    font: 12px var(--mono);
  }
  .reference .call {
    margin-right: 2px;
    font-weight: 600;
  }
  .reference pre {
    padding: 6px 8px;
    background: var(--ground);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: all;
  }
`;

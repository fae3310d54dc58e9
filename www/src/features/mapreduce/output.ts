// The output of a job: the first lines, a search, and a download of all of it.

import { count } from "@splitbrain/shared/format.js";
import { html, type TemplateResult } from "lit";
import type { JobOutput } from "splitbrain";
import { download, textOf } from "../../ui/dom/dom.js";

/** The number of lines shown. */
const SHOWN = 200;

export interface Output {
  readonly files: number;
  /** The lines of all files, in the order of their keys. */
  readonly lines: readonly string[];
}

/** Merges a job's output files into one sorted list of their lines, without empty ones. */
export const inOrder = ({ files }: JobOutput): Output => ({
  files: files.length,
  lines: files
    .flatMap(({ text }) => text.split("\n"))
    .filter((line) => line !== "")
    .sort(),
});

/** Draws the job's output, filtered by the search text `searchText`. `search` is called when the user edits that text. */
export function outputView(
  { files, lines }: Output,
  searchText: string,
  search: (text: string) => void,
): TemplateResult {
  const found = matching(lines, searchText);
  return html`<section>
    <h2>Output: ${count(lines.length, "line")} from ${count(files, "file")}, sorted</h2>
    <div class="row">
      <input
        type="search"
        aria-label="Search the output"
        placeholder="Search, such as whale"
        .value=${searchText}
        @input=${(event: Event) => search(textOf(event))}
      />
      <button title="All lines as one text file" @click=${() => download("mapreduce-output.txt", [`${lines.join("\n")}\n`])}>Download</button>
    </div>
    <pre tabindex="0" aria-label="Output">${found.slice(0, SHOWN).join("\n") || "No line contains that."}</pre>
    <p class="soft" role="status">${count(found.length, "line")}${found.length > SHOWN ? `, the first ${SHOWN} shown.` : ""}</p>
  </section>`;
}

/** Returns the lines that contain `searchText`, ignoring case. Lines that start with it as a whole word come first. */
function matching(lines: readonly string[], searchText: string): readonly string[] {
  const wanted = searchText.trim().toLowerCase();
  if (wanted === "") return lines;
  const found = lines.filter((line) => line.toLowerCase().includes(wanted));
  // Whole words come first: a search for whale should not begin with whaleboat.
  return found.sort((a, b) => Number(startsWithWord(b, wanted)) - Number(startsWithWord(a, wanted)));
}

/** Returns true if the line, in lower case, begins with `word` and then a space or a tab. */
const startsWithWord = (line: string, word: string) =>
  line.toLowerCase().startsWith(`${word} `) || line.toLowerCase().startsWith(`${word}\t`);

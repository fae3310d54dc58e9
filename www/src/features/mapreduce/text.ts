// The input of a job: a text that comes with the page, or the user's own text, pasted or from files.

import { html, type TemplateResult } from "lit";
import { bundledTexts } from "../../engine/texts.js";
import { textOf } from "../../ui/dom/dom.js";
import "../../ui/drafts/status.js";
import { bytes, count, errorText } from "@splitbrain/shared/format.js";
import { chosenFiles, dropZone } from "../../ui/files/drops.js";
import { LIMITS } from "../../ui/files/limits.js";
import { readText } from "../../ui/files/read.js";
import type { Input, JobFields } from "./fields.js";

export const TEXTS: readonly { readonly name: JobFields["text"]; readonly label: string }[] = [
  { name: "chapters", label: "Moby Dick, 135 chapters" },
  { name: "eighths", label: "Moby Dick in 8 files" },
  { name: "addresses", label: "233 addresses, 11 MB" },
  { name: "own", label: "My own…" },
];

/**
 * Returns the input files that the form selects. Pasted text is split at empty lines. Throws an error for the user if there is no text, too
 * much, or a bundled text cannot be fetched.
 */
export async function inputsOf({ text, pasted, files }: JobFields): Promise<Input[]> {
  // A `bundled` input comes with every copy of the page, so a saved run holds only its hash.
  if (text !== "own") return (await bundledTexts(text)).map((input) => ({ ...input, bundled: true }));
  const parts = pasted.text.split(/\n\s*\n/).filter((part) => part.trim() !== "");
  const inputs = [
    ...files,
    ...parts.map((part, i) => ({ name: `pasted-${String(i + 1).padStart(3, "0")}`, text: part })),
  ];
  if (inputs.length === 0) throw new Error("There is no text yet: paste some, or add a file.");
  checkSize(sizeOf(inputs));
  return inputs;
}

/** Returns the total length of the inputs' texts in characters, which stands in for their size in bytes. */
const sizeOf = (inputs: readonly Input[]) => inputs.reduce((sum, one) => sum + one.text.length, 0);

/** Throws an error for the user if `size` bytes are more input than a job accepts. */
function checkSize(size: number): void {
  if (size > LIMITS.jobInput.bytes)
    throw new Error(
      `That is ${bytes(size)} of text; a job takes up to ${bytes(LIMITS.jobInput.bytes)}. Leave some of it out.`,
    );
}

/** Draws the fields for the user's own input text and files. `change` updates the form, and `showError` shows an error. */
export function ownText(
  fields: JobFields,
  change: (change: Partial<JobFields>) => void,
  showError: (message: string) => void,
): TemplateResult {
  /** Reads chosen or dropped files into the form. If they are too large or one is unreadable, adds none and shows the error. */
  const add = async (files: readonly File[]) => {
    try {
      checkSize(files.reduce((sum, file) => sum + file.size, sizeOf(fields.files)));
      const read = await Promise.all(
        files.map(async (file) => ({ name: file.name, ...(await readText(file, LIMITS.jobInput)) })),
      );
      // Without NFC the same word would count as two, with a composed and with a decomposed accent.
      const added = read.map(({ name, text }) => ({ name, text: text.normalize("NFC") }));
      const notes = read.map(({ note }) => note).filter(Boolean);
      change({ files: [...fields.files, ...added], notes: [...fields.notes, ...notes] });
    } catch (error) {
      showError(errorText(error));
    }
  };
  const { pasted } = fields;
  const edit = (event: Event) => {
    pasted.edit(textOf(event));
    change({});
  };
  const restore = (event: CustomEvent<string>) => {
    pasted.replace(event.detail);
    change({});
  };
  const zone = dropZone(add, (event) => event.currentTarget as Element);
  return html`<div class="drop" @dragover=${zone} @dragleave=${zone} @drop=${zone}>
    <textarea aria-label="Text to run on"
      placeholder="Paste text here, or drop text files. Each file is one input; pasted text is split at empty lines." .value=${pasted.text}
      @input=${edit}></textarea>
    <sb-draft-status .draft=${pasted} file="input.txt" @restore=${restore}></sb-draft-status>
    <div class="row"><input type="file" multiple accept="text/*,.txt,.md" aria-label="Text files" title="Add files, each one input"
      @change=${(event: Event) => add(chosenFiles(event))} />
      ${
        fields.files.length > 0
          ? html`<span class="soft">${count(fields.files.length, "file")}</span>
            <button type="button" title="Remove these files" @click=${() => change({ files: [], notes: [] })}>Remove</button>`
          : ""
      }</div>
    ${fields.notes.map((note) => html`<p class="fine" role="note">${note}</p>`)}
  </div>`;
}

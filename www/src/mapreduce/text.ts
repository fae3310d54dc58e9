// The input of a job: a text that comes with the page, or the user's own text, pasted or from files.

import { html, type TemplateResult } from "lit";
import { bundledTexts } from "../connection/texts.js";
import { textOf } from "../dom/dom.js";
import { decodeUnicode } from "../parse-and-format/decode.js";
import { bytes, count, errorText } from "../parse-and-format/format.js";
import { chosenFiles, dropZone } from "../shell/drops.js";
import type { Draft, Input } from "./draft.js";

/** The most text in bytes. The engine needs seconds to read more. */
const MAX_BYTES = 4_000_000;

export const TEXTS: readonly { readonly name: Draft["text"]; readonly label: string }[] = [
  { name: "chapters", label: "Moby Dick, 135 chapters" },
  { name: "eighths", label: "Moby Dick in 8 files" },
  { name: "addresses", label: "233 addresses, 11 MB" },
  { name: "own", label: "My own…" },
];

/**
 * Returns the input files that the form selects. Pasted text is split at empty lines. Throws an error for the user if there is no text, too
 * much, or a bundled text cannot be fetched.
 */
export async function inputsOf({ text, pasted, files }: Draft): Promise<Input[]> {
  // A `bundled` input comes with every copy of the page, so a saved run holds only its hash.
  if (text !== "own") return (await bundledTexts(text)).map((input) => ({ ...input, bundled: true }));
  const parts = pasted.split(/\n\s*\n/).filter((part) => part.trim() !== "");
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
  if (size > MAX_BYTES)
    throw new Error(`That is ${bytes(size)} of text; a job takes up to ${bytes(MAX_BYTES)}. Leave some of it out.`);
}

/**
 * Reads a text file as a job's input; throws if it is unreadable or not Unicode. It is normalized to NFC, or a word count would split words
 * at accents.
 */
async function readInput(file: File): Promise<Input> {
  const { name } = file;
  const data = await file.arrayBuffer().catch(() => {
    throw new Error(`${name} could not be read. If it is a folder, add the files in it instead.`);
  });
  const refusal = `${name} is not a text in UTF-8. Save it as UTF-8, and add it again.`;
  return { name, text: decodeUnicode(new Uint8Array(data), refusal).normalize("NFC") };
}

/** Draws the fields for the user's own input text and files. `change` updates the form, and `showError` shows an error. */
export function ownText(
  draft: Draft,
  change: (change: Partial<Draft>) => void,
  showError: (message: string) => void,
): TemplateResult {
  /** Reads chosen or dropped files into the form. If they are too large or one is unreadable, adds none and shows the error. */
  const add = async (files: readonly File[]) => {
    try {
      checkSize(files.reduce((sum, file) => sum + file.size, sizeOf(draft.files)));
      const added = await Promise.all(files.map(readInput));
      change({ files: [...draft.files, ...added] });
    } catch (error) {
      showError(errorText(error));
    }
  };
  const zone = dropZone(add, (event) => event.currentTarget as Element);
  return html`<div class="drop" @dragover=${zone} @dragleave=${zone} @drop=${zone}>
    <textarea aria-label="Text to run on"
      placeholder="Paste text here, or drop text files. Each file is one input; pasted text is split at empty lines." .value=${draft.pasted}
      @input=${(event: Event) => change({ pasted: textOf(event) })}></textarea>
    <div class="row"><input type="file" multiple accept="text/*,.txt,.md" aria-label="Text files" title="Add files, each one input"
      @change=${(event: Event) => add(chosenFiles(event))} />
      ${
        draft.files.length > 0
          ? html`<span class="soft">${count(draft.files.length, "file")}</span>
            <button type="button" title="Remove these files" @click=${() => change({ files: [] })}>Remove</button>`
          : ""
      }</div>
  </div>`;
}

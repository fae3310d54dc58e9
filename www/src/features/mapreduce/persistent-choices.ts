// The choices of a job that outlast its tab, as the program and the pasted text do.

import { type InputFile, pastedFiles } from "@splitbrain/shared/jobs/splits.js";
import { store, stored } from "../../ui/dom/storage.js";
import type { Draft } from "../../ui/drafts/draft.js";
import { headersOf } from "./input/headers.js";
import { loadedSample } from "./input/samples.js";
import { type JobDraft, OWN_PROGRAM } from "./job-draft.js";
import type { OwnProgram } from "./program/own.js";
import { entryOf, optionsKey, type StoredChoices, storedChoicesIn } from "./stored-draft.js";

export class PersistentChoices {
  constructor(
    private readonly scope: string,
    private readonly own: OwnProgram,
    private readonly pasted: Draft,
  ) {}

  /** Returns no choices at a first visit. */
  read(): Partial<JobDraft> {
    const { skipHeader, ...choices } = storedChoicesIn(stored(optionsKey(this.scope))) ?? this.#choicesOfTexts();
    return skipHeader ? { ...choices, headers: headersOf(this.#files(choices.input)) } : choices;
  }

  write(draft: JobDraft): void {
    const { input, headers } = draft;
    const skipsHeader = headers.length > 0 && headersOf(this.#files(input)).some((line) => headers.includes(line));
    store(optionsKey(this.scope), entryOf(draft, skipsHeader));
  }

  /** A draft that was stored up to release 1.0 has only the two texts, and its program takes whole files. */
  #choicesOfTexts(): StoredChoices {
    const { own, pasted } = this;
    const hasProgram = !own.supplied.has(own.version.code) || own.draft.asides.length > 0;
    const hasText = pasted.text !== "" || pasted.asides.length > 0;
    return { ...(hasProgram && { program: OWN_PROGRAM, records: "whole" }), ...(hasText && { input: "own" }) };
  }

  /** Returns the files of an input that a new tab has too. */
  #files(input: JobDraft["input"] = "run"): readonly InputFile[] {
    if (input === "run") return [];
    return input === "own" ? pastedFiles(this.pasted.text) : (loadedSample(input) ?? []);
  }
}

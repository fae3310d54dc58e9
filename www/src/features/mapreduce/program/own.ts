// The user's own program. Its code, language and Hadoop settings are one draft, whose text is their JSON. So they are
// saved, set aside and restored together.

import { languageOf, type Program } from "@splitbrain/shared/jobs/language.js";
import { EXAMPLES, PLAIN_WORD_COUNT } from "@splitbrain/shared/jobs/programs.js";
import type { Draft } from "../../../ui/drafts/draft.js";
import type { Description } from "../../../ui/drafts/status.js";
import { type Aside, DraftStorage } from "../../../ui/drafts/storage.js";
import { draftAt } from "../../../ui/drafts/store.js";
import { OWN_PROGRAM } from "../job-draft.js";
import { optionsKey, storedChoicesIn } from "../stored-draft.js";
import { LANGUAGES } from "./language.js";

export interface ProgramVersion extends Program {
  /** Hadoop's settings, as the user has typed them. */
  readonly settings: string;
}

const ORIGINAL: ProgramVersion = { code: EXAMPLES[0]?.code ?? "", language: "javascript", settings: "" };

/** The order of the fields is fixed, because a draft compares its versions as texts. */
const textOf = ({ code, language, settings }: ProgramVersion): string => JSON.stringify({ code, language, settings });

export const versionIn = (text: string): ProgramVersion => JSON.parse(text);

export function describeVersion(text: string): Description {
  const { code, language, settings } = versionIn(text);
  const hasSettings = settings.trim() !== "";
  return {
    text: code,
    file: language === "python" ? "program.py" : "program.js",
    kind: hasSettings ? `${LANGUAGES[language]} with Hadoop settings` : LANGUAGES[language],
    appendix: hasSettings ? `Hadoop settings:\n${settings}` : undefined,
  };
}

export class OwnProgram {
  readonly draft: Draft;
  /** Code that the page or a file has supplied. It is not the user's work, so it need not be set aside. */
  readonly supplied = new Set([PLAIN_WORD_COUNT, ...EXAMPLES.map(({ code }) => code)]);
  #parsed = { text: "", version: ORIGINAL };

  constructor(scope: string) {
    const storage = new ProgramStorage(scope);
    this.draft = draftAt(storage.codeKey, undefined, storage);
    this.draft.original = textOf(ORIGINAL);
  }

  get version(): ProgramVersion {
    const { text } = this.draft;
    if (text !== this.#parsed.text) this.#parsed = { text, version: versionIn(text) };
    return this.#parsed.version;
  }

  /** Takes what the user has typed or chosen. */
  edit(change: Partial<ProgramVersion>): void {
    this.draft.edit(textOf({ ...this.version, ...change }));
  }

  /** Takes another version. The present one is set aside if the user would lose code or settings of their own. */
  replace(next: ProgramVersion): void {
    const { code, settings } = this.version;
    const losesCode = code.trim() !== "" && !this.supplied.has(code);
    const losesSettings = settings.trim() !== "" && settings !== next.settings;
    this.draft.replace(textOf(next), undefined, losesCode || losesSettings);
  }
}

/** Stores each part of the draft under its own key, which is where stored drafts have their code and language. */
class ProgramStorage extends DraftStorage {
  readonly codeKey: string;
  readonly #keys: readonly string[];

  constructor(private readonly scope: string) {
    super(() => localStorage);
    this.codeKey = `splitbrain.job-program/${scope}`;
    this.#keys = [this.codeKey, `splitbrain.job-language/${scope}`, `splitbrain.job-settings/${scope}`];
  }

  override read(): string | null {
    const [code, language, settings] = this.#keys.map((key) => this.readEntry(key));
    const text = storedText(code ?? ORIGINAL.code, language, settings ?? this.#settingsInStoredOptions());
    return text === textOf(ORIGINAL) ? null : text;
  }

  override write(_key: string, text: string | null): boolean {
    const { code, language, settings } = text === null ? ORIGINAL : versionIn(text);
    const parts = [code === ORIGINAL.code ? null : code, language, settings];
    const before = this.#keys.map((key) => this.readEntry(key));
    const refused = this.#keys.findIndex((key, i) => !this.writeEntry(key, parts[i] ?? null));
    // Full storage must not leave one version's code with another's settings. In reverse order, each part fits again.
    for (const [i, key] of [...this.#keys.entries()].reverse())
      if (i < refused) this.writeEntry(key, before[i] ?? null);
    return refused < 0;
  }

  override asides(key: string): Aside[] {
    return super
      .asides(key)
      .map(({ fields, ...aside }) => ({ ...aside, text: storedText(aside.text, fields?.language, fields?.settings) }));
  }

  override addAside(key: string, aside: Aside): boolean {
    const { code, ...fields } = versionIn(aside.text);
    return super.addAside(key, { ...aside, text: code, fields });
  }

  /** An older stored draft has its settings only among the job's options. */
  #settingsInStoredOptions(): string | undefined {
    return storedChoicesIn(this.readEntry(optionsKey(this.scope)))?.settings?.[OWN_PROGRAM];
  }
}

/** Returns the text of a stored version. The language is guessed only if an earlier release has stored none. */
function storedText(code: string, language: unknown, settings: unknown): string {
  return textOf({
    code,
    language: language === "python" || language === "javascript" ? language : languageOf({ code }),
    settings: typeof settings === "string" ? settings : "",
  });
}

// What the user keeps of a counterexample: its link, and a story that is its regression test.

import { join, parse } from "node:path";
import type { SearchFind, SmallRun } from "@splitbrain/shared/internal/extras.js";
import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { nameOf } from "../../io/input.js";
import { hashOf, OutputFolder } from "../../io/output.js";
import { quoted } from "../shell.js";
import type { Options } from "./options.js";

export interface Counterexample {
  readonly seed: number;
  readonly property: string;
  /** A sentence for each event of the shrunk run; without one, only the reason of the violation. */
  readonly events: readonly string[];
  /** Why the run is not shrunk. It then has no test. */
  readonly notShrunk: string | null;
  /** Null if the run is too long for a link. It is then in the file `savedRun`. */
  readonly link: string | null;
  readonly savedRun: string | null;
  readonly test: { readonly file: string; readonly command: string } | null;
}

/** Throws `UsageError` if no counterexample could be saved. It changes nothing. */
export const checkOutput = ({ out }: Options): void => new OutputFolder(out, () => false).check([]);

/** `small` is the shrunk run, or why there is none. */
export async function saveCounterexample(
  { seed, property, why, script: found }: SearchFind,
  small: SmallRun | string,
  options: Options,
): Promise<Counterexample> {
  const savedRun = typeof small === "string" ? found : small.script;
  const link = await encode(savedRun).then(
    (code) => `${options.base}${PREFIX}${code}`,
    () => null,
  );
  const kept = { seed, property, link, savedRun: link === null ? save(savedRun, "run.json", options) : null };
  if (typeof small === "string") return { ...kept, events: [why], notShrunk: small, test: null };
  const file = save(small.regression, "story.txt", options);
  const command = `splitbrain story ${quoted(file)} --protocol ${quoted(options.source.name)}`;
  return { ...kept, events: small.beats, notShrunk: null, test: { file, command } };
}

/**
 * Writes a file, and returns its path. The name comes from the contents, so the test of one bug never replaces that of
 * another. If the user has edited that file, the name gets a number.
 */
function save(text: string, ending: string, { source, out }: Options): string {
  const folder = new OutputFolder(out, (contents) => String(contents) === text);
  const stem = `${parse(nameOf(source.name)).name.replaceAll(/[^\p{L}\p{N}_]+/gu, "-")}-${hashOf(text).slice(0, 8)}`;
  const taken = folder.names();
  for (let copy = 1; ; copy++) {
    const name = `${stem}${copy > 1 ? `-${copy}` : ""}.${ending}`;
    if (!taken.includes(name)) return folder.write(name, text);
    if (folder.adopt([name]).length > 0) return join(out, name);
  }
}

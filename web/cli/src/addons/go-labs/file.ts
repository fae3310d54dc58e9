// `splitbrain file`: writes the file that a student's lab needs beside it.

import { existsSync } from "node:fs";
import { buildCommands } from "@splitbrain/go-host/runtime/refusal.js";
import type { Arguments } from "../../arguments.js";
import { type Outcome, UsageError } from "../../command.js";
import { outputFile } from "../../io/output.js";
import { labIn } from "./repository.js";
import { HOST_FILE, RAFT } from "./table.js";

/**
 * Writes splitbrain_test.go for the lab in the current folder, or for Raft if that is no lab's folder. Refuses to
 * overwrite a file.
 */
export function run({ operands }: Arguments<"file">): Outcome {
  if (operands.length > 0)
    throw new UsageError(`“splitbrain file” takes no “${operands.join(" ")}”. Run it in the folder of your lab.`);
  if (existsSync(HOST_FILE))
    throw new UsageError(`There is a file ${HOST_FILE} here already. Delete it to get a new one.`);
  const { name, hostFiles } = labIn(".") ?? RAFT;
  const text = hostFiles[HOST_FILE];
  if (text === undefined)
    throw new UsageError(`The lab ${name} needs no file: it is checked by its own tests. Type “splitbrain test .”.`);
  outputFile(HOST_FILE, () => false)(text);
  const { posix, powerShell } = buildCommands(`${name}.wasm`);
  return {
    lines: [`${HOST_FILE} is written. Now type:`, "", `  ${posix}`, "", "In PowerShell:", "", `  ${powerShell}`],
    exitCode: 0,
  };
}

// `splitbrain play`: serves the page that is in the package.

import { errorText } from "@splitbrain/shared/format.js";
import { announce } from "../../../../tools/serve.mjs";
import type { Arguments } from "../arguments.js";
import { interruption, type Outcome, UsageError } from "../command.js";
import { print } from "../io/terminal.js";
import { PAGE, pageModules } from "../page.js";

/** Serves the page and prints its address. It ends when the process is interrupted. */
export async function run({ values, operands }: Arguments<"play">): Promise<Outcome> {
  if (operands.length > 0) throw new UsageError(`“splitbrain play” takes no file. Open ${operands[0]} in the page.`);
  const exitCode = interruption();
  const asTyped = (name: string, value: string | number) => `--${name} ${value}`;
  // `announce` starts the server.
  const lines = await announce(PAGE, values.port, values.host, asTyped, pageModules()).catch((error: unknown) => {
    throw new UsageError(errorText(error));
  });
  await print(lines);
  return { lines: [], exitCode: await exitCode };
}

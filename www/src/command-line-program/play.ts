// `splitbrain play`: serves the page that is in the package.

import { fileURLToPath } from "node:url";
import { announce } from "../../../tools/serve.mjs";
import { errorText } from "../parse-and-format/format.js";
import { interruption, Misuse, type Outcome, parsed, text } from "./command.js";

const PAGE = fileURLToPath(new URL("../page", import.meta.url));

/**
 * Serves the page at the host and port in the command-line arguments `args`, until the process is interrupted. The text of the outcome is
 * empty, because `announce` prints the address.
 */
export async function run(args: readonly string[]): Promise<Outcome> {
  const { values, positionals } = parsed(args, { port: text, host: text });
  if (positionals.length > 0) throw new Misuse(`“splitbrain play” takes no file. Open ${positionals[0]} in the page.`);
  const { port = "8080", host = "127.0.0.1" } = values;
  // `announce` starts the server. The callback formats an option for its error messages.
  await announce(PAGE, port, host, (name, value) => `--${name} ${value}`).catch((error: unknown) => {
    throw new Misuse(errorText(error));
  });
  return { text: "", exitCode: await interruption() };
}

// What the tests of the hosts share: their example sites, their servers, and waiting.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { whenOver } from "../embedding/support/reader.mjs";

export const example = (name) => fileURLToPath(new URL(name, import.meta.url));

/**
 * Starts a server in `folder`, and returns the address that it prints. The folder is also the home, so no settings of
 * the user apply.
 */
export function startServer(program, words, folder, variables = {}) {
  const env = { PATH: process.env.PATH, HOME: folder, NO_COLOR: "1", ...variables };
  const server = spawn(program, words, { cwd: folder, env });
  const ended = once(server, "exit");
  whenOver(() => server.kill() && ended);
  return new Promise((found, failed) => {
    let output = "";
    for (const input of [server.stdout, server.stderr])
      createInterface({ input }).on("line", (line) => {
        output += `${line}\n`;
        const address = /http:\/\/127\.0\.0\.1:\d+\/(\w+\/)*/.exec(line);
        if (address) found(address[0]);
      });
    ended.then(() => failed(new Error(`${program} has ended:\n${output}`)), failed);
  });
}

/** Repeats `check` until it does not throw, for about a minute at most, and returns its result. */
export async function eventually(check) {
  for (let attempt = 0; attempt < 300; attempt++) {
    try {
      return await check();
    } catch {
      await setTimeout(200);
    }
  }
  return check();
}

// The commands of an author's text: `beat 3`, `crash leader`. A command moves in time (`TIME`), is about the program of a protocol
// (`PROGRAM`), or is a deed of the scenario language.

import type { Action } from "splitbrain";
import type { Connection } from "../connection/connection.js";
import { extras } from "../connection/extras.js";
import { linkOf } from "../shell/address.js";
import { STORY } from "../view-model/share.js";
import { type Host, loadProtocol, open } from "./opening.js";

/**
 * Runs a command: one of `TIME` or `PROGRAM`, or an action such as `crash leader`, after which the run plays. Throws a helpful error
 * for a wrong command.
 */
export async function command(host: Host, text: string): Promise<void> {
  const { connection, page } = host;
  const [, word = "", rest = ""] = /^(\S*)\s*(.*)$/s.exec(text.trim()) ?? [];
  if (PROGRAM.includes(word)) return (await loadProtocol()).steerProgram(host, word, rest);
  switch (word) {
    case "play":
      if (!connection.playing) connection.toggle();
      return;
    case "pause":
      return connection.pause();
    case "step":
      return connection.step();
    case "back":
      return connection.stepBack();
    case "skip": {
      const [, amount, unit] = /^(\d+(?:\.\d+)?) ?(ms|s)$/.exec(rest) ?? [];
      if (!amount) throw new Error("Say how much time to skip, as in: skip 2 s, or skip 500 ms.");
      return connection.seek((connection.view?.now ?? 0) + Math.round(Number(amount) * (unit === "s" ? 1e6 : 1e3)));
    }
    case "open":
      // In a link a space stands for a hyphen. A story's own text has several lines.
      return open(host, linkOf(rest.includes("\n") ? rest : rest.replaceAll(" ", "-")));
    case "beat":
      // An edit of the program has ended the story. The reader's text stays in the editor.
      if (!connection.story && connection.view?.config.protocol && page.link.startsWith(STORY))
        await open(host, page.link);
      if (!connection.story) throw new Error("No story is open here, so it has no beats.");
      return connection.story.seek(Number(rest));
    default:
      await connection.arrive();
      // A server that boots at this very moment has yet to set its timers.
      if (word === "fire" || word === "postpone") await connection.seek(connection.view?.now ?? 0);
      await connection.enact(...(await actsOf(connection, text, word)));
      // The reader should see what the deed causes.
      connection.play();
  }
}

const TIME = ["beat", "play", "pause", "step", "back", "skip", "open"];
const PROGRAM = ["change", "restore", "rerun", "find", "show"];

/** Translates a command such as `crash leader` into actions. If its first `word` is unknown, the error lists all commands. */
async function actsOf(connection: Connection, text: string, word: string): Promise<Action[]> {
  if (connection.programs === "run") await extras.allowPrograms();
  try {
    return await extras.acts(await connection.script(), text);
  } catch (error) {
    const deeds = (await extras.language()).find(({ title }) => title === "Deeds")?.entries ?? [];
    const words = new Set(deeds.map(({ example }) => example.split(" ", 1)[0] ?? ""));
    if (words.has(word)) throw error;
    // The language's own answer lists what only a story can say, and none of the words of time.
    const own = connection.view?.config.protocol ? [...TIME, ...PROGRAM] : TIME;
    throw new Error(`“${word}” is no command. Use ${[...new Set([...own, ...words])].join(", ")}.`);
  }
}

// The commands of an author's text: `beat 3`, `crash leader`. A command either moves in time (`TIME`), or is a deed of the scenario language.

import type { Action } from "splitbrain";
import type { Connection } from "../engine/connection.js";
import { extras } from "../engine/extras.js";
import { linkOf, openLink } from "../shell/address.js";

/**
 * Runs a command: one of `TIME`, or an action such as `crash leader`, after which the run plays. Throws a helpful error for a wrong
 * command.
 */
export async function command(connection: Connection, text: string): Promise<void> {
  const [, word = "", rest = ""] = /^(\S*)\s*(.*)$/s.exec(text.trim()) ?? [];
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
    case "open":
      // In a link a space stands for a hyphen. A story's own text has several lines.
      return openLink(connection, linkOf(rest.includes("\n") ? rest : rest.replaceAll(" ", "-")));
    case "beat":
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

const TIME = ["beat", "play", "pause", "step", "back", "open"];

/** Translates a command such as `crash leader` into actions. If its first `word` is unknown, the error lists all commands. */
async function actsOf(connection: Connection, text: string, word: string): Promise<Action[]> {
  try {
    return await extras.acts(await connection.script(), text);
  } catch (error) {
    const deeds = (await extras.language()).find(({ title }) => title === "Deeds")?.entries ?? [];
    const words = new Set(deeds.map(({ example }) => example.split(" ", 1)[0] ?? ""));
    if (words.has(word)) throw error;
    // The language's own answer lists what only a story can say, and none of the words of time.
    throw new Error(`“${word}” is no command. Use ${[...new Set([...TIME, ...words])].join(", ")}.`);
  }
}

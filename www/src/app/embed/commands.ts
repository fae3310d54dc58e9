// The commands of an author's text, such as `beat 3` and `crash leader`.

import type { Action } from "@splitbrain/shared/internal/engine.js";
import { STORY } from "@splitbrain/shared/link.js";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { splitbrain } from "../../engine/extras.js";
import { allowProgramsIn } from "../../engine/interpreters.js";
import { unknownWord } from "../../engine/unknown-word.js";
import { isJson } from "../../model/places.js";
import { linkOf } from "../shell/address.js";
import { type Host, loadProtocol, open } from "./opening.js";
import { checkPicture, showPicture } from "./picture.js";

/**
 * Runs a command: one of `COMMON_COMMANDS`, `JOB_COMMANDS` or `PROGRAM_COMMANDS`, or an action such as `crash leader`,
 * after which the run plays. Throws a helpful error for a wrong command.
 */
export async function command(host: Host, text: string): Promise<void> {
  const { connection, workspace } = host;
  const [word, rest] = wordsOf(text);
  if (PROGRAM_COMMANDS.includes(word)) return (await loadProtocol()).runProgramCommand(host, word, rest);
  switch (word) {
    case "play":
      // Unlike `play`, `toggle` plays a story only to its next stop or question.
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
      return open(host, linkAfterOpen(rest));
    case "picture":
      await showPicture(workspace, rest);
      return checkPicture(workspace);
    case "follow":
      return (await loadJobs(connection)).follow(connection, rest);
    case "run":
      return (await loadJobs(connection)).run(connection, rest);
    case "beat":
    case "next":
    case "previous":
      // An edit of the program has ended the story. The reader's text stays in the editor.
      if (!connection.story && connection.view?.config.protocol && workspace.link.startsWith(STORY))
        await open(host, workspace.link);
      if (!connection.story) throw new Error("No story is open here, so it has no stops.");
      return word === "beat"
        ? connection.story.seek(Number(rest))
        : moveByOneStop(connection, word === "next" ? 1 : -1);
    default:
      return actAndPlay(connection, text, word);
  }
}

/** Carries out a command such as `crash leader`, and plays, so that the reader sees what it causes. */
async function actAndPlay(connection: Connection, text: string, word: string): Promise<void> {
  const playback = connection.deferPlayback();
  // If the run is still playing towards a stop, jump there first.
  await connection.arrive();
  // A server that boots at this very moment has yet to set its timers.
  if (word === "fire" || word === "postpone") await connection.seek(connection.view?.now ?? 0);
  // `actUnchecked` applies the actions even if the story's task would not allow them to the reader.
  await connection.actUnchecked(...(await parseActions(connection, text, word)));
  playback.play();
}

/** Goes to the next or the previous stop, if the story has one. */
async function moveByOneStop(connection: Connection, direction: 1 | -1): Promise<void> {
  // The run may still be playing towards the stop of an earlier command.
  await connection.arrive();
  const { story, view } = connection;
  if (!story || !view) return;
  const index = story.stopAt(view) + direction;
  if (story.stops[index]) await story.seek(index + 1);
}

/** Returns the first word of a command, and the rest. */
export function wordsOf(command: string): [word: string, rest: string] {
  const [, word = "", rest = ""] = /^(\S*)\s*(.*)$/s.exec(command.trim()) ?? [];
  return [word, rest];
}

/** In a link a space stands for a hyphen. A story's own text, which has several lines, and a saved run keep theirs. */
export const linkAfterOpen = (rest: string): string =>
  linkOf(rest.includes("\n") || isJson(rest) ? rest : rest.replaceAll(" ", "-"));

const COMMON_COMMANDS = ["beat", "next", "previous", "play", "pause", "step", "back", "skip", "open", "picture"];
const JOB_COMMANDS = ["run", "follow"];
export const PROGRAM_COMMANDS = ["change", "restore", "rerun", "find", "show"];

async function loadJobs(connection: Connection) {
  if (!connection.view?.config.workers)
    throw new Error('This cluster has no workers. Give its element panel="mapreduce", or a story with a job.');
  return tracked(import("./jobs.js"));
}

/**
 * Translates a command such as `crash leader` into actions. If its first `word` is unknown, the error offers
 * the nearest command.
 */
async function parseActions(connection: Connection, text: string, word: string): Promise<Action[]> {
  const savedRun = await connection.savedRun();
  // `acts` replays the run in another worker, to find out what a word such as `leader` means at this moment. If the run
  // has user code that may run, that worker first needs its interpreter.
  if (connection.programs === "run") await allowProgramsIn(splitbrain, savedRun);
  try {
    return await splitbrain.acts(savedRun, text, connection.programs === "run");
  } catch (error) {
    // One chapter of the scenario language lists the actions. The first word of each example is its command.
    const chapters = (await splitbrain.language()).map(({ entries }) => entries);
    const actionEntries = chapters.find((entries) => entries.some(({ example }) => example.startsWith("crash "))) ?? [];
    const actionWords = new Set(actionEntries.map(({ example }) => example.split(" ", 1)[0] ?? ""));
    if (actionWords.has(word)) throw error;
    // The parser's error would list keywords that only a story may use, and would omit our own commands.
    const config = connection.view?.config;
    const otherCommands = [
      ...COMMON_COMMANDS,
      ...(config?.protocol ? PROGRAM_COMMANDS : config?.workers ? JOB_COMMANDS : []),
    ];
    throw await unknownWord("a command", word, [...otherCommands, ...actionWords]);
  }
}

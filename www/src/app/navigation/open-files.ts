// Takes each dropped file to its place.

import { encode, STORY } from "@splitbrain/shared/link.js";
import { beginsSavedRun, jobIn, raftIn, taskIn } from "@splitbrain/shared/saved-run.js";
import { tracked } from "../../engine/clock.js";
import { isDrawnFile } from "../../features/addons/histories/drawn/file.js";
import { addressOf, PLACES, placeFor } from "../../model/places.js";
import { droppedHistories, droppedPrograms, type Inbox } from "../../ui/files/drops.js";
import { kindOf } from "../../ui/files/kind.js";
import { LIMITS } from "../../ui/files/limits.js";
import { isJavaScript, listDropped, programAmong } from "../../ui/files/listing.js";
import { type RunFile, readText } from "../../ui/files/read.js";
import type { Page } from "../page.js";
import { linkOf, openLink } from "../shell/address.js";
import { loadWorkshop } from "../shell/load-later.js";

export const loadLogs = () => tracked(import("../../features/addons/server-logs/view.js"));

export async function openFiles(
  page: Page,
  files: readonly File[],
  entries: (FileSystemEntry | null)[],
): Promise<void> {
  await page.workspace?.opener.closeSubmission();
  const isAtJobs = page.route?.place === "mapreduce";
  const isForJob = isAtJobs ? await isJobInput(files) : await hasProgram(page, files, entries);
  if (isForJob) {
    const inputLoader = await tracked(import("../../features/mapreduce/input/input-loader.js"));
    const { connection } = isAtJobs ? page : await page.visit("mapreduce");
    return inputLoader.inputLoaderOf(connection).drop(files, entries);
  }

  const kinds = await Promise.all(files.map(kindOf));
  const [first] = files;
  if (first && files.length === 1) {
    if (kinds[0] === "run") return openRunFile(page, { file: first, text: await readText(first, LIMITS.run) });
    if (kinds[0] === "story") return openStory(page, first);
    if (kinds[0] === "protocol") return openProgram(page, first);
    if (kinds[0] === "log" && (await isDrawnFile(first))) return deliver(page, files, droppedHistories, "histories");
  }

  const forLabs = files.filter((_, i) => kinds[i] === "lab" || kinds[i] === "run");
  if (forLabs.length > 0) {
    await deliver(page, forLabs, droppedPrograms, "labs");
    if (forLabs.length < files.length)
      page.connection.showNotice("Only programs and saved runs were opened. To open the other files, drop them alone.");
  } else if (kinds.includes("history") && !kinds.includes("log")) {
    await deliver(page, files, droppedHistories, "histories");
  } else {
    await page.router.go(PLACES.logs.address);
    const logs = await loadLogs();
    await logs.receive(files, "", entries);
  }
}

/** Returns true unless the files are a single saved run or program. A job can read any other file. */
async function isJobInput([first, second]: readonly File[]): Promise<boolean> {
  if (!first || second) return true;
  const head = await first
    .slice(0, 64)
    .text()
    .catch(() => "");
  const isProgram = isJavaScript(first);
  // In UTF-16, every other byte of these characters is zero.
  const isSavedRun = beginsSavedRun(head.replaceAll("\0", ""));
  return !isProgram && !isSavedRun;
}

/**
 * Returns true if a job's program is among the files. A folder of logs or of a lab often has a Python file too, so a place
 * that reads such folders does not look into them.
 */
async function hasProgram(
  { route }: Page,
  files: readonly File[],
  entries: (FileSystemEntry | null)[],
): Promise<boolean> {
  const keepsFolders = ["logs", "histories", "labs"].includes(route?.place ?? "");
  const candidates = keepsFolders ? files : (await listDropped(files, entries)).sources;
  const programFiles = await programAmong(candidates);
  return programFiles.length > 0;
}

async function deliver(page: Page, files: readonly File[], inbox: Inbox, place: "labs" | "histories"): Promise<void> {
  await page.router.go(PLACES[place].address);
  inbox.files = files;
  inbox.arrived();
}

/**
 * Opens a saved run in the place that fits it. A run of a user's program goes to the Go labs, which ask for that
 * program.
 */
export async function openRunFile(page: Page, { file, text }: RunFile): Promise<void> {
  await page.workspace?.opener.closeSubmission();
  if (raftIn(text) || jobIn(text)) return deliver(page, [file], droppedPrograms, "labs");
  if (taskIn(text) !== undefined) return openSolution(page, text);
  const { connection } = await page.visit(placeFor(text));
  await connection.openSavedRun(text);
}

/** A solution opens under its task, as its link does. One that is too long for a link has no address. */
async function openSolution(page: Page, text: string): Promise<void> {
  const code = await encode(text).catch(() => null);
  if (code !== null) await page.router.go(STORY + code);
  else await openLink((await page.visit("lesson")).connection, linkOf(text));
}

async function openStory(page: Page, file: File): Promise<void> {
  const text = await readText(file, LIMITS.story);
  await page.router.go(STORY + (await encode(text)));
}

async function openProgram(page: Page, file: File): Promise<void> {
  if (page.route?.place === "mapreduce") {
    const { connection } = page;
    const programFile = await tracked(import("../../features/mapreduce/program/file.js"));
    await programFile.openProgramFile(connection, file);
    return page.router.go(addressOf({ place: "mapreduce", picture: "program" }));
  }

  // At the histories, a JavaScript file is more likely a model.
  if (page.route?.place === "histories")
    return page.connection.showNotice(
      `To use ${file.name} here, open it from the editor. To run it as a protocol, drop it on another place.`,
    );

  const [{ connection }, workshop] = await Promise.all([page.visit("protocol"), loadWorkshop()]);
  await workshop.openFile(connection, file);
}

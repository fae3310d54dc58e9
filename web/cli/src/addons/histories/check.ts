// `splitbrain check`: checks whether a history is linearizable, or hands files that are no history to the checker of
// logs. A worker searches, so that this thread can show the progress and take a signal.

import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { decodeFile, decodeLossy, markedEncoding, withLineFeeds } from "@splitbrain/shared/decode.js";
import { count } from "@splitbrain/shared/format.js";
import { beginsHistory, hasLogField } from "@splitbrain/shared/history-start.js";
import {
  History,
  type HistoryModel,
  type HistoryOptions,
  type HistoryReport,
  isDrawnHistory,
  sizeLimits,
} from "@splitbrain/shared/internal/extras.js";
import { isOutOfMemory } from "@splitbrain/shared/trap.js";
import type { Arguments } from "../../arguments.js";
import { interruption, type Outcome, oneFile, UsageError, wholeNumber } from "../../command.js";
import { declarationOf, OF_HISTORIES, OF_LOGS } from "../../commands/table.js";
import { loadEngine } from "../../engine.js";
import { forEngine, isPlainUtf8, namedEncoding, orNamedRefusal } from "../../io/encoding.js";
import {
  isFolder,
  joinedUnlessSingle,
  type Limit,
  nameOf,
  readBytes,
  readStart,
  readText,
  refuseOversized,
  STANDARD_INPUT,
  sizeOf,
} from "../../io/input.js";
import { outputFile } from "../../io/output.js";
import { Progress } from "../../io/progress.js";
import { printNote } from "../../io/terminal.js";
import { readUnpacked } from "../gzip.js";
import { isDrawing, signedDrawing } from "../recognisers.js";
import { listLogs, maxLog, startOf } from "../server-logs/log-files.js";
import { checkLogs, hasFacts } from "../server-logs/logs.js";
import { searchHint } from "../workshop/hint.js";
import type { Refusal, Task, WorkerMessage } from "./worker.js";

const WORKER = new URL("./check-worker.js", import.meta.url);
const EXIT_CODES = { yes: 0, no: 1, undecided: 2 };
/** So many bytes at the start of a large file decide whether it is a history. */
const SAMPLE = 1 << 20;
const SPACE = 0x20;
const LETTER = 0x78;

type Values = Arguments<"check">["values"];

const maxHistory = (): Limit => ({ of: "a history", bytes: sizeLimits().history });

/** Checks the history or the logs that the arguments name. Exit code: 0 holds, 1 broken, 2 undecided. */
export async function run({ values, given, operands }: Arguments<"check">): Promise<Outcome> {
  const [forHistory, forLogs] = [OF_HISTORIES, OF_LOGS].map((group) =>
    given.find((name) => declarationOf("check").options[name]?.group === group),
  );
  if (forHistory && forLogs)
    throw new UsageError(`--${forHistory} is for a history, and --${forLogs} is for logs: use one of them.`);
  if (forLogs && operands.length === 0)
    throw new UsageError("Which logs? Name their files, as in “splitbrain check s1.log s2.log s3.log”.");
  loadEngine();
  if (forLogs) {
    const otherwise = `--${forLogs} is for the logs of Raft servers, and no line of such a log was found.`;
    return checkLogs(listLogs(operands), values, otherwise);
  }
  if (
    !forHistory &&
    operands.some((path) => path !== STANDARD_INPUT && isFolder(path) && clientFiles(path).length === 0)
  )
    return checkLogs(
      listLogs(operands),
      values,
      `${operands.join(", ")}: there is no log in a known format, and no */operations.json, as a report of etcd has.`,
    );
  if (!forHistory && operands.length > 1) {
    const files = listLogs(operands);
    const otherwise = `One history at a time: “${operands.slice(1).join(" ")}” is too much.`;
    // Scripts give --json with a Jepsen log among the logs of its servers.
    const [first] = files;
    if (!values.json && first && !first.isInFolder) {
      first.bytes = readUnpacked(first.path, maxLog());
      if (!isLargeJsonLog(first.bytes) && isHistory(first.bytes)) throw new UsageError(otherwise);
    }
    return checkLogs(files, values, otherwise);
  }

  const file = oneFile(operands, "history", "check history.edn");
  const name = nameOf(file);
  const bytes = readHistory(file, !forHistory);
  const unknownExport = `${name} is no history, and none of its lines is in a known log format.`;
  if (!forHistory && isLargeJsonLog(bytes)) return checkLogs([{ path: file, bytes }], values, unknownExport);
  // The manual promises that --json reads a file with both as a log.
  if (values.json && !forHistory && isHistoryAndLog(bytes)) {
    printNote([`${name} is read as the log of Raft servers. To check the history in it, add --nil absent.`]);
    return checkLogs([{ path: file, bytes }], values, `${name} has no line of a Raft server.`);
  }
  const checked =
    bytes.length > maxHistory().bytes
      ? { refusal: "it is too large for a history", bytes }
      : await checkHistory(name, bytes, values);
  if (!("refusal" in checked)) return checked;
  const hint = searchHint(file);
  if (hint && !forHistory && !hasFacts(checked.bytes))
    throw new UsageError(`${name} is neither a history nor a log. ${hint}`);
  const refusal = `${name}: ${checked.refusal}`;
  // The faults in a history, such as `:crash`, sound like lines of a log, but patterns for them would not help.
  const start = startOf(checked.bytes);
  const looksLikeHistory = beginsHistory(start) || isDrawnHistory(start);
  // A log may have bytes that are not text. A history with them must not pass as the log that it also is.
  const isUndecoded = checked.bytes.length <= maxHistory().bytes && !isPlainUtf8(checked.bytes);
  if (isUndecoded && (forHistory || looksLikeHistory || isHistory(checked.bytes)))
    orNamedRefusal(name, () => decodeFile(checked.bytes, namedEncoding()));
  if (forHistory || (looksLikeHistory && !hasFacts(checked.bytes))) throw new UsageError(refusal);
  const files = [{ path: file, bytes: checked.bytes }];
  if (hasLogField(start)) return checkLogs(files, values, unknownExport);
  const neither = `${name} is neither a history nor logs in a known format. Read as a history: ${checked.refusal}`;
  return checkLogs(files, values, refusal, neither);
}

/**
 * Returns true for much JSON without a sign of a history. An export can be a single value, which that parser would hold
 * in memory as a tree.
 */
function isLargeJsonLog(bytes: Uint8Array): boolean {
  const start = bytes.length < SAMPLE ? "" : startOf(bytes, SAMPLE);
  return /^[\s[]*\{\s*"/.test(start) && !/":?(invoke|called|nemesis|Input|History)"/i.test(start);
}

const clientFiles = (folder: string): string[] =>
  readdirSync(folder)
    .sort()
    .map((client) => join(folder, client, "operations.json"))
    .filter(existsSync);

/**
 * Reads a file, or joins the files of all clients in the folder of a report of etcd. A log can be larger than a
 * history.
 */
function readHistory(path: string, mayBeLog: boolean): Uint8Array<ArrayBuffer> {
  if (path === STANDARD_INPUT || !isFolder(path)) {
    const isTooLarge = path !== STANDARD_INPUT && sizeOf(path) > maxHistory().bytes;
    const isLog = mayBeLog && (!isTooLarge || mayBeginLog(readStart(path, SAMPLE)));
    return readUnpacked(path, isLog ? maxLog() : maxHistory());
  }
  const files = clientFiles(path);
  if (files.length === 0)
    throw new UsageError(`${path} is a folder without */operations.json, as a report of etcd has: name a file.`);
  const size = files.reduce((sum, file) => sum + sizeOf(file), 0);
  refuseOversized(path, size, maxHistory());
  return joinedUnlessSingle(files.map((file) => forEngine(readBytes(file, maxHistory()))));
}

/** Returns true if the start of a file is a log in JSON, or lines of text that are no history. */
function mayBeginLog(start: Uint8Array): boolean {
  if (isLargeJsonLog(start)) return true;
  try {
    const text = withLineFeeds(decodeLossy(start));
    const lines = text.slice(0, text.lastIndexOf("\n") + 1);
    return lines !== "" && !/^\s*[[(]\s*\{/.test(lines) && !isHistory(new TextEncoder().encode(lines));
  } catch (error) {
    if (isOutOfMemory(error)) throw error;
    return false;
  }
}

/** Only Jepsen's text format can have other lines between its events, so the formats in brackets are not read twice. */
function isHistoryAndLog(bytes: Uint8Array): boolean {
  const isInBrackets = /^\s*(\{|[[(]\s*\{)/.test(String.fromCharCode(...bytes.subarray(0, 64)));
  return !isInBrackets && isHistory(bytes) && hasFacts(bytes);
}

/** Returns true if the bytes are a history with operations. A Jepsen log can also have lines of Raft. */
function isHistory(bytes: Uint8Array): boolean {
  try {
    return History.open(withTextOnly(bytes), {}).operations().length > 0;
  } catch (error) {
    if (isOutOfMemory(error)) throw error;
    return false;
  }
}

/** Replaces what the engine would refuse by ASCII. The result tells the kind of a file, but must get no verdict. */
function withTextOnly(bytes: Uint8Array): Uint8Array {
  if (isPlainUtf8(bytes) || markedEncoding(bytes)?.startsWith("utf-16")) return bytes;
  return bytes.map((byte) => (byte >= 0x80 ? LETTER : byte || SPACE));
}

/** Checks a history, or returns why that cannot be done. */
async function checkHistory(file: string, bytes: Uint8Array<ArrayBuffer>, values: Values): Promise<Outcome | Refusal> {
  const { model, initial, nil, key, time, ignore, memory, steps, porcupine } = values;
  if (nil !== "absent" && nil !== "unknown") throw new UsageError(`--nil is absent or unknown, not “${nil}”.`);
  const task: Task = {
    options: {
      model: model as HistoryModel | undefined,
      initial,
      nilIsUnknown: nil === "unknown",
      key,
      time,
      ignore,
      values: values.values as HistoryOptions["values"],
      memory: Math.min(wholeNumber("memory", memory), 2 ** 32),
    },
    // `--model` names a built-in model, or a JavaScript file with the user's own.
    code: model && /\.[cm]?js$|^-$/i.test(model) ? readText(model) : undefined,
    steps: wholeNumber("steps", steps),
    draws: porcupine !== undefined,
    bytes,
  };
  const writeDrawing = porcupine === undefined ? undefined : outputFile(porcupine, isDrawing);

  const progress = new Progress(`reading ${file}`);
  const reportOrExitCode = await Promise.race([checkInWorker(task, progress), interruption()]).finally(() =>
    progress.end(),
  );
  if (typeof reportOrExitCode === "number")
    return {
      lines: [`undecided: interrupted (${progress.line})`],
      json: { kind: "history", file, verdict: "undecided", interrupted: true },
      exitCode: reportOrExitCode,
    };
  if ("refusal" in reportOrExitCode) return reportOrExitCode;
  const { text, drawing, ...fields } = reportOrExitCode;
  writeDrawing?.(signedDrawing(drawing ?? ""));
  // The engine has escaped the line breaks in the user's values.
  const lines = text.trimEnd().split("\n");
  return { lines, json: { kind: "history", file, ...fields }, exitCode: EXIT_CODES[fields.verdict] };
}

const checkInWorker = (task: Task, progress: Progress): Promise<HistoryReport | Refusal> =>
  new Promise((resolve, reject) => {
    // A refusal waits for the worker's end, so that its memory is free before the file is read as a log.
    let refusal: Refusal | undefined;
    // With `stderr`, what the engine prints when it fails does not reach the terminal.
    new Worker(WORKER, { workerData: task, transferList: [task.bytes.buffer], stderr: true })
      .on("error", reject)
      .on("exit", () => (refusal ? resolve(refusal) : reject(new Error("the worker thread ended without a verdict"))))
      .on("message", (message: WorkerMessage) => {
        if ("verdict" in message) resolve(message);
        else if ("refusal" in message) refusal = message;
        else
          progress.show(
            `${count(message.steps, "step")}, ${message.decided} of ${count(message.of, "key")} linearizable`,
          );
      });
  });

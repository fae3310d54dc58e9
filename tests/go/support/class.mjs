// What the tests of `splitbrain grade` and `splitbrain test --watch` share: the command, students' submissions, and the
// contents of a folder.

import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { COMMAND, runCommand } from "../../support/command.mjs";
import { count } from "../../support/count.mjs";

/** Returns the path of a file of this repository. */
export const ours = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** The path of Go; empty if there is none, which only the tests that build a lab notice. */
export const go = spawnSync(ours("tools/go.sh"), { encoding: "utf8" }).stdout.trim();
export const env = { ...process.env, CI: "1", PATH: (go && dirname(go) + delimiter) + process.env.PATH };

/**
 * Returns a function that runs the command in `folder` to its end. Its argument has the words, with spaces between
 * them.
 */
export const commandIn =
  (folder, environment = env) =>
  (words) =>
    runCommand(words.split(" "), { cwd: folder, env: environment });

/**
 * Starts the command in `folder`. `next` waits for a match in what it has printed since the last match, and `stop` is
 * Ctrl+C.
 */
export function started(folder, words) {
  count("command");
  const child = spawn(process.execPath, [COMMAND, ...words.split(" ")], { cwd: folder, env });
  const closed = once(child, "close");
  let [unread, hasEnded, wake] = ["", false, () => {}];
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text) => {
      unread += text;
      wake();
    });
  void closed.then(() => {
    hasEnded = true;
    wake();
  });
  const next = async (pattern) => {
    while (!pattern.test(unread)) {
      if (hasEnded) throw new Error(`it ended without ${pattern}:\n${unread}`);
      await new Promise((resolve) => {
        wake = resolve;
      });
    }
    const match = pattern.exec(unread);
    unread = unread.slice(match.index + match[0].length);
    return match;
  };
  const stop = async () => {
    child.kill("SIGINT");
    return (await closed)[0];
  };
  return { pid: child.pid, next, stop };
}

/** Writes a student's repository with our Raft at `path`, and returns the path of its raft.go. */
export function repository(path) {
  cpSync(ours("tests/go/src"), join(path, "src"), { recursive: true });
  return join(path, "src/raft/raft.go");
}

/** Replaces `find` in a file, and then each pair in `more`, as a version in bugs.mjs says. */
export function edit(file, { find, replace, more = [] }) {
  let text = readFileSync(file, "utf8");
  for (const [before, after] of [[find, replace], ...more]) {
    if (!text.includes(before)) throw new Error(`${file} lacks ${before}`);
    text = text.replace(before, () => after);
  }
  writeFileSync(file, text);
}

/** Submits a built version of our Raft as `student` in the folder of a class. */
export function submit(folder, student, version) {
  mkdirSync(folder, { recursive: true });
  symlinkSync(ours(`target/go/${version}.wasm`), join(folder, `${student}.wasm`));
}

/** Returns the hash of each file below a folder, by its path. */
export const contentsOf = (folder) =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true })
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => [
        path,
        createHash("sha256")
          .update(readFileSync(join(folder, path)))
          .digest("hex"),
      ]),
  );

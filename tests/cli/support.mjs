// What the tests of the command share: a folder for each test, in which the built command runs.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { scratch } from "../embedding/support/packed.mjs";
import { contentsOf, env, ours } from "../go/support/class.mjs";
import { COMMAND, runCommand, SHORT_RUN } from "../support/command.mjs";
import { count } from "../support/count.mjs";

/** The milliseconds after which a command is taken to hang. */
const HANG = 300_000;

/** A line with the command and plain words, in which bash would change nothing. */
const PLAIN_LINE = /^splitbrain( [\w ./=,:+-]*)?$/;

/**
 * Defines `splitbrain` in bash. Each start writes a byte to descriptor 4, a pipe, which a test's `ulimit -f` does not
 * limit.
 */
const PRELUDE = 'set -o pipefail; splitbrain() { printf . >&4; $AS "$NODE" $NODE_FLAGS "$COMMAND" "$@" 4>&-; }';

/** A submission that gets no verdict. It gets all the files of a student, and takes no time. */
export const NO_PROGRAM = "my homework";

/**
 * Returns a history as lines of JSON: a write of 1, and then a read that returns `seen`.
 * @param {unknown} seen
 * @param {object} [more] fields that each event gets
 */
export const history = (seen, more = {}) =>
  [
    [0, "invoke", "write", 1],
    [0, "ok", "write", 1],
    [1, "invoke", "read", null],
    [1, "ok", "read", seen],
  ]
    .map(([process, type, f, value]) => `${JSON.stringify({ process, type, f, value, ...more })}\n`)
    .join("");

/** A new folder with copies of the files in `inputs`. */
export class Folder {
  path = scratch();

  /** @param {Record<string, string | Uint8Array>} [files] more files, by their paths */
  constructor(files = {}) {
    cpSync(ours("tests/cli/inputs"), this.path, { recursive: true });
    for (const [name, contents] of Object.entries(files)) this.write(name, contents);
  }

  /** @param {string} name */
  at = (name) => join(this.path, name);
  /** @param {string} name */
  read = (name) => readFileSync(this.at(name), "utf8");
  /** @param {string} name */
  has = (name) => existsSync(this.at(name));
  /** @param {string} [name] */
  contents = (name = ".") => contentsOf(this.at(name));

  /**
   * @param {string} name
   * @param {string | Uint8Array} contents
   */
  write(name, contents) {
    mkdirSync(dirname(this.at(name)), { recursive: true });
    writeFileSync(this.at(name), contents);
  }

  /**
   * @param {string} name
   * @param {string} target an absolute path, or one from this folder
   */
  link(name, target) {
    mkdirSync(dirname(this.at(name)), { recursive: true });
    symlinkSync(target.startsWith("/") ? target : this.at(target), this.at(name));
  }

  /**
   * Runs a line of bash, in which `splitbrain` is the command, and asserts its exit code.
   * A plain line needs neither a shell nor a process of its own, and so costs far less.
   * @param {string} line
   * @param {number} exitCode
   */
  run(line, exitCode) {
    const { status, stdout, stderr } = PLAIN_LINE.test(line)
      ? runCommand(line.trim().split(/ +/).slice(1), { cwd: this.path, env, timeout: HANG })
      : this.#runInBash(line);
    assert.equal(status, exitCode, `${line}\n${stdout}${stderr}`);
    return { stdout, stderr, all: stdout + stderr };
  }

  /** @param {string} line */
  #runInBash(line) {
    const result = spawnSync("bash", ["-c", `${PRELUDE}; ${line}`], {
      cwd: this.path,
      encoding: "utf8",
      env: { ...env, NODE: process.execPath, NODE_FLAGS: SHORT_RUN, COMMAND },
      stdio: ["pipe", "pipe", "pipe", "ignore", "pipe"],
      timeout: HANG,
    });
    for (const _start of result.output[4] ?? "") count("command");
    return result;
  }

  /**
   * Asserts that a line ends with this code and one line on the standard error, and changes no file.
   * @param {string} line
   * @param {number} exitCode
   * @param {RegExp} reason
   */
  refuses(line, exitCode, reason) {
    const before = this.contents();
    const { stdout, stderr } = this.run(line, exitCode);
    // A slow machine also prints its progress.
    const message = stderr.replaceAll(
      /^(\d+ of \d+ (run|submission)|reading |building |starting the cluster).*\n/gm,
      "",
    );
    assert.match(message, reason);
    assert.match(message, /^.+\n$/);
    assert.equal(stdout, "");
    assert.deepEqual(this.contents(), before);
  }
}

/**
 * Returns the path of a built version of our Raft.
 * @param {string} version
 */
export const program = (version) => ours(`target/go/${version}.wasm`);

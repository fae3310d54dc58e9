// `splitbrain file`: writes the file that a student's Raft needs beside it.

import { existsSync, writeFileSync } from "node:fs";
import goFile from "../../go/splitbrain_test.go?raw";
import { Misuse, type Outcome } from "./command.js";
import { BUILD } from "./help.js";

const GO_FILE = "splitbrain_test.go";

/** Writes splitbrain_test.go into the current folder. Refuses to overwrite an existing file. */
export function run(): Outcome {
  if (existsSync(GO_FILE)) throw new Misuse(`There is a file ${GO_FILE} here already. Delete it to get a new one.`);
  writeFileSync(GO_FILE, goFile);
  return { text: `${GO_FILE} is written. Now type:\n\n  ${BUILD}`, exitCode: 0 };
}

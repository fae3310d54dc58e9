// `splitbrain file`: writes the file that a student's lab needs beside it.

import { existsSync, writeFileSync } from "node:fs";
import { Misuse, type Outcome } from "./command.js";
import { HOST_FILE, RAFT } from "./labs.js";
import { labIn } from "./repository.js";

/** Writes splitbrain_test.go for the lab in the current folder, or for Raft if that is no lab's folder. Refuses to overwrite a file. */
export function run(): Outcome {
  if (existsSync(HOST_FILE)) throw new Misuse(`There is a file ${HOST_FILE} here already. Delete it to get a new one.`);
  const { name, hostFiles } = labIn(".") ?? RAFT;
  const text = hostFiles[HOST_FILE];
  if (text === undefined)
    throw new Misuse(`The lab ${name} needs no file: its own tests judge it. Type “splitbrain test .”.`);
  writeFileSync(HOST_FILE, text);
  return {
    text: `${HOST_FILE} is written. Now type:\n\n  GOOS=js GOARCH=wasm go test -c -o ${name}.wasm`,
    exitCode: 0,
  };
}

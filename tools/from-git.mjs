// npm runs this as `prepare`: when somebody installs Splitbrain from git, and after each `npm install` here. Only the
// first needs something done: in npm's own copy of the repository, the package is built and unpacked in place, so that
// npm takes the same files as from `make package`.

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { relative, resolve } from "node:path";

const { npm_config_cache: cache, npm_config_local_prefix: project } = process.env;
const isWithin = (folder, path) => !relative(folder, path).startsWith("..");

/** Runs a program, and ends with its exit code if it fails. */
function run(program, ...words) {
  const { error, status } = spawnSync(program, words, { stdio: "inherit" });
  if (error) stop(`Splitbrain is built with \`${program}\`, which is missing here. Install it, then try again.`);
  if (status !== 0) process.exit(status ?? 1);
}

function stop(why) {
  console.error(`\n  ${why}\n`);
  process.exit(1);
}

if (cache && isWithin(resolve(cache), process.cwd())) {
  // After `npm install` in the copy comes a second call, which finds the package in place.
  if (existsSync("splitbrain_bg.wasm")) process.exit(0);
  run("bash", "tools/setup.sh", "rust", "wasm-target", "clang", "node");
  // npm has just installed the packages with this Node. To install them again would start this script once more.
  run("make", "package", "NODE=node_modules/.package-lock.json");
  const { version } = JSON.parse(readFileSync("web/package/package.json", "utf8"));
  run("tar", "-xzf", `target/splitbrain-${version}.tgz`, "--strip-components=1");
} else if (project && resolve(project) !== process.cwd()) {
  stop("This folder has the sources of Splitbrain. Run `make package` there, and install the file that it names.");
}

// Programs that were written against a release compile and run unchanged, and all that it declared is still there.
// Those that need a Rust compiler are in rust.test.ts.

import { cpSync, existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import init, { setProtocolInterpreter, story } from "splitbrain/labs";
import initScript, { runProtocol } from "splitbrain/script";
import { expect, test } from "vitest";
import { packed } from "../embedding/support/packed.mjs";
import { SHORT_RUN } from "../support/command.mjs";
import { breaks } from "./declarations.js";
import { having, havingKey, keepsWorking, LATEST, RELEASES, ROOT, run, some } from "./promise.js";
import { callsRustExample, runShellScript } from "./shell.js";

const { folder, home } = packed();

test("the crates and the package have one version, which no release has: grade tells its results apart by it", () => {
  const { version } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
  expect(readFileSync(join(ROOT, "Cargo.toml"), "utf8")).toContain(`\nversion = "${version}"\n`);
  expect(RELEASES.filter((release) => release.version === version).map(({ commit }) => commit)).toEqual([]);
});

keepsWorking(
  "the npm package declares all that it declared",
  ({ files, text }) => {
    const declared = (file: string) =>
      (file === "labs.d.ts" ? text("types/splitbrain.d.ts") : "") + text(`types/${file}`);
    const found = files("types", ".d.ts").flatMap((file) =>
      breaks(declared(file), readFileSync(join(home, file), "utf8")).map((one) => `${file}: ${one}`),
    );
    if (found.length > 0) throw new Error(found.join("\n"));
  },
  [LATEST],
);

keepsWorking(
  "every module of the package is at its address",
  ({ json }) => {
    const { resolve } = createRequire(join(folder, "any.js"));
    for (const name of some(json<{ package: string[] }>("addresses.json").package)) resolve(name);
  },
  havingKey("addresses.json", "package"),
);

keepsWorking(
  "every page of the site is at its address",
  ({ json }) => {
    const { site } = json<{ site: string[] }>("addresses.json");
    expect(some(site).filter((file) => !existsSync(join(home, "page", file)))).toEqual([]);
  },
  having("addresses.json"),
);

keepsWorking(
  "every section of a manual is at its address",
  ({ json }) => {
    for (const [file, anchors] of some(Object.entries(json<Record<string, string[]>>("anchors.json")))) {
      const page = readFileSync(join(home, "page", file), "utf8");
      const missing = anchors.filter((anchor) => !page.includes(` id="${anchor}"`));
      expect(missing, file).toEqual([]);
    }
  },
  having("anchors.json"),
);

keepsWorking("a program in TypeScript compiles, and prints what it printed", ({ path, text }) => {
  cpSync(path("programs/library.mts"), join(folder, "library.mts"));
  const options = "--strict --skipLibCheck false --target es2022 --module nodenext --lib es2023,dom".split(" ");
  run([join(ROOT, "node_modules/.bin/tsc"), ...options, "library.mts"], folder);
  expect(run([process.execPath, SHORT_RUN, "library.mjs"], folder)).toBe(text("programs/library.txt"));
});

/** The examples of the story language, by the titles of its parts. */
const partsOf = (language: Record<string, string[]>) => (title: string) => some(language[title] ?? []);

/**
 * The lines need not make sense together. They are read in order, so a complaint about a line after them shows that all
 * were understood.
 */
async function expectUnderstood(lines: readonly string[], code?: string): Promise<void> {
  await Promise.all([init(), initScript()]);
  setProtocolInterpreter(runProtocol);
  const text = [...lines, "nonsense"].join("\n");
  expect(() => story(text, true, code)).toThrow(new RegExp(`^line ${lines.length + 1}: .*nonsense`));
}

keepsWorking(
  "every line, fact and name of the story language is understood",
  ({ json }) => {
    const part = partsOf(json("language.json"));
    return expectUnderstood([
      ...["The head", "Telling and waiting", "Deeds"].flatMap(part),
      ...part("Facts").map((fact) => `expect ${fact}`),
      ...part("Topics").map((topic) => `tell ${topic}`),
      ...part("Messages").map((message) => `drop every ${message} to S1`),
      ...part("Properties").map((property) => `expect ${property} is broken`),
      ...part("Rules").map((rule) => `rule ${rule} off`),
      ...["Questions", "A goal"].flatMap(part),
    ]);
  },
  having("language.json"),
);

keepsWorking(
  "every line and fact about a protocol is understood",
  async ({ json }) => {
    const part = partsOf(json("language.json"));
    const paxos: string = JSON.parse(json<{ script: string }>("runs/shelf-paxos.json").script).config.protocol.script
      .code;
    const [shelved = "", given = "", inline = "", ...settings] = part("A protocol");
    const rest = [
      ...settings,
      ...part("Lines about a protocol"),
      ...part("Facts about a protocol").map((fact) => `expect ${fact}`),
    ];
    await expectUnderstood(["title From the shelf", shelved, ...rest]);
    await expectUnderstood(["title From outside", given, ...rest], paxos);
    await expectUnderstood(["title In the story", inline, ...paxos.split("\n"), "---", ...rest]);
  },
  having("runs/shelf-paxos.json"),
);

keepsWorking(
  "every newer line, fact, and name of a message or an example program is understood",
  ({ text }) => expectUnderstood(text("story-lines.txt").trimEnd().split("\n")),
  having("story-lines.txt"),
);

keepsWorking(
  "a shell script finds every command, flag and exit code",
  (release) => runShellScript(release, folder),
  // rust.test.ts runs the others.
  some(RELEASES.filter((release) => !callsRustExample(release))),
);

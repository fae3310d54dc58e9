// Programs that were written against a release compile and run unchanged, and all that it declared is still there.

import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";
import init, { story } from "splitbrain/labs";
import { expect } from "vitest";
import { packed } from "../packages/support/packed.mjs";
import { breaks } from "./declarations.js";
import { keepsWorking, ROOT, run } from "./promise.js";

const { folder, home } = packed();
const EXAMPLES = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "debug/examples");
// With the whole workspace, cargo uses what `cargo test` has built.
const build = (example: string) =>
  run(`cargo build --locked --workspace --features splitbrain-tests/released --example ${example}`.split(" "));

keepsWorking("the npm package declares all that it declared", ({ files, text }) => {
  const found = files("types", ".d.ts").flatMap((file) =>
    breaks(text(`types/${file}`), readFileSync(join(home, file), "utf8")).map((one) => `${file}: ${one}`),
  );
  if (found.length > 0) throw new Error(found.join("\n"));
});

keepsWorking("every module of the package and every page of the site is at its address", ({ json }) => {
  const addresses = json<{ package: string[]; site: string[] }>("addresses.json");
  for (const name of addresses.package) createRequire(join(folder, "any.js")).resolve(name);
  expect(addresses.site.filter((file) => !existsSync(join(home, "page", file)))).toEqual([]);
});

keepsWorking("a program in TypeScript compiles, and prints what it printed", ({ path, text }) => {
  cpSync(path("programs/library.mts"), join(folder, "library.mts"));
  const options = "--strict --skipLibCheck false --target es2022 --module nodenext --lib es2023,dom".split(" ");
  run([join(ROOT, "node_modules/.bin/tsc"), ...options, "library.mts"], folder);
  expect(run([process.execPath, "library.mjs"], folder)).toBe(text("programs/library.txt"));
});

keepsWorking("every line, fact and name of the story language is understood", async ({ json }) => {
  await init();
  const forms = json<Record<string, string[]>>("language.json");
  const lines = [
    ...["Telling and waiting", "Deeds"].flatMap((title) => forms[title] ?? []),
    ...(forms.Facts ?? []).map((fact) => `expect ${fact}`),
    ...(forms.Topics ?? []).map((topic) => `tell ${topic}`),
    ...(forms.Messages ?? []).map((message) => `drop every ${message} to S1`),
    ...(forms.Properties ?? []).map((property) => `expect ${property} is broken`),
    ...(forms.Rules ?? []).map((rule) => `rule ${rule} off`),
    ...["Questions", "A goal"].flatMap((title) => forms[title] ?? []),
  ];
  // These lines make no sense together. They are read in order, so a complaint about the line after them shows that all were understood.
  const all = [...(forms["The head"] ?? []), ...lines, "nonsense"];
  expect(() => story(all.join("\n"))).toThrow(new RegExp(`^line ${all.length}: .*nonsense`));
});

keepsWorking("programs in Rust compile and run", ({ commit, path }) => {
  build(`${commit}-*`);
  for (const name of ["cluster", "own-node"]) run([join(EXAMPLES, `${commit}-${name}`)]);
  const said = run([join(EXAMPLES, `${commit}-check-history`), path("programs/history.edn")], ROOT, 1);
  expect(said).toContain("nothing explains line 4");
});

keepsWorking("a shell script finds every command, flag and exit code", ({ path }) => {
  build("check-history");
  writeFileSync(join(folder, "old-term.wasm"), gunzipSync(readFileSync(path("failures/old-term.wasm.gz"))));
  cpSync(path("programs/history.edn"), join(folder, "history.edn"));
  const places = [join(folder, "node_modules/.bin"), EXAMPLES, process.env.PATH].join(":");
  run(["env", `PATH=${places}`, "bash", path("programs/commands.sh")], folder);
});

// The addresses that people have written down still lead somewhere.

import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packed } from "../embedding/support/packed.mjs";
import { having, havingKey, RELEASES, ROOT, some, stillOpens } from "./releases.js";

const { folder, home } = packed();

test("the crates and the package have one version, which no release has: grade tells its results apart by it", () => {
  const { version } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
  expect(readFileSync(join(ROOT, "Cargo.toml"), "utf8")).toContain(`\nversion = "${version}"\n`);
  expect(RELEASES.filter((release) => release.version === version).map(({ commit }) => commit)).toEqual([]);
});

stillOpens(
  "every module of the package is at its address",
  ({ json }) => {
    const { resolve } = createRequire(join(folder, "any.js"));
    for (const name of some(json<{ package: string[] }>("addresses.json").package)) resolve(name);
  },
  havingKey("addresses.json", "package"),
);

stillOpens(
  "every page of the site is at its address",
  ({ json }) => {
    const { site } = json<{ site: string[] }>("addresses.json");
    expect(some(site).filter((file) => !existsSync(join(home, "page", file)))).toEqual([]);
  },
  having("addresses.json"),
);

// The third-party notices name all that is shipped, and a build fails if they cannot.

import { homedir } from "node:os";
import { join } from "node:path";
import { build } from "vite";
import { expect, test } from "vitest";
import { crates, npmPackages } from "../../tools/notices/dependencies.js";
import { checkNotices } from "../../tools/notices/plugin.js";
import { noticesOf } from "../../tools/notices/text.js";

const ROOT = join(import.meta.dirname, "../..");

test("each part has its copyright line and its licence, and tools of the build have none", { timeout: 120_000 }, () => {
  const text = noticesOf([...npmPackages(), ...crates()]);
  const sections = text.split("=".repeat(80));
  for (const notice of [
    /^@codemirror\/view .*Copyright .* Marijn Haverbeke.*Permission is hereby granted/ms,
    /^lit .*Copyright .* Google LLC.*Redistributions in binary form/ms,
    /^commander .*Copyright .* TJ Holowaychuk.*Permission is hereby granted/ms,
    /^rpds .*Copyright .*Permission is hereby granted/ms,
    /^rquickjs-sys .*Copyright .* Fabrice Bellard.*Permission is hereby granted/ms,
    /^unicode-ident .*Permission is hereby granted.*UNICODE LICENSE/ms,
    /Copyright .* The Rust Project.*Permission is hereby granted/s,
    /Copyright .* The Go Authors.*Redistributions in binary form/s,
    /Herman Melville.*CC0/s,
  ])
    expect(sections).toContainEqual(expect.stringMatching(notice));
  expect(text).not.toMatch(/^(vitest|syn|wasm-bindgen-test|splitbrain\S*) \d/m);
  for (const path of [ROOT, join(homedir(), ".cargo")]) expect(text).not.toContain(path);
});

test("a dependency without a licence file is an error", () => {
  const bare = { name: "bare", version: "1.2.3", license: "MIT", folder: import.meta.dirname };
  expect(() => noticesOf([bare])).toThrow("bare 1.2.3 has no licence file");
});

test("a bundle with a package that the notices lack fails the build", async () => {
  const input = join(ROOT, "node_modules/typescript/lib/version.cjs");
  const options = { write: false, rolldownOptions: { input } };
  const built = build({ configFile: false, logLevel: "silent", plugins: [checkNotices()], build: options });
  await expect(built).rejects.toThrow("typescript is bundled, but has no notice");
});

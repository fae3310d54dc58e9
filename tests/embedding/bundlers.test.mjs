// The element in pages that bundlers make, with nothing but the packed npm package.

import assert from "node:assert/strict";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as esbuild from "esbuild";
import { build, createServer } from "vite";
import webpack from "webpack";
import { IN_PROOFS } from "../support/proofs.mjs";
import { packed } from "./support/packed.mjs";
import { ELEMENT, page, runsProtocol, served, whenOver, works } from "./support/reader.mjs";

const IMPORT = 'import "splitbrain/element";\n';

const { folder } = packed();
const at = (path) => join(folder, path);

test("a page made by Vite, while developing and when built", async () => {
  writeFileSync(at("index.html"), page(ELEMENT, '<script type="module" src="./main.js"></script>'));
  writeFileSync(at("main.js"), IMPORT);
  const config = { root: folder, base: "./", configFile: false, logLevel: "error" };
  await build(config);
  assert.doesNotMatch(readdirSync(at("dist"), { recursive: true }).join(), /pyodide|\.zip/);
  const built = await served(at("dist"));
  await works(built);
  await runsProtocol(built);
  const server = await createServer({ ...config, server: { port: 0, host: "127.0.0.1" } });
  await server.listen();
  whenOver(() => server.close());
  await works(server.resolvedUrls.local[0]);
  await runsProtocol(server.resolvedUrls.local[0]);
});

test("a page made by webpack", async () => {
  mkdirSync(at("webpack/out"), { recursive: true });
  writeFileSync(at("webpack/main.js"), IMPORT);
  writeFileSync(at("webpack/out/index.html"), page(ELEMENT, '<script src="./main.js"></script>'));
  const stats = await new Promise((done, failed) => {
    const config = {
      mode: "production",
      context: at("webpack"),
      entry: "./main.js",
      output: { path: at("webpack/out") },
      // The element is minified already, and to minify it again takes many seconds.
      optimization: { minimize: IN_PROOFS },
    };
    webpack({ ...config, performance: { hints: false } }, (error, stats) => (error ? failed(error) : done(stats)));
  });
  assert.equal(stats.toString({ all: false, errors: true, warnings: true }), "");
  const built = await served(at("webpack/out"));
  await works(built);
  await runsProtocol(built);
});

test("a page made by esbuild, which copies no files, from the module that holds all of them", async () => {
  mkdirSync(at("esbuild/out"), { recursive: true });
  writeFileSync(at("esbuild/main.js"), 'import "splitbrain/widget";\n');
  writeFileSync(at("esbuild/out/index.html"), page(ELEMENT, '<script type="module" src="./main.js"></script>'));
  await esbuild.build({
    entryPoints: [at("esbuild/main.js")],
    bundle: true,
    format: "esm",
    outfile: at("esbuild/out/main.js"),
  });
  await works(await served(at("esbuild/out")));
});

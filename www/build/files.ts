// `virtual:files`: where the element finds the files that it fetches when they are first needed. The site has them
// beside its code, the npm package shares the engine with those who use it alone, and the single file for notebooks
// holds them.

import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Plugin } from "vite";
import { withPlainFailures } from "../../tools/load-failure.mjs";
import { checkReplaced, patched } from "../../tools/patch.mjs";
import { serviceFile } from "../../web/addons/go-host/go/compose.mjs";
import { PYTHON_FILES, PYTHON_NOTICES } from "../../web/shared/src/optional-parts.js";
import { course } from "./course.js";
import { packedExamples } from "./example-protocols.js";
import { MANUALS, manualIndex } from "./manuals.js";
import { pythonLibrary, pythonModule } from "./python.js";
import { ruleStories } from "./rule-stories.js";
import { singleFileParts } from "./single-file.js";
import { STORIES, storyModule } from "./stories.js";
import { addresses, chapters } from "./texts.js";

export type Target = "site" | "package" | "widget" | "single-file";

const PACKAGE = join(import.meta.dirname, "../../web/pkg");
const WORKER = join(import.meta.dirname, "../src/engine/worker/worker.ts");
const PREBUNDLED = join(import.meta.dirname, "../src/engine/prebundled.ts");
/** The example Raft in Go. A build on a computer without Go lacks it. */
const GO_EXAMPLE = join(import.meta.dirname, "../../target/go/lost-vote.wasm");
const ENGINES = ["splitbrain", "labs", "script"];

const json = (make: () => unknown) => () => JSON.stringify(make());
const copy = (path: string) => () => readFileSync(join(import.meta.dirname, path));
/** Makes one file of several texts, each with its name. */
const texts = (...paths: string[]) =>
  json(() => paths.map((path) => ({ name: basename(path), text: copy(path)().toString() })));
const ETCD_LOGS = ["s1", "s2", "s3"].map((name) => `../../tests/logs/samples/etcd-zap/${name}.log`);
/** Makes the file that users save beside their key/value service, for the Go package `name`. */
const serviceShim = (name: string) => () =>
  serviceFile(
    name,
    copy("../../web/addons/go-host/go/splitbrain_test.go")().toString(),
    copy("../../web/addons/go-host/go/service.go.txt")().toString(),
  );

type Contents = string | Uint8Array;

/** A file that is made while building. */
interface Made {
  /** A path with a folder is an address that people use, or has a version. A bare name gets a hash, in `assets`. */
  readonly file: string;
  readonly make: () => Contents | Promise<Contents>;
  /** What only the laboratory needs is left out of the package. */
  readonly isLarge: boolean;
}

const placeOf = (file: string) => (file.includes("/") ? { fileName: file } : { name: file });

const MADE: Record<string, Made> = {
  stories: { file: "stories.json", make: json(course), isLarge: false },
  rules: { file: "rules.json", make: json(ruleStories), isLarge: false },
  "example-protocols": { file: "example-protocols.json", make: json(packedExamples), isLarge: false },
  "moby-dick": { file: "moby-dick.json", make: json(chapters), isLarge: true },
  addresses: { file: "addresses.json", make: json(addresses), isLarge: true },
  "logs-etcd": { file: "logs-etcd.json", make: texts(...ETCD_LOGS), isLarge: true },
  "logs-student": {
    file: "logs-student.json",
    make: texts("../src/features/addons/server-logs/student.log"),
    isLarge: true,
  },
  shim: { file: "go/splitbrain_test.go", make: copy("../../web/addons/go-host/go/splitbrain_test.go"), isLarge: true },
  "shim-mr": {
    file: "go/mr/splitbrain_test.go",
    make: copy("../../web/addons/go-host/go/mapreduce_test.go"),
    isLarge: true,
  },
  "shim-kvraft": { file: "go/kvraft/splitbrain_test.go", make: serviceShim("kvraft"), isLarge: true },
  "shim-kvsrv": { file: "go/kvsrv/splitbrain_test.go", make: serviceShim("kvsrv"), isLarge: true },
  manuals: { file: "docs/manuals.html", make: manualIndex, isLarge: true },
  "single-file": { file: "single-file.json", make: () => singleFileParts(files("single-file")), isLarge: true },
  example: { file: "raft.wasm", make: () => readFileSync(GO_EXAMPLE), isLarge: true },
  python: { file: PYTHON_FILES.wasm, make: pythonModule, isLarge: true },
  stdlib: { file: PYTHON_FILES.stdlib, make: pythonLibrary, isLarge: true },
};

/** Files of the site that no code fetches. */
const DOCUMENTS = [...MANUALS, { file: PYTHON_NOTICES, make: copy("../../tools/notices/python.txt") }];

const ID = "virtual:files";
/** Stands for the address of an engine in the package until all else is built, so that nothing copies the engine. */
const SHARED = /"shared:(\w+)"/g;
/** The JavaScript that wasm-bindgen wrote for an engine. */
const GLUE = new RegExp(`web/pkg/(${ENGINES.join("|")})\\.js$`);

/** A figure's HTML file has an element for each file that it holds. */
const IN_DOCUMENT = `export const isBuiltWithoutGo = false;
  export const address = async (name) => document.getElementById(name)?.address;`;

export function files(target: Target): Plugin {
  let isServing = false;
  return {
    name: "files",
    configureServer(server) {
      isServing = true;
      // Outside its root, Vite watches only the files whose code it has read.
      server.watcher.add(ENGINES.map((name) => join(PACKAGE, `${name}_bg.wasm`)));
      for (const { file, make } of [...Object.values(MADE), ...DOCUMENTS])
        server.middlewares.use(`/${file}`, async (_request, response) => {
          if (file.endsWith(".json")) response.setHeader("content-type", "application/json; charset=utf-8");
          response.end(await make());
        });
    },
    resolveId: (source) => (source === ID || source.startsWith(STORIES) ? `\0${source}` : undefined),
    async load(source) {
      if (source.startsWith(`\0${STORIES}`))
        return storyModule(source.slice(1), target === "widget" || target === "single-file");
      if (source !== `\0${ID}`) return;
      if (target === "widget") return inlined();
      if (target === "single-file") return IN_DOCUMENT;
      const isBuiltWithoutGo = target === "site" && !existsSync(GO_EXAMPLE);
      if (target === "site" && !isServing)
        for (const { file, make } of DOCUMENTS) this.emitFile({ type: "asset", fileName: file, source: await make() });
      const made = Object.entries(MADE)
        .filter(
          ([name, { isLarge }]) => !(isLarge && target === "package") && !(name === "example" && isBuiltWithoutGo),
        )
        .map(async ([name, { file, make }]) =>
          isServing
            ? `"${name}": "/${file}"`
            : `"${name}": import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: "asset", ...placeOf(file), source: await make() })}`,
        );
      const engines =
        target === "package"
          ? ENGINES.map((name) => `const ${name} = "shared:${name}";`)
          : ENGINES.map((name) => `import ${name} from "splitbrain/${name}_bg.wasm?url";`);
      const address =
        target === "package"
          ? `import { relocated } from ${JSON.stringify(PREBUNDLED)};
            let found;
            export const address = async (name) => (await (found ??= relocated(files, "splitbrain/splitbrain_bg.wasm")))[name];`
          : "export const address = async (name) => files[name];";
      return `import worker from ${JSON.stringify(`${WORKER}?worker&url`)};
        ${engines.join("\n")}
        const files = { worker, ${ENGINES.join(", ")}, ${(await Promise.all(made)).join(", ")} };
        export const isBuiltWithoutGo = ${isBuiltWithoutGo};
        ${address}`;
    },
    /** Modules that are told where their engine is need no address of their own, for which a bundler would copy it. */
    transform: (code, id) =>
      GLUE.test(id)
        ? patched(withPlainFailures(code), /new URL\('\w+_bg\.wasm', import\.meta\.url\)/g, "undefined")
        : undefined,
    renderChunk: (code) =>
      target === "package"
        ? code.replace(SHARED, (_, name) => `new URL("../${name}_bg.wasm",import.meta.url).href`)
        : undefined,
    generateBundle(_options, bundle) {
      for (const name of ENGINES) checkReplaced(bundle, `shared:${name}`);
    },
  };
}

/** The files themselves, packed. */
function inlined(): string {
  const text = (path: string) => readFileSync(join(PACKAGE, path));
  const all = {
    worker: ["text/javascript", text("element/worker.js")],
    splitbrain: ["application/wasm", text("splitbrain_bg.wasm")],
    labs: ["application/wasm", text("labs_bg.wasm")],
    script: ["application/wasm", text("script_bg.wasm")],
    stories: ["application/json", Buffer.from(JSON.stringify(course()))],
    rules: ["application/json", Buffer.from(JSON.stringify(ruleStories()))],
    "example-protocols": ["application/json", Buffer.from(JSON.stringify(packedExamples()))],
  } as const;
  const packed = Object.entries(all).map(
    ([name, [type, data]]) => `"${name}": ["${type}", "${deflateRawSync(data, { level: 9 }).toString("base64")}"]`,
  );
  return `const packed = { ${packed.join(", ")} };
    const unpacked = {};
    async function unpack([type, data]) {
      const bytes = Uint8Array.from(atob(data), (one) => one.charCodeAt(0));
      const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
      const blob = await new Response(stream, { headers: { "content-type": type } }).blob();
      // A worker cannot fetch the blobs of a page without an origin, such as one on disk.
      if (type !== "application/wasm" || self.origin !== "null") return URL.createObjectURL(blob);
      const reader = new FileReader();
      reader.readAsDataURL(blob);
      return new Promise((resolve) => reader.addEventListener("load", () => resolve(reader.result)));
    }
    export const isBuiltWithoutGo = false;
    export const address = async (name) => packed[name] && (unpacked[name] ??= unpack(packed[name]));`;
}

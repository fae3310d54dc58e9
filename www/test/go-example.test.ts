// The site is built with the example Raft in Go if the computer has built that, and without it otherwise.

import { expect, test, vi } from "vitest";
import { files } from "../build/files.js";

const disk = vi.hoisted(() => ({ hasExample: true }));

// The real one runs two builds.
vi.mock("../build/single-file.js", () => ({ singleFileParts: async () => "" }));
// The real one starts Python to compile its library.
vi.mock("../build/python.js", () => ({ pythonModule: () => "", pythonLibrary: async () => "" }));
// The real one runs every story.
vi.mock("../build/narration.js", () => ({ narration: async () => "" }));

vi.mock("node:fs", async (original) => {
  const fs = await original<typeof import("node:fs")>();
  const isExample = (path: unknown) => String(path).endsWith("lost-vote.wasm");
  return {
    ...fs,
    existsSync: (path: string) => (isExample(path) ? disk.hasExample : fs.existsSync(path)),
    readFileSync: (path: string, encoding?: "utf8") =>
      isExample(path) && disk.hasExample ? "a program" : fs.readFileSync(path, { encoding }),
  };
});

test.each([true, false])("the site has the example, or knows that it lacks it (built: %s)", async (hasExample) => {
  disk.hasExample = hasExample;
  const emitted: string[] = [];
  const emitFile = ({ name }: { name: string }) => emitted.push(name);
  const load = files("site").load as (this: unknown, id: string) => Promise<string>;
  const code = await load.call({ emitFile }, "\0virtual:files");
  expect([emitted.includes("raft.wasm"), code.includes('"example":')]).toEqual([hasExample, hasExample]);
  expect(code).toContain(`isBuiltWithoutGo = ${!hasExample};`);
});

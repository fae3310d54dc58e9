import { createHash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { beforeAll, describe, expect, test } from "vitest";
import init from "../src/internal/engine.js";
import { adviceFor, headerOf } from "../src/jobs/advice.js";
import { webLog } from "../src/jobs/generated-inputs/web-log.js";
import { gunzipped } from "../src/jobs/gzip.js";
import { planFor, refusal } from "../src/jobs/plan.js";
import { exampleNamed } from "../src/jobs/programs.js";
import { type ReadOptions, readFiles, type Source } from "../src/jobs/read.js";
import { madeUpFiles } from "../src/jobs/samples.js";
import { inputFile, inputsOf } from "../src/jobs/splits.js";
import { collectionsIn } from "../src/saved-run.js";

beforeAll(() => init());

const file = (name: string, ...parts: (string | Uint8Array)[]) => new File(parts as BlobPart[], name);
const read = (sources: Source[], options: Partial<ReadOptions> = {}) =>
  readFiles(sources, { maxBytes: 1_000_000, ...options });
const numbered = (lines: number) =>
  Array.from({ length: lines }, (_, i) => `line ${i + 1} ${"é".repeat(i % 9)}\n`).join("");

describe("reading", () => {
  test("a bad file is named, and the others are kept", async () => {
    const { files, bad } = await read([
      file("old.txt", Buffer.from("café\r\n", "latin1")),
      file("picture.png", Buffer.from("\x89PNG....", "latin1")),
      file("wide.txt", Buffer.from("\ufeffcafé\r\n", "utf16le")),
      { name: "gone", size: 1, stream: () => new ReadableStream({ pull: (out) => out.error(new Error("no access")) }) },
      file("mac.txt", "cafe\u0301\n"),
    ]);
    expect(files.map(({ name, text, bytes }) => [name, text, bytes])).toEqual(
      ["wide.txt", "mac.txt"].map((name) => [name, "café\n", 6]),
    );
    expect(files.map(({ notes }) => notes)).toEqual([[], [expect.stringContaining("NFC")]]);
    expect(bad.map(({ name, problem }) => `${name}: ${problem}`)).toEqual([
      "old.txt: Line 1 is not UTF-8.",
      "picture.png: This is a picture, not a text.",
      "gone: The file could not be read (no access).",
    ]);
  });

  test.each([1, 7, 100_000])("every member of a gzip file is read, from chunks of %i bytes", async (size) => {
    const texts = ["first\n", "", numbered(size === 100_000 ? 20_000 : 50), "last\n"];
    const packed = Buffer.concat(texts.map((text) => gzipSync(text)));
    const stream = new ReadableStream<Uint8Array>({
      start(out) {
        for (let at = 0; at < packed.length; at += size) out.enqueue(packed.subarray(at, at + size));
        out.close();
      },
    });
    const chunks: Uint8Array[] = [];
    for await (const chunk of gunzipped(stream)) chunks.push(chunk);
    expect(Buffer.concat(chunks).toString()).toBe(texts.join(""));
  });

  test("a gzip file that is cut off or has a wrong byte is refused", async () => {
    const packed = gzipSync(numbered(300), { level: 0 });
    const flipped = Buffer.from(packed).fill("X", 100, 101);
    const cuts = [2, 10, 11, 12, 500, packed.length - 8, packed.length - 1].map((end) => packed.subarray(0, end));
    const contents = [
      ...cuts,
      flipped,
      Buffer.concat([flipped, packed]),
      Buffer.concat([packed, packed.subarray(0, 5)]),
    ];
    const { bad } = await read(contents.map((content) => file("a.gz", content)));
    expect(bad.map(({ problem }) => problem)).toEqual(contents.map(() => "This gzip file is damaged or cut off."));
  });

  test("a gzip member is refused wherever it is cut, also with Java's header of zeros", async () => {
    const whole = gzipSync("first\n");
    const member = gzipSync("a".repeat(70_000), { level: 0 }).fill(0, 3, 10);
    const cuts = Array.from({ length: 30 }, (_, i) => member.subarray(0, i + 2));
    const { files } = await read(cuts.flatMap((cut) => [file("a.gz", cut), file("b.gz", whole, cut)]));
    expect(files).toEqual([]);
  });

  test("inflating stops at the limit", async () => {
    const member = gzipSync(Buffer.alloc(1_000_000, "a"));
    const endless = { name: "a.gz", size: 0, stream: () => new ReadableStream({ pull: (out) => out.enqueue(member) }) };
    const { files, bad } = await read([endless, file("b", "b")], { maxBytes: 3_000_000 });
    expect(files.map(({ name }) => name)).toEqual(["b"]);
    expect(bad).toEqual([
      { name: "a.gz", tooLarge: true, problem: expect.stringMatching(/at most 3 MB.*splitbrain job/) },
    ]);
  });

  test("the limit is for all files together", async () => {
    const sources = [file("a", "12345"), file("b", "123"), file("c", "12")];
    const { files, bad } = await read(sources, { maxBytes: 10, taken: [inputFile("old", "123")] });
    expect([files, bad].map((some) => some.map(({ name }) => name))).toEqual([["a", "c"], ["b"]]);
    expect(refusal(32_000_000)).toBeNull();
    expect(refusal(100_000_000)).toMatch(/has 100 MB.*at most 32 MB.*npx splitbrain job/);
  });

  test("every file gets a name of its own that the engine accepts", async () => {
    const { files } = await read([file("a"), file("a"), file("b\nc"), file(`${"é".repeat(300)}.txt`)], {
      taken: [inputFile("a", "")],
    });
    expect(files.map(({ name }) => name)).toEqual(["a (2)", "a (3)", "b c", `…${"é".repeat(118)}.txt`]);
  });

  test("cancelling keeps the files that were read", async () => {
    const cancelled = new AbortController();
    const onProgress = ({ files }: { files: number }) => files === 1 && cancelled.abort();
    const { files, bad } = await read([file("a", "a"), file("b", "b"), file("c", "c")], {
      signal: cancelled.signal,
      onProgress,
    });
    expect([files.map(({ name }) => name), bad]).toEqual([["a"], []]);
  });
});

describe("splitting", () => {
  test.each([1, 40, 1000, 1e6])("splits of %i bytes have every line once, with its number", (splitBytes) => {
    const text = `${numbered(200)}line 201 has no end`;
    for (const skipHeader of [false, true]) {
      const splits = inputsOf([{ ...inputFile("f", text), skipsHeader: skipHeader }], { records: "lines", splitBytes });
      expect(splits.map((split) => split.text).join("")).toBe(skipHeader ? text.slice("line 1 \n".length) : text);
      for (const { text, firstLine = 1 } of splits) {
        expect(text.startsWith(`line ${firstLine} `)).toBe(true);
        expect(text.length).toBeLessThan(splitBytes + 20);
      }
    }
  });

  test("a user's program gets a whole file uncut, and is told why one task reads it all", () => {
    const files = [inputFile("big", numbered(200_000))];
    expect(inputsOf(files, { records: "whole" })).toHaveLength(1);
    expect(adviceFor(files, { records: "whole" }).map(({ kind }) => kind)).toEqual(["large-record"]);
    expect(inputsOf(files, { records: "whole", example: exampleNamed("grep") }).length).toBeGreaterThan(10);
    expect(adviceFor(files, { records: "lines" })).toEqual([]);
  });

  test("a large input gets more reduce tasks, and a combiner only if it is ours", () => {
    const large = [{ name: "f", text: "", bytes: 10_000_000 }];
    const example = exampleNamed("word-count");
    expect(planFor([inputFile("f", "a")], { records: "lines", example })).toEqual({ reduceTasks: 2, combine: false });
    expect(planFor(large, { records: "lines", example })).toEqual({ reduceTasks: 10, combine: true });
    expect(planFor(large, { records: "lines" })).toEqual({ reduceTasks: 24, combine: false });
  });

  test("the web log never changes, because links have only its hashes", () => {
    expect(createHash("sha1").update(JSON.stringify(webLog())).digest("hex")).toMatchInlineSnapshot(
      `"d51e9f015a0fbdd4295a69bbb67600c923f6cd28"`,
    );
    const inputs = inputsOf(madeUpFiles("web-log") ?? [], { records: "lines" });
    expect(inputs).toEqual(webLog().map((one) => ({ ...one, bundled: true })));
    expect(collectionsIn(JSON.stringify(inputs.map(({ name }) => ({ name }))))).toEqual(["web-log"]);
  });
});

describe("advice", () => {
  test.each([
    ["t", "city,temperature\nOslo,3.5\nRome,-1", true],
    ["t", 'city;Temperatur in °C\n"Oslo; Norway";3,5\nRome;12', true],
    ["t", '"","name","2020"\n"1","a","7"', true],
    ["t", "city\train\nOslo\tNA\nRome\t4", true],
    ["t", "city,t,\nOslo,3,", true],
    ["t.csv", "name,city\nAda,London", true],
    ["t.csv", "Oslo,3.5\nRome,12", false],
    ["t.csv", "2024-01-01,Oslo,3\n2024-01-02,Rome,12", false],
    ["t", "Call me, Ishmael\nSome years ago, never mind", false],
    ["t", '{"a":"x","b":1}\n{"a":"y","b":2}', false],
    ["t.csv", "only,line", false],
  ])("%s with %j has a header: %s", (name, text, hasHeader) => {
    expect(headerOf(inputFile(name, text))).toBe(hasHeader ? text.split("\n")[0] : null);
  });

  const advice = (program: string, text: string, skipsHeader = true) =>
    adviceFor([{ ...inputFile("f", text), skipsHeader }], { records: "lines", example: exampleNamed(program) });

  test("a header is pointed out until it is skipped", () => {
    expect(advice("script", "city,t\nOslo,3", false)).toMatchObject([{ kind: "header" }]);
    expect(advice("script", "city,t\nOslo,3")).toEqual([]);
  });

  test("a program for rows is pointed out if it gets whole files", () => {
    const kinds = (name: string) =>
      adviceFor([inputFile("f", "a")], { records: "whole", example: exampleNamed(name) }).map(({ kind }) => kind);
    expect([kinds("requests-by-page"), kinds("anagrams")]).toEqual([["needs-lines"], []]);
    expect([kinds("filter"), kinds("sales-by-product")]).toEqual([["needs-lines"], []]);
  });

  test("a title above the header is pointed out", () => {
    const [found] = adviceFor([inputFile("f.csv", "Weather\n\ncity,t\nOslo,3\nRome,9")], { records: "lines" });
    expect(found?.text).toMatch(/^The header of f.csv seems to be in line 3/);
  });

  test("a line break inside quotes is found by its line", () => {
    expect(advice("script", 'a,b\n1,"x ""y"""\n2,"two\nlines"\n3,z')[0]?.text).toMatch(/^Line 3 of f has a line break/);
    expect(advice("script", 'a,b\n1,"x"\n2,"y"')).toEqual([]);
  });

  test("the URL count says what it would do with a server's log, and with a text", () => {
    const log = '::1 - - [17/May/2015:10:05:03 +0000] "GET /a HTTP/1.1" 200 7 "http://from.example/"';
    expect(advice("url-frequency", log)).toMatchObject([{ kind: "access-log", example: "requests-by-page" }]);
    expect(advice("url-frequency", "whale")).toMatchObject([{ kind: "no-urls" }]);
    expect(advice("url-frequency", webLog()[0]?.text ?? "")).toEqual([]);
  });
});

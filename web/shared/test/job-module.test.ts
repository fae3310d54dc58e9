import { gzipSync } from "node:zlib";
import { beforeAll, describe, expect, test } from "vitest";
import init from "../src/internal/engine.js";
import { languageOf, type Program } from "../src/jobs/language.js";
import { buildModule, sideFilesIn } from "../src/jobs/module/build.js";
import { fewestReduceTasks, formatSettings, parseSettings } from "../src/jobs/module/settings.js";
import { MAX_FILES } from "../src/jobs/plan.js";
import { notesOf, readFiles } from "../src/jobs/read.js";
import { paramsIn, separate } from "../src/jobs/side-data.js";
import { type InputFile, inputFile, inputsOf } from "../src/jobs/splits.js";

beforeAll(() => init());

const python = (code = ""): Program => ({ code, language: "python" });
const JAVASCRIPT: Program = { code: "", language: "javascript" };
const READING = { maxBytes: 1_000_000, keepsBinary: () => true };

async function read(content: string | Buffer, encoding?: string): Promise<InputFile> {
  const { files } = await readFiles([new File([content as BlobPart], "f")], { ...READING, encoding });
  return files[0] as InputFile;
}

const withSideFile = (program: Program, file: InputFile) => buildModule(program, { side: new Map([["f", file]]) });

describe("the language", () => {
  test("is not guessed if it is stated", () => {
    expect(languageOf({ code: "print(1)", language: "python" })).toBe("python");
    expect(languageOf({ code: "import sys", language: "javascript" })).toBe("javascript");
  });

  test.each([
    ['__author__ = "A. Student"\n\nfrom mrjob.job import MRJob\n', "python"],
    ["LIMIT = 3\r\nimport sys, re\r\n# reads `books/*`", "python"],
    ["const text = `\nimport sys\n`;", "javascript"],
    ["limit = 3 /*\nfrom mrjob.job import MRJob\n*/", "javascript"],
    ['text = "\\\r\nimport sys;"', "javascript"],
  ])("of %j is %s", (code, language) => expect(languageOf({ code })).toBe(language));
});

describe("files", () => {
  test.each([
    ["cp1252", "windows-1252", Buffer.from("Café\r\n", "latin1")],
    ["koi8-r", "koi8-r", Buffer.from("\xcd\xc9\xd2", "latin1")],
    ["utf-8-sig", undefined, Buffer.from("\ufeffCafé\n")],
    ["utf-16", undefined, Buffer.from("\ufeffCafé\n", "utf16le")],
    ["utf-16-le", "utf-16le", Buffer.from("Cafe\r\n", "utf16le")],
    ["utf-16-be", "utf-16be", Buffer.from("Café\n", "utf16le").swap16()],
    [undefined, undefined, Buffer.from("Café\r\n", "latin1")],
    [undefined, undefined, gzipSync("Café\n")],
    [undefined, "windows-1252", Buffer.from("SQLite format 3\0\x8a CREATE TABLE shops (name)", "latin1")],
  ])("Python gets a side file's own bytes, and the codec %s if the user names %s", async (codec, named, bytes) => {
    const file = await read(bytes, named);
    const module = withSideFile(python(), file);
    expect([module.binaryFiles?.f, module.encodings?.f]).toEqual([bytes.toString("base64"), codec]);
    expect(buildModule(python(), { inputs: [file] }).encodings?.f).toBe(codec);
    expect(withSideFile(python(), sideFilesIn(module)[0] as InputFile)).toEqual(module);
  });

  test("only JavaScript gets NFC, and other line ends in a side file", async () => {
    const file = await read("e\u0301\r\n");
    const seenBy = (program: Program) => [
      inputsOf([file], { records: "lines", language: program.language })[0]?.text,
      withSideFile(program, file).files?.f,
      notesOf(file, program.language).length,
    ];
    expect(seenBy(python())).toEqual(["e\u0301\n", "e\u0301\r\n", 0]);
    expect(seenBy(JAVASCRIPT)).toEqual(["é\n", "é\n", 1]);
  });

  test("plain UTF-8 is kept once", async () => {
    expect(await read("Café\n")).toEqual({ name: "f", text: "Café\n", bytes: 6, notes: [] });
  });

  test("a binary file is refused as input, and as a side file of JavaScript", async () => {
    const file = await read(Buffer.from("\x89PNG", "latin1"));
    expect(() => inputsOf([file], { records: "lines", language: "python" })).toThrow("f: This is a picture");
    expect(() => withSideFile(JAVASCRIPT, file)).toThrow("f: This is a picture");
  });

  test("too many files are reported once", async () => {
    const taken = Array.from({ length: MAX_FILES - 1 }, (_, i) => inputFile(String(i), ""));
    const sources = ["a", "b", "c"].map((name) => new File([], name));
    const { bad } = await readFiles(sources, { ...READING, taken });
    expect(bad).toEqual([{ name: "b", tooLarge: true, problem: expect.stringContaining("2 files are left out") }]);
  });

  test.each([
    ['sqlite3.connect("shops.db")', {}, ["shops.db"]],
    ['  FILES = [\n"./shops.db#db", "names"]', {}, ["shops.db", "names"]],
    ['  DIRS = ["data#d"]', {}, ["data/deep/x"]],
    ['self.add_file_arg("--list", help="(a file)", default="names")', {}, ["names"]],
    ['self.add_file_arg("-l", "--list")', { l: ["names", "shops.db"] }, ["names", "shops.db"]],
    ['# ==> job.py --list=names <==\nself.add_file_arg("--list")', {}, ["names"]],
    ['self.add_passthru_arg("--list")', { list: "names" }, []],
  ])("%j with %j has the side files %j", (code, params, names) => {
    const files = ["in.txt", "shops.db", "my/names", "my/data/deep/x"].map((name) => ({ name }));
    expect([...separate(python(code), files, params).side.keys()]).toEqual(names);
  });
});

describe("parameters and settings", () => {
  test("an option is listed by its long name, or else by its short one", () => {
    const code = 'self.add_passthru_arg("-k", default=3)\nself.add_passthru_arg("-t", "--top", default="a")';
    expect(Object.fromEntries(paramsIn(python(code)))).toEqual({ k: "3", top: "a" });
  });

  test("a repeated parameter keeps all values, and one with a name of Hadoop is a setting too", () => {
    const { params, repeatedParams, settings } = buildModule(python(), {
      params: { skip: ["a", "b"], "mapred.reduce.tasks": "2" },
    });
    expect(params).toEqual({ skip: "b", "mapred.reduce.tasks": "2" });
    expect(repeatedParams).toEqual({ skip: ["a", "b"] });
    expect(settings).toEqual([{ name: "mapred.reduce.tasks", value: "2" }]);
  });

  test.each([
    ["mapreduce.job.reduces=1", 1],
    ["mapreduce.job.reduces=30 2:mapred.reduce.tasks=3", 3],
    ["mapreduce.job.reduces=0 2:mapreduce.job.reduces=x top=1", 17],
  ])("with %s, the task timeout is chosen for %i reduce tasks", (text, tasks) => {
    expect(fewestReduceTasks(17, parseSettings(text))).toBe(tasks);
  });

  test("settings can be pasted from a command", () => {
    const settings = parseSettings(`-D a=b -Dc="-k1,1 -k2,2nr" \\\r\n -partitioner X -numReduceTasks 2
      2:options=-k1,1 -k2n -jobconf tab=$'\\t' name="it's" empty=`);
    expect(settings).toEqual([
      { name: "a", value: "b" },
      { name: "c", value: "-k1,1 -k2,2nr" },
      { name: "mapred.partitioner.class", value: "X" },
      { name: "mapreduce.job.reduces", value: "2" },
      { name: "options", value: "-k1,1 -k2n", step: 1 },
      { name: "tab", value: "\t" },
      { name: "name", value: "it's" },
      { name: "empty", value: "" },
    ]);
    expect(parseSettings(formatSettings(settings))).toEqual(settings);
  });

  test.each([
    ["-D a", "“a” is not a setting"],
    ["a=b -input x", "“-input” is not a setting"],
    ["0:a=b", "Steps count from 1"],
    ["-partitioner -D a=b", "-partitioner needs a value"],
    ['a="b c', "not closed"],
  ])("%j is refused", (text, reason) => expect(() => parseSettings(text)).toThrow(reason));
});

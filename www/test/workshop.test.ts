import { expect, test } from "vitest";
import examples from "../../core/example-protocols/index.json";
import firstTypes from "../../web/package/protocol.d.ts?raw";
import laterTypes from "../../web/package/protocol-all.d.ts?raw";
import {
  expectsNode,
  namesAfter,
  optionsAt,
  parseApi,
  plannedValue,
} from "../src/features/addons/workshop/editor/api.js";
import { changedLines, difference, toggled } from "../src/features/addons/workshop/edits.js";

const types = `${firstTypes}\n${laterTypes}`;
const programs = import.meta.glob<string>("../../core/example-protocols/*.js", {
  query: "?raw",
  import: "default",
  eager: true,
});

test("every declared word is explained, and is written without its types", () => {
  const { groups, asked } = parseApi(types);
  const words = groups.flat();
  expect(words.length).toBe(types.match(/^declare /gm)?.length);
  const usages = words.map(({ usage }) => usage);
  expect(usages).toEqual(
    expect.arrayContaining(["on(name, (body, from) => …, options?)", "send(to, name, body?)", "majority"]),
  );
  expect(usages.filter((usage) => /[:|<]/.test(usage))).toEqual([]);
  expect(asked.map(({ name }) => name)).toContain("answered");
});

test("options and the names of nodes are offered where they fit", () => {
  const keys = (...path: string[]) => optionsAt(parseApi(types), path).map(({ name }) => name);
  expect(keys("assume")).toEqual(expect.arrayContaining(["links", "crashes", "clocks"]));
  expect([keys("assume", "clocks"), keys("on"), keys("client"), keys("send")]).toEqual([
    ["drift", "offset"],
    ["at"],
    ["retry"],
    [],
  ]);
  expect(keys("linearizable")).toContain("write");
  expect(keys("linearizable")).not.toContain("answered");
  const starts = ['send("L', 'send(["Lock", "', 'client(5, "', '{ at: "', 'send("Lock", "', 'send(["Lock"], "'];
  expect(starts.filter(expectsNode)).toEqual(starts.slice(0, 4));
  expect(plannedValue('client(1, "my-lock", "put", 1, { retry: false });', "put")).toBe("1");
});

test("the names of a program are offered where they fit", () => {
  const program = 'on("ping", f); on("pong", f); timer("tick", f); ask("put", f);\nclient(1, "N1", "put", { k: 1 });';
  expect(namesAfter('  send(["N1", "N2"], "p', program)).toEqual(["ping", "pong"]);
  expect(namesAfter('reply("', program)).toEqual(["ping", "pong"]);
  expect(namesAfter('after([1, 2], "', program)).toEqual(["tick"]);
  expect(namesAfter('client(5, "N1", "', program)).toEqual(["put"]);
  expect(namesAfter('send("N', program)).toEqual([]);
  expect(namesAfter('send(me, "ping", "', program)).toEqual([]);
  expect([plannedValue(program, "put"), plannedValue(program, "get")]).toEqual(["{ k: 1 }", ""]);
});

test("every change of an example protocol can be made and taken back, also below a line of the visitor's", () => {
  for (const { name, changes } of examples)
    for (const change of changes) {
      const code = programs[`../../core/example-protocols/${name}.js`] ?? "";
      const text = `// mine\n${code}`;
      const made = toggled(code, text, change);
      expect(made).toMatchObject({ isMade: false, text: text.replace(change.from, () => change.to) });
      expect(toggled(code, made?.text ?? "", change)).toEqual({ isMade: true, line: made?.line, text });
    }
  expect(toggled("a = disk", "b = 1", { from: "disk", to: "memory" })).toBeNull();
});

test("a difference is told in whole words, with its line", () => {
  expect(difference("a\nb = disk(1)", "a\nb = dusk(1)")).toEqual({ line: 2, was: "disk", is: "dusk" });
  expect(difference("a; b;", "a;")).toEqual({ line: 1, was: "b;", is: "" });
  expect(difference("a", "a")).toBeNull();
  expect(changedLines("a\nb\nc", "a\n\nx\nc")).toEqual([3]);
});

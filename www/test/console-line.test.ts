import { expect, test } from "vitest";
import { choicesFor, completed, parseLine } from "../src/model/console-command.js";

const parse = (line: string) => parseLine(line, ["C1", "C2"]);

test("a line may name its client first", () => {
  for (const line of ["C2 get x", " c2> get x", "C2>get x"])
    expect(parse(line)).toEqual({ requests: [{ client: "C2", operation: { do: "get", key: "x" } }] });
  expect(parse("c2")).toEqual({ choose: "C2" });
  expect(parse("C7 get x")).toEqual({ error: "There is no C7. Choose C1 or C2." });
  expect(parse("C1 help")).toEqual({ help: true });
});

test("a key that looks like a client can be assigned", () => {
  for (const line of ["c1=5", "c1 = 5", "c1  = 5"])
    expect(parse(line)).toEqual({ requests: [{ operation: { do: "put", key: "c1", value: "5" } }] });
});

test.each([
  ['put "my key" v', { key: "my key", value: "v" }],
  ["put 'a \"b\"' c\\ d", { key: 'a "b"', value: "c d" }],
  [String.raw`put k "a\"b\\c\d"`, { value: String.raw`a"b\c\d` }],
  ["put k a'; 'b", { value: "a; b" }],
  ["put   k   “two words” ;", { value: "two words" }],
  ['"a=b"=c', { key: "a=b", value: "c" }],
  ['put "a=b" c', { key: "a=b", value: "c" }],
  ['cas g "hello world" bye', { expected: "hello world", value: "bye" }],
  ['cas g "nothing" ""', { expected: "nothing", value: "" }],
  ["SET name blue", { do: "put", key: "name", value: "blue" }],
  ["DEL name", { do: "delete", key: "name" }],
])("%s is read as in a shell", (line, operation) => {
  expect(parse(line)).toMatchObject({ requests: [{ operation }] });
});

test("semicolons separate commands, and one mistake refuses the whole line", () => {
  expect(parse("put a 1; C2 get a;get b")).toMatchObject({
    requests: [{ client: undefined, operation: { value: "1" } }, { client: "C2" }, { client: "C2" }],
  });
  for (const line of ["put a 1; b", 'put a "1', "put a it's", "put a 1\\", ";", 'put "" 1'])
    expect(parse(line), line).toHaveProperty("error");
});

test("completion quotes a key that needs it", () => {
  const complete = (line: string) => completed(line, choicesFor(line, ["my key", "a b", "ab"]));
  expect(["get m", 'DEL "my ', "x=1;g", "get a"].map(complete)).toEqual([
    'get "my key" ',
    'DEL "my key" ',
    "x=1;get ",
    "get a",
  ]);
});

test("completion keeps the name of the client", () => {
  const complete = (line: string) => completed(line, choicesFor(line, ["name"]));
  expect(["C2 ap", "C2>ap", "C2 get n", "C2 ", "he"].map(complete)).toEqual([
    "C2 append ",
    "C2>append ",
    "C2 get name ",
    "C2 ",
    "help ",
  ]);
});

test("the users of a sharded service have no locks", () => {
  expect(parseLine("U1 lock l", ["U1"], "shards")).toEqual({
    error: "“lock” is not an operation here. Try put x 1, get x, put x 1 at 0 or del x.",
  });
});

test.each([
  ['Append("x", "y")', { do: "append", key: "x", value: "y" }],
  ['C2 ck.Put("a, b", "c); d=e");', { do: "put", key: "a, b", value: "c); d=e" }],
  ['v := ck.Get( "x" )', { do: "get", key: "x" }],
  ["Put (“x”, “”)", { do: "put", key: "x", value: "" }],
  ["cas(x,nothing,2)", { do: "cas", key: "x", expected: null, value: "2" }],
])("%s is read as a call of the labs' Clerk", (line, operation) => {
  expect(parse(line)).toMatchObject({ requests: [{ operation }] });
});

test("a call of Put can name a version, where keys have one", () => {
  const line = 'ck.Put("x", "at", 3)';
  const operation = { do: "put-at", key: "x", value: "at", version: 3 };
  expect(parseLine(line, ["C1"], "versions")).toEqual({ requests: [{ operation }] });
  expect(parse(line)).toEqual({ error: expect.stringContaining("Keys have no versions here") });
});

test("parentheses in a key or a value make no call", () => {
  expect(parse("put (a) f(1); x=f(1)")).toMatchObject({
    requests: [{ operation: { key: "(a)", value: "f(1)" } }, { operation: { key: "x", value: "f(1)" } }],
  });
});

test.each([
  ['Apend("x", "y")', "“Apend” is not an operation here."],
  ['FETCH"x"', '“FETCH"x"” is not an operation here.'],
  ['Append("x", "y"', '“Append("x", "y"” must end with a closing parenthesis.'],
  ['Put("x" "y")', '“Put("x" "y")” needs one comma between its arguments.'],
  ['Append("x")', 'Append takes a key and a value. Try Append("x", "1").'],
  ["Get()", 'Get takes one key. Try Get("x").'],
])("the error for %s quotes what was typed", (line, error) => {
  expect(parse(line)).toEqual({ error: expect.stringContaining(error) });
});

import { expect, test } from "vitest";
import { choicesFor, completed, parseInput, parseLine } from "../src/model/console-command.js";
import { splitLines } from "../src/model/shell-words.js";

const parse = (line: string) => parseInput(line, ["C1", "C2"]);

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

const put = (key: string, value: string, client?: string) => ({ operation: { do: "put", key, value }, client });

test("each line of a pasted block is a command, and a client's name holds only for its line", () => {
  expect(parse("put apple 1\nput banana 2\nput cherry 3\n")).toEqual({
    requests: [put("apple", "1"), put("banana", "2"), put("cherry", "3")],
  });
  expect(parse('\n  C2> a=1; b=2\n\nck.Put("c", "3")')).toEqual({
    requests: [put("a", "1", "C2"), put("b", "2", "C2"), put("c", "3")],
  });
  expect(parse("help\n")).toEqual({ help: true });
});

test("a line break in quotes is part of the value", () => {
  expect(parse("put a 'one\ntwo'\nput b \"\n\"")).toEqual({ requests: [put("a", "one\ntwo"), put("b", "\n")] });
});

test.each([
  ["put a 1\n\nget\nput b 2", "Line 3: The key is missing."],
  ["put a 'x\ny'\nhelp", "Line 3: A block can have only operations."],
  ["put a D:\\\nput b 2", "Line 1: The line ends with a backslash."],
  ["put a 1\nput b it's\nget b", "Line 2: The quote ' is never closed."],
])("the block %j is refused whole, with its wrong line", (block, error) => {
  expect(parse(block)).toEqual({ error: expect.stringContaining(`Nothing was sent. ${error}`) });
});

test.each([
  ['put user {"name":"Ann"}', '{"name":"Ann"} was read as {name:Ann}'],
  ['get x\nuser="{"age":3}"', '"{"age":3}" was read as {age:3}'],
  [String.raw`put path C:\Users\ann`, String.raw`C:\Users\ann was read as C:Usersann`],
  [String.raw`Put(a\b, "1"); get x`, String.raw`a\b was read as ab`],
  ["put a it's Bob's", "it's Bob's was read as its Bobs, as in a shell. To keep a quote or a backslash, type a"],
])("%j gets a remark on what the quoting removes", (line, remark) => {
  expect(parse(line)).toMatchObject({ remark: expect.stringContaining(remark) });
});

test.each([
  [`put user '{"name":"Ann"}'`, '{"name":"Ann"}'],
  [String.raw`path='C:\Users\ann'`, String.raw`C:\Users\ann`],
  [String.raw`put a it\'s\ D:\\`, "it's D:\\"],
  ['Put("a","b c")', "b c"],
  ['"a b"="c d"', "c d"],
])("%s is quoted on purpose, and gets no remark", (line, value) => {
  expect(parse(line)).toMatchObject({ requests: [{ operation: { value } }], remark: undefined });
});

test("completion quotes a key that needs it", () => {
  const complete = (line: string) => completed(line, choicesFor(line, ["my key", "a b", "ab"]));
  expect(["get m", 'DEL "my ', "x=1;g", "x=1\ng", "get a"].map(complete)).toEqual([
    'get "my key" ',
    'DEL "my key" ',
    "x=1;get ",
    "x=1\nget ",
    "get a",
  ]);
});

test("apostrophes in two pasted lines do not make them one command", () => {
  const lines = splitLines("put a don't\nput b 'x\ny'\nput c can't");
  expect(lines.map(({ line }) => line)).toEqual(["put a don't", "put b 'x\ny'", "put c can't"]);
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

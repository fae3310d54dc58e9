import { expect, test } from "vitest";
import { choicesFor, completed, parseLine } from "../src/model/console-command.js";

const parse = (line: string) => parseLine(line, ["C1", "C2"]);

test("a line may name its client first", () => {
  for (const line of ["C2 get x", " c2> get x", "C2>get x"])
    expect(parse(line)).toEqual({ client: "C2", operation: { do: "get", key: "x" } });
  expect(parse("c2")).toEqual({ choose: "C2" });
  expect(parse("C7 get x")).toEqual({ error: "There is no C7. Choose C1 or C2." });
  expect(parse("C1 help")).toEqual({ help: true });
});

test("a key that looks like a client can be assigned", () => {
  for (const line of ["c1=5", "c1 = 5", "c1  = 5"])
    expect(parse(line)).toEqual({ client: undefined, operation: { do: "put", key: "c1", value: "5" } });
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
    error: "“lock” is not an operation here. Try put x 1 at 0 or get x.",
  });
});

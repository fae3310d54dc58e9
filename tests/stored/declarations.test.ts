import { expect, test } from "vitest";
import { breaks } from "./declarations.js";

const RELEASED = `
export interface Config { seed: number; spares?: number }
export type Action = { do: "crash"; node: number } | { do: "put" | "append"; node: number };
export interface Frame { leader: number }
export class Run { static open(config: Config): Run; act(action: Action): Frame; }
export function version(): string;`;

test.each([
  ["function version", "function release", "no longer: version exists"],
  ["; spares?: number", "", "no longer: Config.spares exists"],
  ["spares?", "spares", "new: Config.spares must be given"],
  ["seed: number", "seed: number; salt: number", "new: Config.salt must be given"],
  ["seed: number", "seed: string", "no longer: Config.seed is number"],
  [' | "append"', "", 'no longer: Action<"append"> exists'],
  ['"crash"; node: number', '"crash"', 'no longer: Action<"crash">.node exists'],
  ["leader: number", "leader: number | null", "new: Frame.leader can be null"],
  ["leader:", "leader?:", "no longer: Frame.leader is always there"],
  ["action: Action", "action: Action, at: number", "new: Run.act(argument 2) must be given"],
  ["static open", "open", "no longer: Run::open exists"],
])("“%s” changed to “%s” breaks programs", (from, to, said) => {
  expect(breaks(RELEASED, RELEASED.replace(from, to))).toContain(said);
});

test.each([
  ["seed: number", "seed: number; salt?: number"],
  ["leader: number", "leader: number; term: number | null"],
  ["Action = ", 'Action = { do: "heal"; all: boolean } | '],
  ["action: Action", "deed: Action, at?: number"],
  ["export function", "export function more(n: number): void; export function"],
])("“%s” changed to “%s” breaks none", (from, to) => {
  expect(breaks(RELEASED, RELEASED.replace(from, to))).toEqual([]);
});

test("a string may get names to complete, but must not be narrowed to them", () => {
  const withKind = (type: string) => `export interface Node { kind: ${type} }`;
  expect(breaks(withKind("string"), withKind('"server" | (string & {})'))).toEqual([]);
  expect(breaks(withKind("string"), withKind('"server" | "client"'))).toEqual(["no longer: Node.kind is string"]);
});

test("an object that gets a name is still compared field by field", () => {
  const released = "export interface Hunt { found: { why: string; at: number } | null }";
  const named = (fields: string) => `export interface Hunt { found: Find | null } export interface Find { ${fields} }`;
  expect(breaks(released, named("why: string; at: number; next: Find"))).toEqual([]);
  expect(breaks(released, named("why: string"))).toContain("no longer: Hunt.found<why>.at exists");
  expect(breaks(released, named("why: string; at: number | null"))).toContain("new: Hunt.found<why>.at can be null");
});

test("a program gets the arguments of its callback, and gives the result", () => {
  const released = `export interface Seen { at: number } export interface Wish { seed: number }
    export function watch(onStep: (seen: Seen) => Wish): void;`;
  const after = (from: string, to: string) => breaks(released, released.replace(from, to));
  expect(after("at: number", "at: number; step: number")).toEqual([]);
  expect(after("at: number", "at: number | null")).toContain("new: Seen.at can be null");
  expect(after("seed: number", "seed: number; salt: number")).toContain("new: Wish.salt must be given");
});

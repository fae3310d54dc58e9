// The manuals' tables of places, settings, rules, checks and commands are written from the code's own tables. A table
// stands between `<!-- table: NAME -->` and `<!-- end -->`. `make manuals` writes them anew.

import { readdirSync, readFileSync } from "node:fs";
import { span } from "@splitbrain/shared/format.js";
import init, { type Config, Playground } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import keyValue from "../../docs/reference/key-value-reference.md?raw";
import mapreduce from "../../docs/reference/mapreduce-reference.md?raw";
import playground from "../../docs/reference/playground.md?raw";
import raft from "../../docs/reference/raft-reference.md?raw";
import { type Group, groupOf, type Setting, withDefaults } from "../src/features/run/setup/settings.js";
import { commandsOf, type Service } from "../src/model/console-command.js";
import { DEMONSTRATIONS } from "../src/model/demonstrations.js";
import { TOUR } from "../src/model/labs.js";
import { PLACES } from "../src/model/places.js";

await init();

const MS = 1_000;
const MINUTE = 60_000 * MS;

/** The engine has no table of its limits, so a test below compares these with what it accepts. */
const LIMITS: { readonly [K in keyof Config]?: readonly [least: number, most?: number] } = {
  servers: [1, 101],
  spares: [0, 100],
  clients: [0, 32],
  heartbeat: [MS, MINUTE],
  electionTimeout: [MS, MINUTE],
  entriesPerMessage: [1],
  leaseLook: [MS, MINUTE],
  maxRaftState: [256, 2 ** 32],
  snapshotChunk: [1],
  latency: [0, MINUTE],
  diskLatency: [0, MINUTE],
  loss: [0, 1000],
  duplication: [0, 1000],
  reordering: [0, 1000],
};

const LIVENESS = ["leader-in-time", "followers-in-time", "leader-stays", "hand-over-in-time"];
const SERVICE_CHECKS = ["same-state", "exactly-once", "fresh-reads", "one-lock-holder"];

const run = Playground.open({ judged: LIVENESS });
const [rules, checks] = [run.rules(), run.checks()];
run.free();
const fields = Playground.formFields();
const defaults = withDefaults(Playground.defaultConfig(), fields);
const { servers, spares, clients } = groupOf(fields, "nodes");

const code = (text: string) => `\`${text}\``;

function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  expect(rows).not.toHaveLength(0);
  return [heads, heads.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function settingRow(name: keyof Config, { label, title = "", choices, unit, empty }: Setting): string[] {
  const number = (value: number) => (unit && value > 0 ? span(value) : value.toLocaleString("en"));
  const value = defaults[name];
  const [least = 0, most] = LIMITS[name] ?? [];
  const allowed = choices
    ? Object.values(choices).join("; ")
    : `${number(least)} ${most === undefined ? "or more" : `to ${number(most)}`}`;
  const usual =
    value == null ? empty : (choices?.[String(value)] ?? [value].flat().map(Number).map(number).join(" to "));
  expect(choices ?? LIMITS[name], `the limits of ${name}`).toBeDefined();
  expect(usual, `the default of ${name}`).toBeDefined();
  return [label, code(name), String(usual), allowed, title];
}

const settingsTable = (group: Group) =>
  table(
    ["setting", "in `Config`", "default", "values", "notes"],
    Object.entries(group).map(([name, setting]) => settingRow(name as keyof Config, setting)),
  );

const rulesTable = (protocol: string) =>
  table(
    ["rule", "source", "protects", "what it says"],
    rules
      .filter((rule) => rule.protocol === protocol)
      .map(({ name, section, kind, sentence }) => [code(name), section, kind, sentence]),
  );

const checksTable = (isListed: (name: string, citation: string) => boolean) =>
  table(
    ["property", "source", "what must hold"],
    checks
      .filter(({ name, citation }) => isListed(name, citation))
      .map(({ name, citation, sentence }) => [code(name), citation.replace(/^(Raft|MapReduce) /, ""), sentence]),
  );

const SERVICES: readonly Service[] = ["sessions", "versions", "shards"];

function commandsTable(): string {
  const all = SERVICES.flatMap((service) => commandsOf(service).map((command) => ({ ...command, service })));
  const meanings = new Map(all.map(({ example, meaning }) => [example, meaning]));
  const servicesOf = (example: string) => all.filter((one) => one.example === example).map(({ service }) => service);
  return table(
    ["command", "what it does", "with"],
    [...meanings].map(([example, meaning]) => [code(example), meaning, servicesOf(example).join(", ")]),
  );
}

const TABLES: Readonly<Record<string, () => string>> = {
  places: () =>
    table(
      ["place", "address", "what it is for"],
      Object.values(PLACES).map(({ name, address, about }) => [name, address ? code(address) : "none", about]),
    ),
  commands: commandsTable,
  "raft settings": () => settingsTable({ servers, spares, ...groupOf(fields, "raft"), ...groupOf(fields, "network") }),
  "raft rules": () => rulesTable("Raft"),
  "raft invariants": () =>
    checksTable((name, citation) => citation.startsWith("Raft") && ![...SERVICE_CHECKS, ...LIVENESS].includes(name)),
  "raft liveness": () => checksTable((name) => LIVENESS.includes(name)),
  "service settings": () => settingsTable({ clients, ...groupOf(fields, "service") }),
  "service rules": () => rulesTable("Key/value service"),
  "service invariants": () => checksTable((name) => SERVICE_CHECKS.includes(name)),
  "mapreduce rules": () => rulesTable("MapReduce"),
  "mapreduce invariants": () => checksTable((_, citation) => citation.startsWith("MapReduce")),
};

const MANUALS = {
  playground,
  "raft-reference": raft,
  "key-value-reference": keyValue,
  "mapreduce-reference": mapreduce,
};
const MARKED = /<!-- table: (.+?) -->.*?<!-- end -->/gs;

test.each(Object.entries(MANUALS))("%s.md is up to date; if not, run `make manuals`", async (name, text) => {
  const fresh = text.replace(MARKED, (_, id: string) => `<!-- table: ${id} -->\n\n${TABLES[id]?.()}\n\n<!-- end -->`);
  await expect(fresh).toMatchFileSnapshot(`../../docs/reference/${name}.md`);
});

test("each table stands in the manuals once", () => {
  const marked = Object.values(MANUALS).flatMap((text) => [...text.matchAll(MARKED)].map(([, id]) => id));
  expect(marked.sort()).toEqual(Object.keys(TABLES).sort());
});

test.each(Object.entries(DEMONSTRATIONS))(
  "playground.md has the address of every demonstration of %s",
  (place, titles) => {
    const row = playground.split("\n").find((line) => line.startsWith(`| \`#${place}/show/\` |`));
    for (const name of Object.keys(titles)) expect(row).toContain(`\`${name}\``);
  },
);

test("a manual that counts the tour's cards has the right number", () => {
  const root = new URL("../../", import.meta.url);
  const docs = readdirSync(new URL("docs", root), { recursive: true, encoding: "utf8" }).map((name) => `docs/${name}`);
  const files = ["README.md", "ARCHITECTURE.md", "www/README.md", ...docs.filter((name) => name.endsWith(".md"))];
  for (const file of files) {
    const text = readFileSync(new URL(file, root), "utf8");
    for (const [count] of text.matchAll(/\d+(?= (?:cards|demonstrations)\b)/g))
      expect.soft(Number(count), file).toBe(TOUR.length);
  }
});

test.each(Object.entries(LIMITS))("the engine accepts %s within the manual's limits only", (name, [least, most]) => {
  const isRange = Array.isArray(defaults[name as keyof Config]);
  // One server leaves the most room for spares.
  const open = (value: number) => () =>
    Playground.open({ servers: 1, [name]: isRange ? [value, value] : value }).free();
  expect(open(least)).not.toThrow();
  expect(open(least - 1)).toThrow();
  expect(open(most ?? 1e9)).not.toThrow();
  if (most !== undefined) expect(open(most + 1)).toThrow();
});

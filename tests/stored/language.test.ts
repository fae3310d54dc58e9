// Every line that a story of a release could have is still understood.

import { expect } from "vitest";
import { labs } from "./modules.js";
import { having, some, stillOpens } from "./releases.js";

/** The examples of the story language, by the titles of its parts. */
const partsOf = (language: Record<string, string[]>) => (title: string) => some(language[title] ?? []);

/**
 * The lines need not make sense together. They are read in order, so a complaint about a line after them shows that all
 * were understood.
 */
function expectUnderstood(lines: readonly string[], code?: string): void {
  const text = [...lines, "nonsense"].join("\n");
  expect(() => labs.story(text, true, code)).toThrow(new RegExp(`^line ${lines.length + 1}: .*nonsense`));
}

stillOpens(
  "every line, fact and name of the story language is understood",
  ({ json }) => {
    const part = partsOf(json("language.json"));
    expectUnderstood([
      ...["The head", "Telling and waiting", "Deeds"].flatMap(part),
      ...part("Facts").map((fact) => `expect ${fact}`),
      ...part("Topics").map((topic) => `tell ${topic}`),
      ...part("Messages").map((message) => `drop every ${message} to S1`),
      ...part("Properties").map((property) => `expect ${property} is broken`),
      ...part("Rules").map((rule) => `rule ${rule} off`),
      ...["Questions", "A goal"].flatMap(part),
    ]);
  },
  having("language.json"),
);

stillOpens(
  "every line and fact about a protocol is understood",
  ({ json }) => {
    const part = partsOf(json("language.json"));
    const paxos: string = JSON.parse(json<{ script: string }>("runs/shelf-paxos.json").script).config.protocol.script
      .code;
    const [example = "", given = "", inline = "", ...settings] = part("A protocol");
    const rest = [
      ...settings,
      ...part("Lines about a protocol"),
      ...part("Facts about a protocol").map((fact) => `expect ${fact}`),
    ];
    expectUnderstood(["title From the shelf", example, ...rest]);
    expectUnderstood(["title From outside", given, ...rest], paxos);
    expectUnderstood(["title In the story", inline, ...paxos.split("\n"), "---", ...rest]);
  },
  having("runs/shelf-paxos.json"),
);

stillOpens(
  "every newer line, fact, and name of a message or an example program is understood",
  ({ text }) => expectUnderstood(text("story-lines.txt").trimEnd().split("\n")),
  having("story-lines.txt"),
);

// Stories whose nodes run a protocol, in the WebAssembly that the page uses.

import init, {
  acts,
  checkTask,
  setProtocolInterpreter,
  story,
  storyProgram,
  writeStory,
} from "@splitbrain/shared/internal/extras.js";
import initScript, { runProtocol } from "splitbrain/script";
import { expect, test } from "vitest";
import { course } from "../build/course.js";

await Promise.all([init(), initScript()]);
setProtocolInterpreter(runProtocol);

const lessons = course().stories.filter(({ text }) => storyProgram(text) !== null);
const SLOW = { timeout: 60_000 };
const CHANGED = 'title A\nprotocol paxos\nchange "acceptor = disk" to "acceptor = memory"';

test.for(lessons)("$name: its solution is judged as solved, and can be written as a story", SLOW, ({ text }) => {
  const { script, goal } = story(text, true);
  const solution = goal?.solution ?? "";
  expect([checkTask(text, script, true).state, checkTask(text, solution, true).state]).toEqual(["open", "solved"]);
  const again = story(writeStory(solution, "A"), true).script;
  expect(JSON.parse(again).fingerprint).toBe(JSON.parse(solution).fingerprint);
});

test("only an example protocol runs without consent, also if the checker knows the story already", SLOW, () => {
  expect(storyProgram("title A\nprotocol paxos")).toMatchObject({ example: "paxos", nodes: 3, isOurs: true });
  const { script } = story("title A\nprotocol paxos");
  expect(acts(script, 'ask N2 propose "red"')).toEqual([{ do: "request", node: 1, what: "propose", value: '"red"' }]);

  expect(storyProgram(CHANGED)).toMatchObject({ isOurs: false, code: expect.stringContaining("acceptor = memory") });
  expect(() => story(CHANGED)).toThrow(/not allowed to run/);
  expect(() => story("title A\nprotocol paxos", false, "for (;;);")).toThrow(/not allowed to run/);
  const text = lessons.find(({ name }) => name === "protocols/paxos")?.text ?? "";
  const begin = story(text, true).script;
  expect(checkTask(text, begin, true).state).toBe("open");
  expect(() => checkTask(text, begin)).toThrow(/not allowed to run/);
});

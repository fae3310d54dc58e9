import init, { History, Playground, story } from "@splitbrain/shared/internal/extras.js";
import { expose, wrap } from "comlink";
import { expect, test } from "vitest";
import { Handled } from "../src/engine/notices.js";
import "../src/engine/worker/error-fields.js";

test("an error keeps its fields on the way from the worker to the page", async () => {
  const { port1, port2 } = new MessageChannel();
  const fail = () => {
    throw Object.assign(new Error("line 3: no such node"), { code: "invalid-story", line: 3, uncloneable: () => {} });
  };
  expose(fail, port1);
  const error = await wrap<() => void>(port2)().catch((thrown: unknown) => thrown);
  port1.close();
  for (const one of [error, new Handled(error)])
    expect(one).toMatchObject({ message: "line 3: no such node", code: "invalid-story", line: 3 });
});

test("each kind of wrong call has its code, and a story's error has its line", async () => {
  await init();
  const run = Playground.open({ servers: 3 });
  const calls = [
    [() => run.runUntil(-1, 10), { code: "invalid-argument" }],
    [() => run.act({ do: "restart", node: 0 }), { code: "refused" }],
    [() => Playground.fromScript("{", [], false), { code: "invalid-saved-run" }],
    [() => History.open(new Uint8Array([0x1f, 0x8b, 8, 0, 0, 0, 0, 0]), {}), { code: "invalid-file" }],
    [() => story("title T\ncrush S1"), { code: "invalid-story", line: 2, reason: expect.not.stringMatching(/^line/) }],
    [() => story("title T\nwait 1 ms\nexpect S1 is down"), { code: "invalid-story", line: 3 }],
  ] as const;
  for (const [call, fields] of calls) expect(call).toThrow(expect.objectContaining(fields));
});

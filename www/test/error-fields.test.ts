import { expose, wrap } from "comlink";
import { expect, test } from "vitest";
import { Handled } from "../src/engine/notices.js";
import "../src/engine/worker/error-fields.js";

test("an error keeps its fields on the way from the worker to the page", async () => {
  const { port1, port2 } = new MessageChannel();
  const fail = () => {
    throw Object.assign(new Error("line 3: no such node"), { code: "story", line: 3, uncloneable: () => {} });
  };
  expose(fail, port1);
  const error = await wrap<() => void>(port2)().catch((thrown: unknown) => thrown);
  port1.close();
  for (const one of [error, new Handled(error)])
    expect(one).toMatchObject({ message: "line 3: no such node", code: "story", line: 3 });
});

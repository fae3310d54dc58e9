// A browser may refuse memory long before the page's own limit.

import { Playground } from "@splitbrain/shared/internal/engine.js";
import { watchMemory } from "@splitbrain/shared/trap.js";
import { expect, test, vi } from "vitest";
import { connectTo, viewOf } from "./connection.js";

test("the notice names memory, and a run that cannot be replayed to its end is restored halfway", async () => {
  const connection = await connectTo("raft");
  await connection.seek(2_000_000);

  watchMemory({ memory: new WebAssembly.Memory({ initial: 1, maximum: 1 }) });
  const trap = () => {
    throw new WebAssembly.RuntimeError("unreachable");
  };
  vi.spyOn(Playground.prototype, "seek").mockImplementationOnce(trap).mockImplementationOnce(trap);
  await expect(connection.seek(3_000_000)).rejects.toThrow("not enough memory");

  expect(connection.notice?.text).toMatch(/not enough memory.*Close other tabs/);
  expect(viewOf(connection).now).toBe(1_000_000);
});

import { expect, test, vi } from "vitest";
import { Host } from "../src/engine/worker/host.js";
import { connectTo, viewOf } from "./connection.js";

test("one step back undoes one step forward exactly", async () => {
  const connection = await connectTo("raft");
  const shown = () => {
    const { now, frame } = viewOf(connection);
    return { now, step: frame.moment.step, nodes: frame.nodes };
  };
  const forward = [];
  for (let i = 0; i < 6; i++) {
    await connection.step();
    forward.push(shown());
  }

  for (const earlier of forward.slice(0, -1).reverse()) {
    await connection.stepBack();
    expect(shown()).toEqual(earlier);
  }
});

test("refreshes that wait behind a seek share one call, and none overtakes a task", async () => {
  const connection = await connectTo("raft");
  await connection.refresh();
  const read = vi.spyOn(Host.prototype, "read");
  void connection.seek(2e6);
  void connection.refresh();
  void connection.refresh();
  void connection.seek(3e6);
  await connection.refresh();
  expect(viewOf(connection).now).toBe(3e6);
  expect(read).toHaveBeenCalledTimes(2);

  await connection.refresh();
  expect(read).toHaveBeenCalledTimes(3);
});

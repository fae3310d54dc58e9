import { expect, test } from "vitest";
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

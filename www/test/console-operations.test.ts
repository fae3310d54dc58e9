// From a line of the console to its printed answer, in the real engine.

import { expect, test } from "vitest";
import { Outbox } from "../src/features/key-value/outbox.js";
import { answerTo, isCut, listed } from "../src/features/key-value/transcript.js";
import { parseOperation } from "../src/model/console-command.js";
import { advance, connectTo, viewOf } from "./connection.js";

/** Sends the lines through C1 of a new cluster, each after the answer to the one before. */
async function connectionAfter(lines: readonly string[]) {
  const connection = await connectTo("kv");
  connection.need({}, { operations: lines.length });
  const client = viewOf(connection).frame.nodes.findIndex(({ name }) => name === "C1");
  const outbox = new Outbox(connection);
  for (const line of lines) {
    const operation = parseOperation(line);
    if ("error" in operation) throw new Error(operation.error);
    await outbox.send([{ client, operation }]);
    await advance(connection, 1_000_000);
  }
  return connection;
}

/** Returns what the console prints after each line. */
async function answersTo(...lines: string[]): Promise<string[]> {
  const view = viewOf(await connectionAfter(lines));
  return listed(view.operations, undefined).map((operation) => answerTo(operation, view));
}

test("compare-and-set writes only over the expected value", async () => {
  const answers = await answersTo("cas x nothing 1", "cas x 2 3", "cas x 1 4", "get x");
  expect(answers).toEqual(["ok", "not equal", "ok", '"4"']);
});

test("a deleted key is missing, and an empty value is read back as empty", async () => {
  const answers = await answersTo('x=""', "get x", "delete x", "get x");
  expect(answers).toEqual(["ok", '""', "ok", "nothing"]);
});

test.each([81, 5_000])(
  "a value of %i characters can be read whole, as a get read it and as it is now",
  async (length) => {
    const long = "é".repeat(length);
    const connection = await connectionAfter([`put x ${long}`, "get x", "append x !", "get y"]);
    const cutOperations = listed(viewOf(connection).operations, undefined).filter(isCut);
    const read = cutOperations.map(({ client, incarnation, number }) =>
      connection.valueRead({ client, incarnation, number }),
    );
    expect(await Promise.all(read)).toEqual([long]);
    expect(await connection.valueStored(0, "x")).toBe(`${long}!`);
    expect(await connection.valueStored(0, "y")).toBeUndefined();
  },
);

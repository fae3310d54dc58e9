// `stream` on a Node that lacks what its realm needs, as 22.7 does.

import { expect, test, vi } from "vitest";
import { UsageError } from "../src/command.js";
import { createRealm } from "../src/commands/stream/realm.js";

vi.mock("node:vm", async (original) => ({ ...(await original<object>()), constants: {} }));

test("the refusal names the Node to use", () => {
  const create = () => createRealm(vi.fn(), () => false);
  expect(create).toThrow(UsageError);
  expect(create).toThrow(/22\.8 or newer/);
});

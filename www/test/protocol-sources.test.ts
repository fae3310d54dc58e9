// Which example one of the user's protocols is a copy of.

import { expect, test, vi } from "vitest";
import { packedExamples } from "../build/example-protocols.js";
import type { Connection } from "../src/engine/connection.js";
import { ProtocolDocument } from "../src/features/addons/workshop/document.js";
import { protocolDraft, savedProtocol } from "../src/features/addons/workshop/drafts.js";
import { ownSource, type Source, sourceNamed } from "../src/features/addons/workshop/sources.js";

const entries = new Map<string, string>();
vi.stubGlobal("localStorage", {
  length: 0,
  getItem: (key: string) => entries.get(key) ?? null,
  setItem: (key: string, value: string) => void entries.set(key, value),
  removeItem: (key: string) => void entries.delete(key),
});
vi.stubGlobal("addEventListener", () => {});
vi.mock("../src/engine/download.js", () => ({ download: async () => Response.json(packedExamples()) }));

const paxos = await sourceNamed("paxos");
const raft = await sourceNamed("raft");

/** Stores a source as the editor does, and opens it again by its key. */
function reopened(source: Source): Promise<Source> {
  const document = new ProtocolDocument({ draftScope: "" } as Connection, () => {});
  document.isChosen = true;
  document.load(source, source.nodes);
  document.saveWorking();
  return sourceNamed(source.key);
}

test.each([
  ["a comment of the user's", "// Mine"],
  ["that of another example", raft.code.split("\n", 1)[0]],
])("a copy of an example keeps its changes if its first line is %s", async (_, firstLine) => {
  const code = `${firstLine}\n${paxos.code}`;
  const copy = await ownSource({ code, nodes: 3, title: "Mine", exampleName: paxos.exampleName });
  expect(copy.changes).toEqual(paxos.changes);
  expect(await reopened(copy)).toMatchObject({ code, changes: paxos.changes, exampleCode: paxos.code });
});

test("a link and a draft that name no example are recognised by their first line", async () => {
  const code = `${paxos.code}// Mine\n`;
  const linked = await ownSource({ code, nodes: 3 });
  expect(linked).toMatchObject({ title: `${paxos.title}, a copy`, changes: paxos.changes });

  await reopened(linked);
  protocolDraft(linked.key).amend(() => JSON.stringify({ ...savedProtocol(linked.key), exampleName: undefined }));
  expect(savedProtocol(linked.key)).not.toHaveProperty("exampleName");
  expect((await sourceNamed(linked.key)).changes).toEqual(paxos.changes);
});

test("a link with an unchanged example opens that example", async () => {
  expect((await ownSource({ code: paxos.code, nodes: 3 })).key).toBe("paxos");
});

// The split-brain experiment with the page's buttons: cut off the leader, send a command, heal.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { commandButton } from "../src/features/raft/command.js";
import { nodeButtons } from "../src/model/action-buttons.js";
import { overwrittenAtEnd } from "../src/model/lost-entries.js";
import { Buttons, SECOND } from "./buttons.js";

const WAITS = [0, 0.2, 1, 60];

async function expectOverwritten(lab: Buttons, server: number, text: string): Promise<void> {
  await lab.wait(10 * SECOND);
  const { logs, frame } = lab.view;
  const lost = logs.rows.filter((row) => row.server === server).map(overwrittenAtEnd);
  expect(lost).toMatchObject([{ entries: [{ text }] }]);
  expect(new Set(lab.logs.map(String)).size).toBe(1);
  expect([frame.committed, frame.verdict.broken]).toEqual([logs.longest, 0]);
}

test.each(WAITS.flatMap((first) => WAITS.map((second) => [first, second])))(
  "three clicks overwrite an entry, with %d s and %d s between them",
  async (first, second) => {
    const lab = await Buttons.at("raft", { seed: 1 + WAITS.indexOf(first) * WAITS.length + WAITS.indexOf(second) });
    const old = lab.leader;
    await lab.click("Cut off the leader");
    await lab.wait(first * SECOND);
    await lab.sendCommand();
    const [text = ""] = lab.logs[old.id] ?? [];
    await lab.wait(second * SECOND);
    await lab.click("Heal");
    await expectOverwritten(lab, old.id, text);
  },
);

test.each<Partial<Config>>([{ servers: 3 }, { noOp: true }, { checkQuorum: true }, { clients: 0, host: "tester" }])(
  "they do so in %o, after an earlier command, even if Heal is clicked before the engine has answered",
  async (config) => {
    const lab = await Buttons.at("raft", config);
    await lab.sendCommand();
    await lab.wait(SECOND);
    const old = lab.leader;
    await lab.click("Cut off the leader");
    await Promise.all([lab.sendCommand(), lab.click("Heal")]);
    const text = lab.logs[old.id]?.at(-1) ?? "";

    await lab.wait(10 * SECOND);
    expect(lab.view.logs.rows[old.id]?.lost?.entries).toMatchObject([{ text }]);
    expect(lab.logs.flat()).not.toContain(text);
  },
);

test("they do so after a partition that leaves the leader a follower", async () => {
  const lab = await Buttons.at("raft");
  const [partner = 0, ...others] = lab.followers.map(({ id }) => id);
  await lab.connection.act({ do: "partition", groups: [[lab.leader.id, partner], others] });
  await lab.wait(60 * SECOND);
  await lab.sendCommand();
  await lab.wait(SECOND);
  const [text = ""] = lab.logs[partner] ?? [];
  await lab.click("Heal");
  await expectOverwritten(lab, partner, text);
});

test("a client sends the command unless a majority is left without the leader", async () => {
  const lab = await Buttons.at("raft", { servers: 3 });
  const receivers = () => commandButton(lab.connection, lab.view.frame).receivers;
  expect(receivers()).toBe("");
  await lab.click("Cut off the leader");
  expect(receivers()).toBe("to each side");
  await lab.click("Crash a follower");
  expect(receivers()).toBe("");
});

test.each(["raft", "kv"] as const)("in %s, each server that believes it leads can be sent a command", async (place) => {
  const lab = await Buttons.at(place);
  const old = lab.leader;
  await lab.click("Cut off the leader");
  await lab.wait(5 * SECOND);
  const { frame } = lab.view;
  const offered = frame.nodes.filter((node) => nodeButtons(frame, node).some(({ name }) => name.endsWith("a command")));
  expect(offered.map(({ id }) => id)).toEqual([old.id, lab.leader.id].sort());

  await lab.clickOn(old, `Send ${old.name} a command`);
  await lab.wait(SECOND);
  expect(lab.logs.flat()).toHaveLength(1);
  const [text = ""] = lab.logs[old.id] ?? [];
  await lab.clickOn(lab.leader, `Send ${lab.leader.name} a command`);
  await lab.click("Heal");
  await expectOverwritten(lab, old.id, text);
});

// The page's buttons by their labels, for a run in the real engine.

import type { Config, Node } from "@splitbrain/shared/internal/engine.js";
import type { Connection } from "../src/engine/connection.js";
import { commandButton } from "../src/features/raft/command.js";
import { applyOffer } from "../src/features/run/faults/apply-offer.js";
import { nodeButtons } from "../src/model/action-buttons.js";
import { faultsOf } from "../src/model/fault-table.js";
import { PLACES, type RunPlace } from "../src/model/places.js";
import { repairsOf } from "../src/model/repairs.js";
import { advance, connect, runUntil, viewOf } from "./connection.js";

export const SECOND = 1_000_000;

export class Buttons {
  private constructor(readonly connection: Connection) {}

  /** Opens the run of a place with these changes, and lets its servers settle on a leader. */
  static async at(place: RunPlace, changes: Partial<Config> = {}): Promise<Buttons> {
    const buttons = new Buttons(connect());
    await buttons.connection.start({ ...PLACES[place].config, seed: 1, ...changes });
    buttons.connection.pause();
    buttons.connection.need({}, { focus: place === "raft" || place === "kv" || place === "mapreduce" ? place : null });
    await buttons.wait(3 * SECOND);
    return buttons;
  }

  get view() {
    return viewOf(this.connection);
  }

  get leader(): Node {
    return this.node(this.view.frame.leader ?? -1);
  }

  get followers(): Node[] {
    return this.view.frame.nodes.filter(({ server }) => server?.role === "follower");
  }

  /** The commands in each server's log. */
  get logs(): string[][] {
    return this.view.logs.rows.map(({ entries }) => entries.map(({ text }) => text));
  }

  node(id: number): Node {
    const node = this.view.frame.nodes[id];
    if (!node) throw new Error(`There is no node ${id}.`);
    return node;
  }

  async wait(span: number): Promise<void> {
    this.connection.pause();
    await advance(this.connection, span);
    await this.connection.refresh();
  }

  until(isReached: Parameters<typeof runUntil>[1]): Promise<void> {
    return runUntil(this.connection, isReached);
  }

  sendCommand(): Promise<void> {
    return commandButton(this.connection, this.view.frame).send();
  }

  /** Clicks a fault or a repair. */
  async click(label: string): Promise<void> {
    const offer = [...faultsOf(this.view), ...repairsOf(this.view)].find((one) => one.label === label);
    if (!offer?.effect) throw new Error(`“${label}” is not offered.`);
    await applyOffer(offer.effect, this.connection, new EventTarget());
  }

  /** Selects a node, and clicks one of its buttons. */
  async clickOn({ id }: Node, name: string): Promise<void> {
    const button = nodeButtons(this.view.frame, this.node(id)).find((one) => one.name === name);
    if (!button || button.why) throw new Error(`“${name}” is not offered. ${button?.why ?? ""}`);
    await this.connection.act(...button.actions);
  }
}

// The page's `Connection` with the real engine, in Node. The worker's side runs in the same thread, behind a message
// channel. No animation frame ever comes, so a run moves only when a test moves it.

import initEngine, { type Micros } from "@splitbrain/shared/internal/engine.js";
import initExtras from "@splitbrain/shared/internal/extras.js";
import { expose } from "comlink";
import initInterpreter from "splitbrain/script";
import { onTestFinished, vi } from "vitest";
import { Connection } from "../src/engine/connection.js";
import "../src/engine/worker/error-fields.js";
import { callExtras } from "../src/engine/worker/extras.js";
import { Host } from "../src/engine/worker/host.js";
import { PLACES, type RunPlace } from "../src/model/places.js";
import type { View } from "../src/model/view.js";

// On a busy machine the real engine can take longer than the usual limit.
vi.setConfig({ testTimeout: 120_000 });

// The worker finds the modules loaded, so it needs no addresses.
await Promise.all([initEngine(), initExtras(), initInterpreter()]);

function startWorker(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  expose(Object.assign(new Host(), { locate() {}, callExtras }), port1);
  return Object.assign(port2, { terminate: () => port2.close() });
}

vi.stubGlobal("Worker", startWorker);
vi.stubGlobal("window", globalThis);
vi.stubGlobal("location", new URL("http://localhost/"));
for (const name of ["addEventListener", "requestAnimationFrame", "cancelAnimationFrame"]) vi.stubGlobal(name, () => {});

/** Returns a connection that has no run yet. It ends with the test. */
export function connect(): Connection {
  const connection = new Connection(() => {});
  // Drafts outlive a connection, so each one gets its own.
  connection.draftScope = crypto.randomUUID();
  onTestFinished(async () => {
    // `end` rejects the calls that are still under way.
    await connection.refresh();
    connection.end();
  });
  return connection;
}

/** Returns a connection with the first run of a place, paused. */
export async function connectTo(place: RunPlace): Promise<Connection> {
  const connection = connect();
  await connection.start({ ...PLACES[place].config, seed: 1 });
  connection.pause();
  return connection;
}

export function viewOf({ view }: Connection): View {
  if (!view) throw new Error("No run is open.");
  return view;
}

export const advance = (connection: Connection, span: Micros): Promise<void> =>
  connection.seek(viewOf(connection).now + span);

/** Runs until `isReached` holds. Throws if it does not within a virtual minute. */
export async function runUntil(connection: Connection, isReached: (view: View) => boolean): Promise<void> {
  await connection.runUntil("Running", isReached, 60_000_000, () => 0);
  if (!isReached(viewOf(connection))) throw new Error(`The run never came to ${isReached}`);
}

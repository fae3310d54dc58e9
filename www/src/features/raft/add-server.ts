// Adds a server to a running cluster. The nodes of a run are fixed when it begins, so a run without a spare server is
// replayed with one.

import type { Config, NodeId } from "@splitbrain/shared/internal/engine.js";
import { actionsIn, readRun } from "@splitbrain/shared/saved-run.js";
import type { Connection } from "../../engine/connection.js";
import { renumbered } from "../../model/action-nodes.js";
import { toggled, whyNoChange } from "../../model/members.js";
import { nameIn, type View } from "../../model/view.js";

/** The ring has no room for more servers than this. */
const MAX_SERVERS = 9;
/** A step that no run reaches, so that only the time counts. The numbers of the steps change in the replay. */
const ANY_STEP = 2 ** 40;

const serversIn = ({ servers, spares = 0 }: Config) => servers + spares;

/** Returns a running server that is not a member. */
const spareIn = ({ frame }: View) =>
  frame.nodes.find(
    ({ id, kind, status }) => kind === "server" && status === "up" && !frame.members.voters.includes(id),
  );

const hasMovesByHand = (savedRun: string | null): boolean =>
  actionsIn(savedRun).some(({ act }) => act.do === "by-hand");

/** Returns why no server can be added now; null if one can. */
export function whyNoServer({ story, recorded }: Connection, view: View): string | null {
  const obstacle = whyNoChange(view);
  if (obstacle || spareIn(view)) return obstacle;
  if (story && !story.isQuiz) return "This lesson has no spare server.";
  // A replay with another node has other messages and timeouts, to which the moves would not fit.
  if (hasMovesByHand(recorded))
    return "A run with moves by hand cannot get another server. Start a new run with spare servers.";
  return serversIn(view.config) >= MAX_SERVERS ? `The picture has room for ${MAX_SERVERS} servers.` : null;
}

export async function addServer(connection: Connection): Promise<void> {
  const before = connection.view;
  if (!before) return;
  const obstacle = whyNoServer(connection, before);
  if (obstacle) return connection.showNotice(obstacle);

  const isReplayed = !spareIn(before);
  if (isReplayed) connection.pause();
  const playback = connection.deferPlayback();
  if (isReplayed) {
    const savedRun = await connection.savedRun();
    await connection.openSavedRun(withSpareServer(savedRun), connection.programs);
  }

  const view = connection.view ?? before;
  const spare = spareIn(view)?.id;
  if (spare === undefined) return;

  // The replay may end in another state, such as one without a leader.
  const newObstacle = whyNoChange(view);
  if (!newObstacle) await connection.act(...toggled(view.frame, spare));
  if (!connection.story) playback.play();

  if (isReplayed) {
    const name = nameIn(view.frame, spare);
    connection.showNotice(
      `The run was replayed with ${name} as a spare, so its details may differ. ${newObstacle ?? ""}`,
    );
  }
}

/**
 * Returns a saved run up to its saved moment, with one more spare server. The nodes after the servers move up by one.
 */
export function withSpareServer(savedRun: string): string {
  const run = readRun(savedRun);
  const spare: NodeId = serversIn(run.config);
  const movedUp = (node: NodeId): NodeId => (node >= spare ? node + 1 : node);

  // Messages get other numbers, so an action on one would hit another.
  const kept = run.acts.filter(({ after, act }) => after < run.saved.step && act.do !== "flight");
  return JSON.stringify({
    ...run,
    config: { ...run.config, spares: (run.config.spares ?? 0) + 1 },
    acts: kept.map(({ at, act }) => ({ at, after: ANY_STEP, act: renumbered(act, movedUp) })),
    saved: { at: run.saved.at, step: ANY_STEP },
    fingerprint: undefined,
  });
}

// Puts the questions about a drawing to the engine, and decides which size of cluster they are about.

import type { DrawingAnswers, FollowerVerdict, Reachability } from "@splitbrain/shared/internal/extras.js";
import type { Extras } from "../../../engine/worker/contract.js";

export interface Answers extends DrawingAnswers {
  /** The rows that were asked about. Unlike `drawing`, they state a size that the page has chosen. */
  readonly rows: string;
  /** The number of servers that the answers assume. */
  readonly size: number;
  /** Whether Raft can produce the logs; undefined while the search runs. */
  readonly reachability?: Reachability;
  /** Set if a run needs more servers than are drawn: their number, and the verdict on the rows alone. */
  readonly larger?: { readonly size: number; readonly rowsAlone: Reachability };
  /** The verdict on each follower, if the rows have no run together. */
  readonly followers?: readonly FollowerVerdict[];
}

/** Returns the answers that need no search. */
export async function quickAnswers(extras: Extras, rows: string): Promise<Answers> {
  const answers = await extras.askAboutLogs(rows);
  return { ...answers, rows, size: answers.drawing.size ?? answers.drawing.servers.length };
}

/** Clusters have an odd size, so an even number of rows is probably a part of one. */
export function looksPartial({ drawing }: Answers): boolean {
  return drawing.size === undefined && drawing.servers.length % 2 === 0;
}

/**
 * Adds whether the state can arise. If it needs more servers, rows that look partial get all answers for that size.
 * Other rows keep theirs, because their author most likely means the whole cluster.
 */
export async function searchedAnswers(extras: Extras, quick: Answers): Promise<Answers> {
  const { rows, drawing } = quick;
  const reachability = await extras.canArise(rows);
  if (reachability.verdict === "reachable") return { ...quick, reachability };

  const needsMore = reachability.verdict === "impossible" || looksPartial(quick);
  const size = needsMore ? await extras.largerCluster(rows) : undefined;
  const larger = size === undefined ? {} : { larger: { size, rowsAlone: reachability } };
  if (size !== undefined && looksPartial(quick)) {
    const sized = await quickAnswers(extras, await extras.rowsOfDrawing({ ...drawing, size }));
    return { ...sized, ...larger, drawing, reachability: await extras.canArise(sized.rows) };
  }

  const followers = drawing.servers.length > 2 ? await extras.canFollowersArise(rows) : [];
  return { ...quick, ...larger, reachability, followers };
}

/** Returns the servers from which a live run can start. Those that are not drawn come from the run that was found. */
export function startingServers(answers: Answers): Answers["drawing"]["servers"] | null {
  const { drawing, size, contradictions, reachability } = answers;
  if (contradictions.length > 0) return null;
  if (size === drawing.servers.length) return drawing.servers;
  return reachability?.verdict === "reachable" ? reachability.servers : null;
}

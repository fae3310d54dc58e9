// Reads what a workspace has selected and followed, and restores it from a link, a figure or a story.

import { cut } from "@splitbrain/shared/format.js";
import { tracked } from "../../engine/clock.js";
import { type Emphasis, operationName, operationNamed, selectionName, selectionNamed } from "../../model/emphasis.js";
import { followedOperation } from "../../model/operation-trace.js";
import type { Workspace } from "../workspace.js";

export type { Emphasis };

async function jobStateIn({ connection }: Workspace) {
  const { jobStateOf } = await tracked(import("../../features/mapreduce/state.js"));
  return jobStateOf(connection);
}

/** Returns what the workspace has selected and followed. */
export async function emphasisOf(workspace: Workspace): Promise<Emphasis> {
  const { view } = workspace.connection;
  if (!view) return {};

  const { selected, followed } = workspace.selection;
  // An operation that the view no longer lists can be named only if it was followed by its client and number.
  const numbered = followed && "client" in followed ? followed : null;
  const operation = followed && (followedOperation(view.operations, followed) ?? numbered);
  const key = view.config.workers > 0 ? (await jobStateIn(workspace)).followedKey : null;
  const followsKey = !operation || workspace.pictures.shown === "flow";
  return {
    select: selected ? selectionName(view.frame, selected) : undefined,
    follow: followsKey ? (key ?? undefined) : operationName(view.frame, operation),
  };
}

/**
 * Selects and follows what `emphasis` names, in the run that was just opened. A part that it leaves out stays as it is.
 * Throws if the run has no such thing. If the run waits for consent, this happens only once the user has agreed.
 */
export async function emphasize(workspace: Workspace, emphasis: Emphasis): Promise<void> {
  const { connection, selection } = workspace;
  if (connection.awaitingConsent) {
    connection.awaitingConsent.agreed = () => emphasize(workspace, emphasis);
    return;
  }
  // The story's own lines come first, so that a link or an attribute overrides them.
  await selection.storyApplied;
  await apply(workspace, emphasis);
}

/** Applies a story's lines. A job's key is left to `openStory`, which follows it before any command can. */
export function emphasizeStory(workspace: Workspace, { select, follow }: Emphasis): Promise<void> {
  const { view } = workspace.connection;
  const followsOperation = view && operationNamed(view.frame, follow);
  return apply(workspace, followsOperation ? { select, follow } : { select });
}

async function apply(workspace: Workspace, { select, follow }: Emphasis): Promise<void> {
  const { connection, selection, place } = workspace;
  const { view } = connection;
  if (!view) return;

  if (select) {
    const selected = selectionNamed(view.frame, select);
    const names = view.frame.nodes.map(({ name }) => name).join(", ");
    if (!selected) throw new Error(`There is no node “${cut(select, 40)}” to select. Choose from: ${cut(names, 120)}.`);
    // `select` downloads the inspector, which a figure does not have.
    if (place) selection.select(selected);
    else selection.selected = selected;
  }

  if (follow === undefined) return;
  const operation = operationNamed(view.frame, follow);
  if (operation) {
    selection.followed = operation;
    selection.pinFollowed();
    await connection.refresh();
  } else if (view.config.workers > 0) {
    const job = await jobStateIn(workspace);
    if (connection.view?.opened === view.opened) job.follow(follow);
  } else if (follow !== "") {
    throw new Error(
      `There is no operation “${cut(follow, 40)}” to follow. Name its client and its number, as in “C1 2”.`,
    );
  }
}

// The moves of the nodes of a job by hand. The engine says which of them are possible.

import { list } from "@splitbrain/shared/format.js";
import type { Action, JobMove, Node } from "@splitbrain/shared/internal/engine.js";
import { type Move, moveOf, powerMove, resumeMove, timerMoves } from "./by-hand.js";
import { isAsInPaper } from "./jobs.js";
import type { View } from "./view.js";

type Task = Extract<JobMove, { do: "run-task" }>["task"];
type Phase = Task["phase"];

/** The stages at which a worker can be stopped, each with its verb and what it has done by then. */
const STAGES = [
  ["read", "Read", "reads its input, and stops"],
  ["written", "Write", "writes its output to temporary files, and stops before it renames them"],
  ["renamed", "Rename", "gives its output its final name, and stops before its report arrives"],
] as const;

/** The other timers of a coordinator fire within the moves that are named after tasks. */
const COORDINATOR_TIMERS = ["ping", "alive", "take-over"];

const nameOf = ({ phase, number }: Task): string => `${phase} ${number}`;

/** The engine writes an action without its defaults, and with its fields in this order. */
function offered({ frame }: View, move: Move): Move {
  const text = JSON.stringify(move.action);
  return { ...move, isPossible: frame.byHand?.jobMoves?.some((one) => JSON.stringify(one) === text) ?? false };
}

function tasksOf({ flow }: View, node: Node): Task[] {
  const beside = flow?.workers.find(({ id }) => id === node.id)?.beside;
  return [node.worker?.task, beside].flatMap((task) => (task ? { phase: task.phase, number: task.number } : []));
}

function askMove(view: View, node: Node, phase: Phase | null): Move {
  const action: Action = { do: "ask-for-task", node: node.id, ...(phase === "reduce" && { reduce: true }) };
  const title = `${node.name} asks the coordinator for a ${phase ? `${phase} ` : ""}task, and gets the answer`;
  return offered(view, moveOf(node, `Ask for a ${phase ?? "task"}`, title, action));
}

function finishMove(view: View, node: Node, task: Task): Move {
  const title = `${node.name} reads, computes, writes, renames and reports what is left of ${nameOf(task)}`;
  return offered(view, moveOf(node, `Finish ${nameOf(task)}`, title, { do: "run-task", node: node.id, task }));
}

/** Returns one move for each slot of a worker: it asks for a task, or finishes the one that it has. */
function slotMoves(view: View, node: Node): Move[] {
  const tasks = tasksOf(view, node);
  const slots = isAsInPaper(view.config) ? (["map", "reduce"] as const) : [null];
  return slots.map((phase) => {
    const task = tasks.find((one) => phase === null || one.phase === phase);
    return task ? finishMove(view, node, task) : askMove(view, node, phase);
  });
}

/** Returns the moves that take a worker's tasks to a stage that they have not reached. */
function stageMoves(view: View, node: Node): Move[] {
  const movesOf = (task: Task) =>
    STAGES.map(([until, verb, effect]) => {
      const move = moveOf(node, `${verb} ${nameOf(task)}`, `${node.name} ${effect}`, {
        do: "run-task",
        node: node.id,
        task,
        until,
      });
      return offered(view, { ...move, short: verb });
    });
  return tasksOf(view, node)
    .flatMap(movesOf)
    .filter(({ isPossible }) => isPossible);
}

/** Returns the tasks that the coordinator takes to be in progress, oldest first, each with the ID of its worker. */
function tasksInProgress({ flow }: View): { task: Task; worker: number; deadline: number }[] {
  const attempts = [...(flow?.maps ?? []), ...(flow?.reduces ?? [])].flatMap(({ phase, number, attempts }) =>
    attempts.flatMap(({ worker, deadline }) =>
      deadline === null ? [] : { task: { phase, number }, worker, deadline },
    ),
  );
  return attempts.sort((one, other) => one.deadline - other.deadline);
}

/** Returns for each worker the move that makes the coordinator give up on it; null if there is none. */
function timeoutMoves(view: View, coordinator: Node): (Move | null)[] {
  const inProgress = tasksInProgress(view);
  const ofTask = (worker: Node): Move | null => {
    const position = inProgress.findIndex((attempt) => attempt.worker === worker.id);
    const { task } = inProgress[position] ?? {};
    if (!task) return null;

    const older = inProgress.slice(0, position).map((attempt) => nameOf(attempt.task));
    const others = older.length > 0 ? `. Older attempts time out too: ${list(older)}` : "";
    const title = `Time passes until the coordinator gives up on ${nameOf(task)} on ${worker.name}${others}`;
    return moveOf(coordinator, `Time out ${nameOf(task)}`, title, { do: "time-out-task", task });
  };
  const ofWorker = ({ id, name }: Node): Move => {
    const title = `${name} answers no ping until the coordinator marks it as failed`;
    return moveOf(coordinator, `Time out ${name}`, title, { do: "time-out-worker", node: id });
  };

  const workers = view.frame.nodes.filter(({ kind }) => kind === "worker");
  const moves = workers.map(isAsInPaper(view.config) ? ofWorker : ofTask).map((move) => move && offered(view, move));
  return moves.map((move) => (move?.isPossible && coordinator.coordinator?.role !== "standby" ? move : null));
}

/** Returns the coordinator's own timers. Its retry timer is offered only if a request of its own may be lost. */
function coordinatorTimers({ flow }: View, node: Node): Move[] {
  const names = flow?.job?.phase === "loading" ? [...COORDINATOR_TIMERS, "retry"] : COORDINATOR_TIMERS;
  return timerMoves(node).filter(({ action }) => action.do === "fire" && names.includes(action.timer));
}

/**
 * Returns the moves in the box of a node of a job. Each kind of move has a place of its own, which is null while
 * there is no such move, so that no button takes the place of another.
 */
export function boxMoves(view: View, node: Node): (Move | null)[] {
  if (node.kind === "store") return [powerMove(node)];
  if (node.kind === "coordinator")
    return [...timeoutMoves(view, node), resumeMove(node) ?? coordinatorTimers(view, node)[0] ?? null, powerMove(node)];
  return [...slotMoves(view, node), resumeMove(node) ?? stageMoves(view, node)[0] ?? null, powerMove(node)];
}

/** Returns all moves of a node of a job. */
export function jobNodeMoves(view: View, node: Node): Move[] {
  const ofWorker = () => [...slotMoves(view, node), ...stageMoves(view, node)];
  const ofCoordinator = () => [...timeoutMoves(view, node), ...coordinatorTimers(view, node)];
  const own = node.kind === "worker" ? ofWorker() : node.kind === "coordinator" ? ofCoordinator() : [];
  return [...own, resumeMove(node), powerMove(node)].filter((move) => move !== null);
}

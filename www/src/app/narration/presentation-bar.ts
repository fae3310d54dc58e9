// What a lecturer can do in the bar of a presentation, besides Back and Next.

import { html, nothing, type TemplateResult } from "lit";
import { tracked } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { clientButton, commandButton } from "../../features/raft/command.js";
import { DELIVER_ALL } from "../../model/by-hand.js";
import { isOver } from "../../model/jobs.js";
import type { View } from "../../model/view.js";
import type { StepperButton } from "../../ui/stepper.js";
import type { Workspace } from "../workspace.js";

/** Runs the job of the form, which a presentation hides. So a notice says why the job was refused. */
async function runJob(connection: Connection): Promise<void> {
  const [{ runDraft }, { jobStateOf }] = await Promise.all([
    tracked(import("../../features/mapreduce/run.js")),
    tracked(import("../../features/mapreduce/state.js")),
  ]);
  if (await runDraft(connection)) return;
  const { submission } = jobStateOf(connection);
  if (submission.kind === "refused") connection.showNotice(submission.message, "error");
  if ("problem" in submission) connection.showNotice(`The job was not started: ${submission.problem.message}`, "error");
}

/** Returns the action that gives the run's system something to do; null if it has none, or a job is under way. */
export function primaryActionOf({ connection, system }: Workspace, { frame, config }: View): StepperButton | null {
  if (system === "mapreduce") {
    const go = (): void => void runJob(connection).catch(connection.showError);
    return isOver(frame.job) ? { label: frame.job ? "Run again" : "Run", title: "Submit the job", go } : null;
  }
  // By hand, the leader's menu has the command of a Raft cluster.
  const takesCommands = system === "kv" || (system === "raft" && config.servers > 0 && !frame.byHand);
  if (!takesCommands) return null;

  const { receivers, title, send } = system === "kv" ? clientButton(connection) : commandButton(connection, frame);
  return { label: `Send a command ${receivers}`.trim(), title, go: () => void send() };
}

/** Whether the primary action is the only way on, because workers do nothing without a job. */
export const awaitsJob = ({ system }: Workspace, { frame }: View): boolean => system === "mapreduce" && !frame.job;

/** Draws the buttons of free play: the primary action, and Play or, by hand, Deliver all. */
export function drawFreePlayButtons(workspace: Workspace, view: View): TemplateResult {
  const { connection } = workspace;
  const drawButton = ({ label, title, go }: StepperButton, className = "") =>
    html`<button class=${className} title=${title} aria-disabled=${!go} @click=${() => go?.()}>${label}</button>`;
  const deliverAll = view.frame.flights.length > 0 ? () => void connection.act(DELIVER_ALL.action) : null;
  const time: StepperButton = view.frame.byHand
    ? { label: DELIVER_ALL.name, title: DELIVER_ALL.title, go: deliverAll }
    : { label: connection.playing ? "Pause" : "Play", title: "Play or pause (Space)", go: () => connection.toggle() };
  const action = awaitsJob(workspace, view) ? null : primaryActionOf(workspace, view);
  return html`${drawButton(time, "time")}${action ? drawButton(action) : nothing}`;
}

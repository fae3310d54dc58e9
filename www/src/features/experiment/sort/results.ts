// What the three runs of the sort experiment show, beside what the paper reports.

import { count, span } from "@splitbrain/shared/format.js";
import type { JobBytes } from "../../../model/job.js";
import { KILLED_WORKERS, SAMPLE_EVERY, type SortKind, type SortTrial } from "../../../model/sort-trial.js";

export const RUNS: Readonly<Record<SortKind, { readonly title: string; readonly paperSeconds: number }>> = {
  normal: { title: "Normal execution", paperSeconds: 891 },
  "no-backups": { title: "No backup tasks", paperSeconds: 1283 },
  killed: { title: `${KILLED_WORKERS} workers killed`, paperSeconds: 933 },
};

export const STAGES: readonly (keyof JobBytes)[] = ["input", "shuffle", "output"];

/** Returns megabytes per second for each interval between two samples. A rate is negative when finished work was lost. */
export const ratesOf = ({ samples }: SortTrial, stage: keyof JobBytes): number[] =>
  samples.slice(1).map((sample, i) => (sample[stage] - (samples[i]?.[stage] ?? 0)) / SAMPLE_EVERY);

const percentMore = (time: number, normal: number): number => Math.round(100 * (time / normal - 1));

/** Writes how much longer `time` is than `normal`, as `+44 %`. */
export function increase(time: number, normal: number): string {
  const percent = percentMore(time, normal);
  return `${percent < 0 ? "−" : "+"}${Math.abs(percent)}\u00a0%`;
}

export function summaryOf({ kind, backups, lost, tail }: SortTrial): string {
  if (kind === "normal") return `Idle workers started ${count(backups, "backup attempt")}.`;
  if (kind === "no-backups") return `For the last ${span(tail)}, one reduce task kept the job waiting.`;
  return `${count(lost, "completed map")} lost their output, and ran again one after another.`;
}

export type Guess = "no-backups" | "killed" | "same";

export const CHOICES: readonly { readonly guess: Guess; readonly text: string }[] = [
  { guess: "killed", text: `Killing ${KILLED_WORKERS} workers, because their finished maps must run again` },
  { guess: "no-backups", text: "Switching off backup tasks, because the job waits for the straggler" },
  { guess: "same", text: "Both cost about the same, because the job waits for a few tasks either way" },
];

/** Two times count as the same if they differ by no more than this many percent of the normal time. */
const SAME_WITHIN = 5;

export function verdictOn(guess: Guess, time: Readonly<Record<SortKind, number>>): { isRight: boolean; text: string } {
  const lead = percentMore(time["no-backups"], time.normal) - percentMore(time.killed, time.normal);
  const answer: Guess = Math.abs(lead) <= SAME_WITHIN ? "same" : lead > 0 ? "no-backups" : "killed";
  const measured =
    `Without backup tasks the time changed by ${increase(time["no-backups"], time.normal)}, ` +
    `and with killed workers by ${increase(time.killed, time.normal)}.`;
  const why = {
    "no-backups": "Lost maps run again at full speed, but the job cannot end before the straggler's last task.",
    killed: "The lost maps run again one after another, which takes longer than waiting for this straggler.",
    same: "Waiting for this straggler takes about as long as running the lost maps again.",
  }[answer];
  return { isRight: guess === answer, text: `${guess === answer ? "Right." : "Not so."} ${measured} ${why}` };
}

// A program with several steps or rounds runs as a chain of jobs.

import type { Chain, Job } from "../internal/extras.js";

/** Names a job of a chain: “count”, “round 3” or “rank, round 3”. */
export function titleOf(
  { step = 0, round = 0 }: { step?: number; round?: number },
  { steps }: Pick<Chain, "steps">,
): string {
  const { name = "", rounds } = steps[step] ?? {};
  if (rounds === 1) return name;

  const ofRound = `round ${round + 1}`;
  return steps.length > 1 ? `${name}, ${ofRound}` : ofRound;
}

/** Names where a job has failed. In a chain that is the round, because `until` belongs to no task. */
export function placeOfFailure({ failure }: Job, chain: Chain | null | undefined): string {
  if (!chain) return failure?.task ?? "";
  const latest = chain.jobs.at(-1) ?? {};
  return titleOf(latest, chain);
}

/** Returns the latest job with the start and the repeated work of its whole chain. */
export function withTotals(job: Job, chain: Chain | null | undefined): Job {
  const [first] = chain?.jobs ?? [];
  if (!chain || !first) return job;

  const sum = (field: "reissued" | "backups" | "lost") => chain.jobs.reduce((total, one) => total + one[field], 0);
  return {
    ...job,
    submittedAt: first.submittedAt,
    reissued: sum("reissued"),
    backups: sum("backups"),
    lost: sum("lost"),
  };
}

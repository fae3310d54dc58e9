// The verdict of the checks in a few words.

import { count, inWords } from "@splitbrain/shared/format.js";
import type { Violation } from "@splitbrain/shared/internal/engine.js";
import { nameIn, type View } from "../../../model/view.js";

export interface Verdict {
  readonly text: string;
  /** The same in a word or two, for a phone. */
  readonly brief: string;
  /** The number of properties that hold, or else of those that are violated, in words. */
  readonly tally: string;
  readonly isBroken: boolean;
  /** True if nothing is violated, but a check could not decide. */
  readonly isUndecided?: true;
  /** The most serious violation, or a protocol's earliest, once the view has the checks of this moment. */
  readonly violation: Pick<Violation, "at" | "step"> | null;
}

export function verdictOf({ frame, checks, config, history }: View, lanes: "servers" | "clients"): Verdict {
  const { holds, broken } = frame.verdict;
  const { verdict, operation } = frame.linearizability;
  if (verdict === "violated" && operation && (lanes === "clients" || broken === 0)) {
    const text = `Not linearizable: ${nameIn(frame, operation.client)}'s ${operation.text} → ${operation.reply}`;
    const tally = `${count(Math.max(1, broken), "property", "properties")} violated`;
    return { text, brief: "Violated", tally, isBroken: true, violation: operation };
  }
  const properties = count(broken > 0 ? broken : holds, "property", "properties");
  if (broken > 0) {
    const [first] = checks
      .filter(({ name, violation }) => violation && name === (frame.worst?.name ?? name))
      .sort((a, b) => (a.violation?.step ?? 0) - (b.violation?.step ?? 0));
    const name = first ? (frame.protocol ? first.name : inWords(first.name)) : "a property";
    const text = `Violated${first?.violation?.outside ? " outside the assumptions" : ""}: ${name}${broken > 1 ? `, and ${broken - 1} more` : ""}`;
    return {
      text,
      brief: "Violated",
      tally: `${properties} violated`,
      isBroken: true,
      violation: first?.violation ?? null,
    };
  }
  // The answers of a user's own service are checked by its tests and in its history, so they are not among these
  // properties.
  const isOwnService = !!config.seating?.service;
  const isLinearizable = lanes === "clients" && frame.linearizability.verdict === "linearizable";
  // By hand the lanes with the dots are folded away.
  const hasDots = !frame.byHand && history?.operations.some(({ point }) => point);
  const text = isLinearizable
    ? `Linearizable${hasDots ? ": the dots show one valid order" : ""}`
    : `No check${isOwnService ? " of Raft" : ""} has failed`;
  const tally = `${properties}${isOwnService ? " of Raft" : ""} ${holds === 1 ? "holds" : "hold"}`;
  const undecided =
    verdict === "unknown" ? "linearizability" : checks.find((check) => !check.holds && !check.violation)?.name;
  if (undecided) {
    const brief = "Cannot tell";
    return { text: `${brief}: ${undecided}`, brief, tally, isBroken: false, isUndecided: true, violation: null };
  }
  if (frame.job?.code)
    return { text: "The system's invariants hold", brief: "Invariants", tally, isBroken: false, violation: null };
  return { text, brief: isLinearizable ? "Linearizable" : "Checks pass", tally, isBroken: false, violation: null };
}

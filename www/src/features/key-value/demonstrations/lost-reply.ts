// A leader commits a write and is cut off with its reply. The client's retry puts the write into the log a second time
// (Raft §8).

import type { PathEvent } from "splitbrain";
import { CannotStage } from "../../../engine/demonstrations/staging.js";
import { DEMONSTRATIONS } from "../../../model/demonstrations.js";
import { calm, complete, elect, put, stored, verdict } from "./cluster.js";
import type { Demonstration } from "./staging.js";

/** The later ones are for runs in which the user or the steady traffic has written the earlier ones. */
const KEYS = ["x", "y", "z", "s", "t"];
const LETTERS = "abcdefghijklmnopqrstuvwxyz";

export const lostReply: Demonstration = {
  title: DEMONSTRATIONS.kv.retry,
  steps: [
    "The reply to a committed write is lost",
    "The leader is cut off and replaced",
    "The client times out and retries",
    "The new leader receives the duplicate",
  ],
  rule: ({ service }) => (service === "versions" ? "versions-checked" : "duplicate-detection"),
  otherRules: ["sessions-on-every-replica", "retry-keeps-number"],

  *script(staging) {
    const { clients, followers } = yield* calm(staging);
    const [client] = clients;
    const sender = staging.name(client);
    const hasVersions = staging.scene.config.service === "versions";
    const key = KEYS.find((one) => LETTERS.startsWith(stored(staging, one).value)) ?? "q";
    const value = LETTERS.charAt(stored(staging, key).value.length % LETTERS.length);
    yield { drop: { client, isolate: true } };
    const write = yield* staging.send(client, hasVersions ? put(staging, key, value) : { do: "append", key, value });
    /** Finds the first event of these kinds after a step. */
    const after = (step: number, ...kinds: PathEvent["kind"][]) => {
      const event = write().path.find((one) => one.step > step && kinds.includes(one.kind));
      if (!event && write().returned) throw new CannotStage("the client got its answer too early");
      return event;
    };

    yield* staging.until(() => !staging.scene.frame.dropping, "the leader did not answer");
    const lost = yield* staging.until(() => after(0, "reply-lost"), "the leader did not answer");
    if (staging.isOff("answer-after-apply")) throw new CannotStage("the leader answered before it applied the write");
    yield* staging.stepDone(
      `${staging.name(lost.node)} has applied “${write().text}”, but its reply is lost. ${sender} cannot know whether the write happened.`,
    );
    const successor = yield* elect(staging, followers);
    yield* staging.stepDone(
      `${staging.name(successor)} is the new leader. Its log has the write too, because a majority had stored it.`,
    );
    yield* staging.until(() => after(lost.step, "sent"), "the client did not retry");
    const number = staging.isOff("retry-keeps-number") ? "a new number" : `the same number, #${write().number}`;
    yield* staging.stepDone(`${sender} times out, and sends the request again with ${number}.`);

    // The new leader may execute the first entry only now, so the duplicate is the event at another index.
    const first = write().path.find(({ kind }) => kind === "committed")?.index;
    const second = yield* staging.until(
      () =>
        write().path.find(
          ({ kind, index, step }) =>
            step > lost.step && index !== first && ["skipped", "executed", "refused", "remembered"].includes(kind),
        ),
      "no server recognised the retry",
    );
    const server = staging.name(second.node);
    const twice = `${sender}’s ${hasVersions ? "put" : "append"} is in the log twice, at ${first} and ${second.index}`;
    if (second.kind === "remembered")
      return `${server} found the retry in its table of last requests and repeated the answer, so the write took effect once.`;
    if (second.kind === "skipped")
      return (
        `${twice}, but took effect once: ` +
        `${server} noted #${write().number} in its table of last requests at entry ${first}, and so skipped the duplicate.`
      );
    if (second.kind === "refused") return `${twice}, but took effect once: ${server} refused the outdated version.`;
    staging.cited = { client, life: write().life, number: write().number };
    const { reply } = yield* complete(staging, client, { do: "get", key });
    return `${twice}, and took effect twice: a get returns “${reply}”${verdict(staging)}`;
  },
};

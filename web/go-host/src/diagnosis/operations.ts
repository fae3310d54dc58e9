// Says what is wrong with a history that is not linearizable, in the words that core/mit/src/diagnosis.rs has for our own tests.
//
// The checker blames one operation. Each function here looks for one classic bug among the operations on its key, and states only facts of
// the history.

import { count, seconds } from "@splitbrain/shared/format.js";
import { type Evidence, type Finding, inShard, LOST, quoted, short } from "./finding.js";
import type { Operation } from "./history.js";

/** Looks for a bug that explains the blamed operation. `others` are the other operations on its key, in the order of their calls. */
type Bug = (blamed: Operation, others: readonly Operation[]) => Required<Finding> | null;

const WITH_VERSIONS: readonly Bug[] = [otherVersion, lostPut, refusedButDone, usedTwice, goesBack, refusedAlone];
const WITH_APPENDS: readonly Bug[] = [doneTwice, lostWrite, goesBack];

/** Explains the history of a test that says it is not linearizable. */
export function explainHistory(evidence: Evidence): Finding {
  const { operations = [], blamed = null } = evidence.history ?? {};
  if (blamed === null) return { cause: "not linearizable" };
  const others = operations.filter((other) => other.key === blamed.key && other !== blamed);
  const answer = `At ${seconds(blamed.returned)} of the history ${nameOf(blamed)}${inShard(blamed.key, evidence)} returns ${resultOf(blamed)}`;
  for (const bug of blamed.version === null ? WITH_APPENDS : WITH_VERSIONS) {
    const found = bug(blamed, others);
    if (found) return { cause: found.cause, why: `${answer}. ${found.why}` };
  }
  return { cause: "not linearizable", why: `${answer}, which no order of the operations on that key explains` };
}

/** Finds the only put whose value a get has, if the get does not have the version after that put's. */
function otherVersion(get: Operation, others: readonly Operation[]): ReturnType<Bug> {
  if (get.kind !== "get" || get.outcome !== "OK") return null;
  const [put, second] = others.filter((other) => other.kind === "put" && other.value === get.value);
  if (!put || second || versionAfter(put) === get.version) return null;
  const why = `That is the value of ${nameOf(put)}, but with version ${get.version} in place of ${versionAfter(put)}`;
  return { cause: "wrong version", why };
}

/** Finds the confirmed puts that a get does not show. A refused put does not tell the key's version, so the next get stands for it. */
function lostPut(blamed: Operation, others: readonly Operation[]): ReturnType<Bug> {
  const isRefused = blamed.outcome === "ErrVersion";
  const read = isRefused ? others.find((other) => other.kind === "get" && other.called >= blamed.returned) : blamed;
  if (!read || (read.kind !== "get" && read.outcome !== "ErrNoKey")) return null;
  const version = read.kind === "get" ? versionOf(read) : 0;
  const lost = others.filter(
    (put) => put.kind === "put" && isConfirmedBy(put, blamed.called) && versionOf(put) >= version,
  );
  const subject = isRefused ? `The next get returns version ${version}, which` : "That";
  return lost.length > 0 ? { cause: "lost put", why: `${subject} ${lacks(lost)}` } : null;
}

/** Finds a put that returned `ErrVersion`, although a get shows its value at the next version, which no other put has written. */
function refusedButDone(blamed: Operation, others: readonly Operation[]): ReturnType<Bug> {
  const all = [blamed, ...others];
  // Only the version that the blamed operation saw or needed is of interest. Later ones may be wrong too.
  const puts = all.filter((put) => put.kind === "put" && put.called <= blamed.returned);
  const shown = new Set(all.filter((get) => get.kind === "get").map((get) => `${get.version} ${get.value}`));
  const effectOf = (put: Operation) => `${versionAfter(put)} ${put.value}`;
  const allowed = new Set(all.filter((put) => put.kind === "put" && put.outcome !== "ErrVersion").map(effectOf));
  const put = puts.find(
    (put) => put.outcome === "ErrVersion" && shown.has(effectOf(put)) && !allowed.has(effectOf(put)),
  );
  if (!put) return null;
  const subject = put === blamed ? "it" : `${nameOf(put)}, called at ${seconds(put.called)} and refused,`;
  const why = `But a get shows that ${subject} took effect. A put that was sent again must return ErrMaybe`;
  return { cause: "wrong ErrVersion", why };
}

/** Finds another put that was confirmed at the same version as the blamed one. */
function usedTwice(blamed: Operation, others: readonly Operation[]): ReturnType<Bug> {
  const isSame = (put: Operation) => put.kind === "put" && put.outcome === "OK" && put.version === blamed.version;
  const other = isSame(blamed) ? others.find((put) => isSame(put) && put.called <= blamed.returned) : undefined;
  if (!other) return null;
  const why = `So did ${nameOf(other)}, called at ${seconds(other.called)}, but only one put can replace a version`;
  return { cause: "version used twice", why };
}

/** Finds that a put was refused although a get had shown its version, and no other put can have replaced that version. */
function refusedAlone(put: Operation, others: readonly Operation[]): ReturnType<Bug> {
  if (put.outcome !== "ErrVersion") return null;
  const same = others.filter((other) => other.version === put.version && other.called <= put.returned);
  const get = same.find((other) => other.kind === "get" && other.returned <= put.called);
  if (!get || same.some((other) => other.kind === "put" && other.outcome !== "ErrVersion")) return null;
  const why = `But ${nameOf(get)} returned that version at ${seconds(get.returned)}, and no other put has replaced it`;
  return { cause: "wrong ErrVersion", why };
}

/** Finds a get that returned before the blamed one began, and that showed a later state of the key. */
function goesBack(blamed: Operation, others: readonly Operation[]): ReturnType<Bug> {
  if (blamed.kind !== "get") return null;
  const isLater = (get: Operation) =>
    blamed.version === null
      ? get.value.length > blamed.value.length &&
        get.value.startsWith(blamed.value) &&
        !mayBeReplaced(get, blamed, others)
      : versionOf(get) > blamed.version;
  const get = others.find((other) => other.kind === "get" && other.returned < blamed.called && isLater(other));
  if (!get) return null;
  const why = `Before it began, ${nameOf(get)} returned ${resultOf(get)} at ${seconds(get.returned)}: ${LOST}`;
  return { cause: "stale read", why };
}

/** Finds an append whose text a get has more often than clients have written it since the value was last replaced. */
function doneTwice(get: Operation, others: readonly Operation[]): ReturnType<Bug> {
  if (get.kind !== "get") return null;
  const writes = others.filter((other) => other.kind !== "get" && other.called <= get.returned);
  const replacedAt = writes.filter((put) => put.kind === "put" && isConfirmedBy(put, get.called)).at(-1)?.called ?? -1;
  const recent = writes.filter((write) => !isConfirmedBy(write, replacedAt));
  const twice = recent.find(({ kind, value }) => {
    const times = (text: string) => text.split(value).length - 1;
    if (kind !== "append" || value === "" || times(get.value) < 2) return false;
    return times(get.value) > recent.reduce((sum, write) => sum + times(write.value), 0);
  });
  if (!twice) return null;
  // If an earlier append had the same text, the put in between may have been lost instead.
  const isAmbiguous = writes.some((write) => write.value === twice.value && isConfirmedBy(write, replacedAt));
  const otherwise = isAmbiguous ? ", or the put before it is lost" : "";
  const why = `In it ${nameOf(twice)}, called at ${seconds(twice.called)}, took effect twice${otherwise}`;
  return { cause: "repeated append", why };
}

/** Finds the writes that were confirmed before a get began, and that the get does not show. */
function lostWrite(get: Operation, others: readonly Operation[]): ReturnType<Bug> {
  if (get.kind !== "get") return null;
  const confirmed = others.filter((write) => write.kind !== "get" && isConfirmedBy(write, get.called));
  const lost = confirmed.filter((write) => !get.value.includes(write.value) && !mayBeReplaced(write, get, others));
  return lost[0] ? { cause: `lost ${lost[0].kind}`, why: `That ${lacks(lost)}` } : null;
}

/** Returns true if a put may have replaced the value between the operation `earlier` and the get. */
const mayBeReplaced = (earlier: Operation, get: Operation, others: readonly Operation[]): boolean =>
  others.some(
    (put) => put.kind === "put" && put !== earlier && put.called <= get.returned && !isConfirmedBy(put, earlier.called),
  );

const isConfirmedBy = (write: Operation, at: number): boolean => write.outcome === "OK" && write.returned < at;

const versionOf = (operation: Operation): number => operation.version ?? 0;

const versionAfter = (put: Operation): number => versionOf(put) + 1;

/** Names the first of some lost writes, and counts the others. */
function lacks([first, ...later]: readonly Operation[]): string {
  if (!first) return "";
  const more = later.length > 0 ? `, and ${count(later.length, "later write")}` : "";
  return `lacks ${nameOf(first)}, which was confirmed at ${seconds(first.returned)}${more}: ${LOST}`;
}

/** Names an operation with its client: `client 1's “put k a at 3”`. */
function nameOf({ client, kind, key, value, version }: Operation): string {
  const written = kind === "get" ? "" : ` ${short(value)}${version === null ? "" : ` at ${version}`}`;
  return `${client < 0 ? "the test" : `client ${client}`}'s “${kind} ${short(key)}${written}”`;
}

function resultOf({ kind, value, version, outcome }: Operation): string {
  if (kind !== "get" || outcome !== "OK") return outcome;
  return version === null ? quoted(value) : `${quoted(value)} at version ${version}`;
}

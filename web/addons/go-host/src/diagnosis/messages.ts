// The table of the messages with which the course's tests of the services fail, in the years 2020 to 2026.

import { count, seconds } from "@splitbrain/shared/format.js";
import { compareValues, numberedAppend } from "./appends.js";
import { type Evidence, type Finding, inShard, LOST, type Message } from "./finding.js";
import { explainError, explainValue } from "./versions.js";

/** Explains a message. `groups` are those of the row's pattern. */
type Explain = (groups: readonly string[], message: Message, evidence: Evidence) => Finding;

/**
 * A pattern for the first line of a message, and its explanation. A message that is clear as it is only gets a cause.
 */
type Row = readonly [pattern: RegExp, explanation: Explain | string];

const VALUES: readonly Row[] = [
  [/^history is not linearizable$/, (_groups, _message, evidence) => explainHistory(evidence)],
  [/^Get\((.*)\): expected:$/, compareLines],
  [/^get wrong value, key (.*), wanted:$/, compareLines],
  [/^\d+ missing element (x \d+ \d+ y) in Append result/, appendIs("lost append", `is not in the value: ${LOST}`)],
  [/^duplicate element (x \d+ \d+ y) in Append result$/, appendIs("repeated append", "took effect twice")],
  [
    /^wrong order for element (x \d+ \d+ y) in Append/,
    appendIs("wrong order", "stands before that client's earlier one"),
  ],
  [
    /^error: old (x \d+ \d+ y) not in return$/,
    appendIs("lost append", "is not in what that client's next append returns"),
  ],
  [
    /^error: (?:new value|nv) (x \d+ \d+ y) in returned/,
    appendIs("wrong value", "returns a value that has its own text"),
  ],
  [/^error: incorrect len \d+$/, "wrong value"],
];

const VERSIONS: readonly Row[] = [
  [/^Get\((.*)\) returns error = (\w*)$/, ([key = "", error = ""], ...rest) => explainError(key, error, ...rest)],
  [/^-?\d+: Get "(.*)" err (\w*)$/, ([key = "", error = ""], ...rest) => explainError(key, error, ...rest)],
  [
    /^Get\((.*?)\) returns \((.*), (\d+)\) != \((.*), (\d+)\)$/,
    ([key = "", value = "", version, wanted = "", wantedVersion], ...rest) =>
      explainValue(
        key,
        { value, version: Number(version) },
        { value: wanted, version: Number(wantedVersion) },
        ...rest,
      ),
  ],
  [/^(?:Wrong error|Put .* ver \d+ err) (\w*)$/, ([error], { at }) => explainPutError(error ?? "", at)],
  [/^(Reliable|Unreliable): Wrong number of puts: server (\d+) clnts &\{(\d+) (\d+)\}$/, explainCount],
  [
    /^(\d+): wrong expecting \d+ but got (\d+)$/,
    ([client, round]) => ({
      cause: "repeated put",
      why: `Client ${client}'s entry ${round} is in the value twice, or after a later one. A put that was sent again must return ErrMaybe, not ErrVersion`,
    }),
  ],
  [
    /^(\d+): skipped puts (\d+) on server > (\d+) maybe$/,
    ([client, skipped, maybe]) => ({
      cause: "lost put",
      why: `The value lacks ${skipped} of client ${client}'s puts, but only ${maybe} returned ErrMaybe: a put that returned OK is lost`,
    }),
  ],
  [/^\d+ appends in val != puts on server \d+$|^(Get w|W)rong version \d+;? expect/, "wrong version"],
  [/^\d+: \d+ puts on server > ok\+maybe \d+$|^Put shouldn't have happen more than once/, "repeated put"],
  [/^Wrong value |^Get value err |^Unmarshal err /, "wrong value"],
  [/^(Put|Get) err |^Put failed |^expected (Get|Put) to fail with /, "wrong error"],
  [/^Clerk\.Put never returned ErrMaybe$/, "wrong ErrVersion"],
];

const LOCK: readonly Row[] = [
  [/^(\d+): two clients acquired lock (\d+)$/, explainHolders],
  [/^(\d+): (get|put) failed (\w*)$/, explainUnderLock],
];

const RSM: readonly Row[] = [
  // This message has the number of increments before the one that it is about.
  [/^expected (\d+) instead of (\d+)$/, ([before, got], { at }) => explainCounter(Number(before) + 1, Number(got), at)],
  [/^[Ee]xpected (\d+) got (\d+)$/, ([wanted, got], { at }) => explainCounter(Number(wanted), Number(got), at)],
  [
    /^checkCounter: only (\d+) srvs have (\d+) instead of (\d+)$/,
    ([servers, increments, wanted]) => ({
      cause: "replicas differ",
      why:
        `After ${count(Number(increments), "increment")} only ${servers} of ${wanted} servers have that count. ` +
        "The others have missed an increment or executed one twice",
    }),
  ],
  [/^Submit didn't stop after shutdown$|^Submit after healing didn't return$/, "Submit does not return"],
];

const SHARDS: readonly Row[] = [
  [/^Get\(.*\): returned a value, but server should have rejected/, "serves a foreign shard"],
  [/^expected less than \d+ completions with shard/, "serves a foreign shard"],
  [
    /^expected (\d+) completions(?: with one shard dead)?; got (\d+)$/,
    ([wanted, got]) => ({ cause: Number(got) > Number(wanted) ? "serves a foreign shard" : "no progress" }),
  ],
  [/^snapshot \+ persisted Raft state are too big|^\w+: gid1 \d+ \+ gid2 \d+ = \d+ use too much/, "keeps moved shards"],
  [/^(Join|Leave) finished\b/, "change ends too early"],
  [/^(Join|Leave) didn't complete$/, "ChangeConfigTo does not return"],
  [/^[Dd]idn't recover\b/, "change not recovered"],
  [/^\w+: (joinGroups|leaveGroups|join|leave|Leave) failed|^\w+: Join returned false$/, "wrong configuration"],
  [
    /^(\w+: )?wrong num \d+ expected|isn't a member of |^\d+ is a member after leave$|^Static wrong /,
    "wrong configuration",
  ],
  [
    /^(Num|Shards|Groups|len\(Groups\)) wrong$|^number of Groups is wrong$|^wrong servers for gid /,
    "wrong configuration",
  ],
  [/^wanted \d+ groups, got|^missing group \d+$|^shard \d+ -> invalid group/, "wrong configuration"],
  [/^Move should increase Config\.Num$|^expected shard \d+ on gid /, "wrong configuration"],
  [/^max \d+ too much larger than min \d+$/, "shards not balanced"],
  [/^non-minimal transfer after|^too many shards \(\d+\) moved|^shard \d+ moved from gid/, "moves too many shards"],
];

const ANY_SERVICE: readonly Row[] = [
  [/^(Put|Get|Dec's|Submit \d+) in minority completed/, "minority answers"],
  [/^(Put|Get) did not complete$|^Gets didn't finish$|^Leader not found$/, "no progress"],
  [/^Operations completed too slowly|^Get too few ops|^Two few gets finished/, "too slow"],
  [/^test took longer than 120 seconds$/, "too slow"],
  [/^logs were not trimmed|^persister\.RaftStateSize\(\) \d+, but/, "log too large"],
  [/^snapshot too large \(\d+\), should not be used|^maxraftstate is -1, but snapshot/, "unwanted snapshot"],
  [/^snapshot too large \(\d+ > /, "snapshot too large"],
  [/^error: server using too much memory/, "too much memory"],
];

/** Our extra test in go/shards_test.go sends its cause with its sentence. This form is a part of the wire format. */
const OURS: Row = [/^Splitbrain \(([\w ]+)\): (.+)$/, ([cause = "", why = ""]) => ({ cause, why })];

const ROWS = [OURS, ...VALUES, ...VERSIONS, ...LOCK, ...RSM, ...SHARDS, ...ANY_SERVICE];

export const isKnownFailure = (firstLine: string): boolean => ROWS.some(([pattern]) => pattern.test(firstLine));

/** Explains a message; null if it is not in the table. */
export function explainMessage(message: Message, evidence: Evidence): Finding | null {
  const [firstLine = ""] = message.text.split("\n");
  for (const [pattern, explanation] of ROWS) {
    const groups = pattern.exec(firstLine)?.slice(1);
    if (groups)
      return typeof explanation === "string" ? { cause: explanation } : explanation(groups, message, evidence);
  }
  return null;
}

/** Explains a message whose second line is the expected value, and whose fourth line is the received one. */
function compareLines([key = ""]: readonly string[], message: Message, evidence: Evidence): Finding {
  // Go drops the last line if it is empty.
  const [, expected = "", separator = "", received = "", ...rest] = message.text.split("\n");
  if (!/^(received:|, got)$/.test(separator) || rest.join("") !== "") return { cause: "wrong value" };
  return compareValues(key, expected, received, message, evidence);
}

/** Returns the explanation of a message that quotes the text of a numbered append. */
function appendIs(cause: string, predicate: string): Explain {
  return ([text = ""], { at }) => ({ cause, why: `At ${seconds(at)} ${numberedAppend(text)} ${predicate}` });
}

/** Explains the error of a put whose key exists. */
function explainPutError(error: string, at: number): Finding {
  const put = `At ${seconds(at)} a put returns ${error || "an empty error"}`;
  return error === "ErrNoKey"
    ? { cause: "lost put", why: `${put}, although earlier puts have written its key: they are lost` }
    : {
        cause: "wrong error",
        why: `${put}. A clerk's Put must try again until it has OK, ErrVersion, ErrMaybe or ErrNoKey`,
      };
}

/** Explains a key whose last version does not fit the answers that its puts got. */
function explainCount([, version, ok, maybe]: readonly string[]): Finding {
  const facts = `The key ends at version ${version}, but ${count(Number(ok), "put")} returned OK and ${maybe} ErrMaybe`;
  if (Number(version) < Number(ok)) return { cause: "lost put", why: `${facts}: a put that returned OK is lost` };
  if (Number(version) <= Number(ok) + Number(maybe))
    return { cause: "wrong error", why: `${facts}, although the network loses nothing` };
  return {
    cause: "wrong ErrVersion",
    why: `${facts}: a put took effect twice, or took effect and returned ErrVersion`,
  };
}

/**
 * Explains that a client that has taken the lock finds the mark which each holder writes, and clears before it releases
 * the lock.
 */
function explainHolders([client, other]: readonly string[], { at }: Message): Finding {
  const acquired = `At ${seconds(at)} client ${client}'s Acquire has returned`;
  return client === other
    ? {
        cause: "lost put",
        why: `${acquired}, and its own mark is still there: its put that cleared the mark had no effect`,
      }
    : { cause: "two lock holders", why: `${acquired} while client ${other} holds the lock: its mark is still there` };
}

/** Explains the error of a get or a put that a client makes while it holds the lock. Only the holder uses that key. */
function explainUnderLock([client, kind, error]: readonly string[], { at }: Message): Finding {
  const answer = `At ${seconds(at)} client ${client} holds the lock, and its “${kind} l0” returns ${error || "an empty error"}`;
  if (error === "ErrNoKey") return { cause: "lost put", why: `${answer}. That lacks its earlier put of that key` };
  if (error !== "ErrVersion") return { cause: "wrong error", why: answer };
  const why = `${answer}. Another client holds the lock too, or the clerk has sent the put again and must return ErrMaybe`;
  return { cause: "write under the lock fails", why };
}

/**
 * Explains an increment of the replicated counter that has returned `got`. The tester gives 0 for an increment without
 * an answer.
 */
function explainCounter(wanted: number, got: number, at: number): Finding {
  const increment = `At ${seconds(at)} increment number ${wanted}`;
  if (got === 0) return { cause: "no progress", why: `${increment} has no result: no Submit has returned OK with one` };
  return got < wanted
    ? { cause: "lost command", why: `${increment} returns ${got}: an earlier increment is lost, or this is its result` }
    : { cause: "repeated command", why: `${increment} returns ${got}: an increment took effect twice` };
}

function explainHistory(evidence: Evidence): Finding {
  if (!evidence.history?.diagnosis) return { cause: "not linearizable" };
  const { cause, at, key, operation, finding } = evidence.history.diagnosis;
  return { cause, why: `At ${seconds(at)} of the history ${operation}${inShard(key, evidence)} ${finding}` };
}

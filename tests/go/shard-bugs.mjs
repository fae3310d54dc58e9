// Broken versions of the sharded service in src/shardkv1. programs.mjs says what the fields of a version mean.

const group = { folder: "shardkv1", file: "shardkv1/shardgrp/server.go" };

/**
 * The service's own test `test` must fail with a reason that matches `says`.
 * @type {Record<string, import("./programs.mjs").Version & { test: string, says: RegExp }>}
 */
export const bugs = {
  "frozen-writes": {
    what: "A group serves a frozen shard until it is deleted, so the writes in between stay behind.",
    ...group,
    find: "s.Num, s.Serves = num, false",
    replace: "s.Num = num",
    test: "TestJoinAndLeave5A",
    says: /(Get|Put)\("key \d"\)/,
  },
  "repeated-install": {
    what: "A group installs a shard again when the request is repeated, and so loses the writes since the first time.",
    ...group,
    find: "num <= s.Num",
    replace: "num < s.Num",
    test: "TestLateMove5C",
    says: /Put\("key"\) with the right version 30 returned ErrNoKey/,
  },
  "lost-numbers": {
    what: "The shards' configuration numbers are not in the snapshot, so after a restart an old move counts as new.",
    ...group,
    find: "{ return encode(kv.shards) }",
    replace: "{\n\tsaved := kv.shards\n\tfor i := range saved {\n\t\tsaved[i].Num = 0\n\t}\n\treturn encode(saved)\n}",
    test: "TestLateMove5C",
    says: /Put\("key"\) with the right version 30 returned ErrNoKey/,
  },
};

// Our lock and our sharded service in the form of 2026, as `splitbrain test` runs them.

import assert from "node:assert/strict";
import { bugs } from "../form-2026.mjs";
import { assertFound, assertPasses } from "../support/form-2026.mjs";

export default [
  ...["kvsrv1/lock", "shardkv1"].map((folder) => ({
    claim: `${folder} of 2026 passes its tests on 20 seeds`,
    run: () => assertPasses(folder, 20),
  })),
  ...Object.entries(bugs).map(([name, { test }]) => ({
    claim: `the bug ${name} of 2026 is found and explained`,
    run: () => assert.equal(assertFound(name, 2).failure.class, test === "worst" ? "missed" : "course"),
  })),
  {
    claim: "splitbrain check reads the history beside a failure of 2026",
    run() {
      const { failure, command } = assertFound("frozen-writes", 1);
      const { status, stdout } = command(`check ${failure.file.replace(/txt$/, "history")}`);
      assert.equal(status, 1);
      assert.match(stdout, /not linearizable/i);
    },
  },
];

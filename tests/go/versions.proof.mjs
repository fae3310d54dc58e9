// Builds and briefly runs our labs through the command, with one Go of each minor version. It installs those that are
// missing.
//
//   node --test tests/go/versions.proof.mjs

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { assemble } from "./form-2026.mjs";
import { commandIn, edit, env, ours, repository } from "./support/class.mjs";
import { assertFasterGob } from "./support/gob.mjs";
import { versions as broken } from "./unfinished.mjs";

const script = '. tools/versions.sh; echo "$TOOLS"; echo "$GO_VERSIONS"';
const [tools, versions] = execFileSync("bash", ["-ec", script], { cwd: ours(""), encoding: "utf8" }).split("\n");

const labs = scratch();
repository(labs);
const labsOf2026 = dirname(assemble("correct", scratch()));
const brokenLabs = scratch();

/** Each Go gives another run, in which either a command or a newer snapshot overtakes the snapshot. */
const RACE = /raft\.go:467.*\n- It was about to send the snapshot.*\n.* sent .*index \d+ in \S+ \(raft\.go:(411|467)\)/;

for (const version of versions.split(" "))
  test(`Go ${version}`, async (t) => {
    execFileSync(ours("tools/setup.sh"), [`go-${version}`], { stdio: "inherit" });
    const withGo = { ...env, PATH: join(tools, `go-${version}`, "bin") + delimiter + env.PATH, GOTOOLCHAIN: "local" };
    assert.equal(execFileSync("go", ["env", "GOVERSION"], { env: withGo, encoding: "utf8" }), `go${version}\n`);

    /** Asserts that the chosen tests pass, and returns their results. */
    const passing = (folder, words) => {
      const { stdout, stderr } = commandIn(folder, withGo)(`test ${words} --seeds 1 --jobs 1 --json`);
      assert.notEqual(stdout, "", stderr);
      const { tests } = JSON.parse(stdout);
      assert.notDeepEqual(tests, [], stdout);
      for (const result of tests) assert.equal(result.passed, 1, JSON.stringify(result));
      return tests;
    };

    await t.test("the faster gob is used, and does what Go's own does", () =>
      assertFasterGob(withGo, ["TestStreams", "TestDamagedStreams"]),
    );
    await t.test("Raft passes", () => void passing(labs, "src/raft --run basic.agreement|basic.persistence"));
    await t.test("MapReduce passes", () => void passing(labs, "src/mr --run ^wc$"));
    await t.test("a lock of 2026 passes", () => void passing(labsOf2026, "src/kvsrv1/lock --run OneClientUnreliable"));
    // The host finds and parks these loops through internals of Go's runtime.
    await t.test("busy waits pass, with the lines of their loops", () => {
      for (const { name, warnings } of passing(labs, "src/pace --own --run TestWaits"))
        assert.match(warnings.join(), /^A loop never waits, in \S+ \(waits_test\.go:\d+\)/, name);
    });
    // These reports read Go's channels, types and stack traces.
    for (const [name, run, says] of [
      ["snapshot-from-goroutine", "disconnect.unreliable", RACE],
      ["lock-order", "basic.agreement", broken["lock-order"].says],
    ])
      await t.test(`${name} is reported with its lines`, () => {
        const folder = join(brokenLabs, name);
        edit(repository(folder), broken[name]);
        const { stdout } = commandIn(folder, withGo)(`test src/raft --run ${run} --seeds 3 --jobs 1 --json`);
        const [failure] = JSON.parse(stdout).tests[0].failures;
        assert.match(failure.why, says);
      });
  });

// Three real etcd servers are killed and paused while a client writes. Their logs must tell what their status told.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import { scratch } from "../embedding/support/packed.mjs";
import { etcdProgram, runWithFaults } from "./support/etcd.mjs";
import { read, verdicts } from "./support/logs.mjs";

for (const options of [[], ["--logger=zap", "--pre-vote"]])
  test(`the logs of ${["etcd", ...options].join(" ")} tell the story that happened`, async (context) => {
    const { files, writes, killed, paused, last } = await runWithFaults(etcdProgram(), scratch(), options);
    context.diagnostic(
      `${writes} writes; leaders: ${[killed, paused, last].map(({ server, term }) => `${server.name} in term ${term}`).join(", ")}`,
    );
    assert.ok(writes > 0);
    const { report, parts } = read(
      Object.fromEntries(files.map((file) => [basename(file), readFileSync(file, "utf8")])),
    );
    assert.deepEqual([parts.length, report.servers.length], [1, 3]);
    const [{ facts, play }] = parts;

    const leads = ({ server, term }) =>
      facts.findIndex((fact) => fact.kind === "leads" && fact.server === server.name && fact.term === term);
    const order = [killed, paused, last].map(leads);
    assert.ok(order[0] >= 0 && order[0] < order[1] && order[1] < order[2], `the leaders are the facts ${order}`);
    for (const index of order)
      assert.ok(
        report.story.some(({ fact }) => fact === index),
        "each leader is told",
      );

    const starts = (server) => facts.filter((fact) => fact.kind === "starts" && fact.server === server).length;
    for (const server of report.servers) assert.equal(starts(server), server === killed.server.name ? 2 : 1);
    assert.ok(
      facts
        .slice(order[1])
        .some(({ kind, server, term }) => kind === "follows" && server === paused.server.name && term > paused.term),
    );

    assert.deepEqual(
      report.verdicts.flatMap(({ findings }) => findings),
      [],
    );
    const holding = verdicts(report, "holds").map(({ property }) => property);
    for (const property of ["election-safety", "single-vote", "only-forward"])
      assert.ok(holding.includes(property), property);
    assert.equal(play.stop, null);
    assert.deepEqual(play.story.match(/^(crash|restart)/gm), ["crash", "restart"]);
  });

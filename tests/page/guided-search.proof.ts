// Every safety rule of Raft and of the service, switched off in the page: how long the search takes to find what
// breaks. The rules that came with the museum of real bugs are searched for in tests/engine/museum.rs.

import { expect } from "vitest";
import { searchWithout } from "./support/guided-search.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

const SNAPSHOTS = { "maxraftstate, bytes": "400" };
const BUSY = { Clients: "6" };
const MEMBERS = { Servers: "4", "Spare servers": "2" };

const VERSIONS = { "Key/value service": "versions" };

/** The rules as the page names them, with the settings that use each. */
const RULES: readonly (readonly [rule: string, settings?: Record<string, string>])[] = [
  ["One vote per term"],
  ["Term persisted"],
  ["Vote persisted"],
  ["Majority to win"],
  ["Count each voter once"],
  ["Election restriction"],
  ["Step down on higher term"],
  ["Stale requests refused"],
  ["Stale replies ignored"],
  ["Log consistency check"],
  ["Heartbeats checked"],
  ["Truncate only on conflict"],
  ["Entries persisted"],
  ["Match from request"],
  ["Progress reset at election"],
  ["Commit only verified", { Pipelining: "on" }],
  ["Majority to commit"],
  ["Current term commit"],
  ["Apply only committed"],
  ["Snapshot with state", SNAPSHOTS],
  ["Snapshot only applied", SNAPSHOTS],
  ["Snapshot monotone", SNAPSHOTS],
  ["Keep tail after snapshot", { ...SNAPSHOTS, ...BUSY }],
  ["Chunk at its offset", { ...SNAPSHOTS, "Snapshot chunk, bytes": "64" }],
  ["Check leadership before reads", { Reads: "read-index" }],
  ["Read after own commit", { Reads: "read-index" }],
  ["Lease refuses votes", { Reads: "lease", ...BUSY, "Heartbeat every, ms": "140" }],
  ["Lease from send time", { Reads: "lease", ...BUSY }],
  ["Lease ends at transfer", { Reads: "lease", ...BUSY }],
  ["Both majorities", MEMBERS],
  ["One change at a time", MEMBERS],
  ["Change after own commit", MEMBERS],
  ["Members in snapshot", { ...SNAPSHOTS, ...MEMBERS }],
  ["Detect duplicates"],
  ["Sessions on every replica"],
  ["Answer in session"],
  ["Retry keeps number"],
  ["No local reads"],
  ["Answer after apply"],
  ["Answer only own operation"],
  ["Sessions in snapshot", SNAPSHOTS],
  ["Restore before delivery", SNAPSHOTS],
  ["Check versions", VERSIONS],
  ["Maybe after retry", VERSIONS],
  ["Lock read after maybe", VERSIONS],
];

/** How long a search may take, in milliseconds. */
const TIMEOUT_MS = 90_000;

for (const [rule, settings] of RULES) {
  test(`without “${rule}” something breaks`, { timeout: 8 * TIMEOUT_MS }, async ({ arrive }) => {
    const lab = await Lab.at(await arrive());
    if (settings) await lab.newRun(settings);
    await lab.leader();
    const begun = performance.now();
    const seconds = () => `${((performance.now() - begun) / 1000).toFixed(1)} s`;
    const region = await searchWithout(lab, rule);
    await region.getByText(/ can be violated[:.] /).waitFor({ timeout: 2 * TIMEOUT_MS });
    const first = seconds();
    // The search goes on after a broken promise, for a property that matters to others.
    const again = region.getByRole("button", { name: "Find a counterexample" });
    await again
      .waitFor({ timeout: TIMEOUT_MS })
      .catch(() => region.getByRole("button", { name: "Cancel" }).first().click());
    const found = seconds();
    // Shrinking a long counterexample takes thousands of whole runs.
    await region.getByRole("button", { name: "Copy as a test" }).waitFor({ timeout: 4 * TIMEOUT_MS });
    const [property, acts] = await region.locator(".finding strong").allTextContents();
    console.log(`| ${[rule, first, found, seconds(), property, acts].join(" | ")} |`);
    expect(Number.parseInt(acts ?? "", 10)).toBeLessThan(30);
  });
}

// As in Figure 2, each request has all entries up to the end of the leader's log, and so verifies all that is committed.
test("a search for a rule that the settings do not use points to the settings", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const region = await searchWithout(lab, "Commit only verified");
  await region.getByText(/^Some rules matter only with a setting/).waitFor({ timeout: TIMEOUT_MS });
  await region.getByRole("button", { name: "Cancel" }).click();
  expect(await region.getByText(/^No violation in/).textContent()).toMatch(/not proof\. Some rules matter only/);
});

// The main paths through the page, which `make test` runs. They need neither Go nor the published modules. The other
// files have the details.

import type { Flow } from "@splitbrain/shared/internal/extras.js";
import { expect, inject } from "vitest";
import { barriers } from "./support/accessibility.js";
import { encoded } from "./support/code.js";
import { verdict } from "./support/history.js";
import { atJobs, JobPanel, occurrences } from "./support/job.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

/** Sends an operation as a client, and returns the answer. */
async function ask(lab: Lab, client: string, operation: string): Promise<string> {
  await lab.send(client, operation);
  return lab.replied(client, operation);
}

/** Waits until the servers have committed so many entries, in the order of their names. */
const haveCommitted = (lab: Lab, wanted: number[]) =>
  until(
    async () => (await lab.servers()).map(({ committed }) => committed),
    (committed) => String(committed) === String(wanted),
    `the servers have committed ${wanted}`,
  );

// ── Places ─────────────────────────────────────────────────────────────────────────────────────────────────────

test("the navigation opens each place, and the three systems have no barriers", async ({ arrive }) => {
  const page = await arrive({ hash: "" });
  const lab = await Lab.paused(page);
  const systems = [
    ["MapReduce", new JobPanel(page).run],
    ["Raft", lab.button("Send a command")],
    ["Key/value", lab.button("Example: put x 1")],
  ] as const;
  for (const [place, control] of systems) {
    await lab.go(place);
    await control.waitFor();
    await lab.pause();
    expect(await barriers(page), place).toEqual([]);
  }

  const others = [
    ["Learn", page.getByRole("link", { name: "Start the tour" })],
    ["Go labs", lab.column.getByText(/6\.5840/).first()],
    ["JavaScript protocols", page.locator(".cm-content").first()],
    ["Server logs", page.getByText(/etcd/).filter({ visible: true }).first()],
    ["Histories", page.getByRole("region", { name: "Result" })],
  ] as const;
  for (const [place, content] of others) {
    await lab.go(place);
    await content.waitFor();
    expect(await page.title()).toMatch(/ · Splitbrain$/);
  }
});

test("on a phone the first screen leads to a put, and nothing overflows", async ({ arrive }) => {
  const page = await arrive({ size: "phone", hash: "", hasTouch: true });
  const lab = new Lab(page);
  await page
    .getByRole("main")
    .getByRole("link", { name: /^Key\/value/ })
    .tap();
  await lab.button("Example: put x 1").tap();
  expect(await lab.replied("C1", "put x 1")).toBe("ok");
  await lab.pause();
  expect(await misplaced(page)).toEqual([]);
});

// ── MapReduce ──────────────────────────────────────────────────────────────────────────────────────────────────

test("the first job runs its reduce tasks side by side, and one switch runs it as in the paper", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive, { size: "laptop" });
  await lab.fast();
  await jobs.run.click();
  await jobs.equal.waitFor();
  const reduces = await lab.page
    .locator("sb-data-flow")
    .evaluate((picture) => (Reflect.get(picture, "view").flow as Flow).reduces.flatMap(({ attempts }) => attempts));
  expect(new Set(reduces.map(({ worker }) => worker)).size).toBe(2);
  expect(Math.max(...reduces.map(({ from }) => from))).toBeLessThan(Math.min(...reduces.map(({ to }) => to ?? 0)));

  await jobs.asIn("paper").check();
  await jobs.run.click();
  await lab.page.getByText("Reads of the input: 3 local, 0 same-rack and 0 remote.").waitFor();
  await lab.page.getByRole("group", { name: "Rack 2" }).getByRole("button", { name: /^W4/ }).waitFor();
});

for (const size of PHONE_IN_PROOFS) {
  test(`Moby Dick's words are counted right although a worker is crashed half-way (${size})`, async ({ arrive }) => {
    const { lab, jobs } = await atJobs(arrive, { size });
    const { page } = lab;
    await lab.realTime();
    await jobs.input("Moby Dick, 135 chapters");
    await jobs.run.click();
    await jobs.reach("map", 40);
    await lab.pause();
    await page.getByRole("button", { name: "Crash a worker" }).click();
    await page
      .locator("sb-data-flow")
      .getByRole("button", { name: /^W\d.*crashed/ })
      .waitFor();
    expect(await jobs.done("map")).toBeLessThan(135);
    await jobs.toTheEnd();
    expect(await jobs.tasks()).toMatch(/135 of 135 maps and 6 of 6 reduces done, [1-9]\d* timed out/);
    const lines = await jobs.lines();
    for (const word of ["whale", "Ishmael", "harpooneer"])
      expect(lines).toContain(`${word} ${await occurrences(word, "moby-dick")}`);
  });
}

test("a user's own map and reduce give their output, and a mistake is told at its line", async ({ arrive }) => {
  const { lab, jobs } = await atJobs(arrive);
  const byLength = (result: string) => `function map(key, value, emit) {
  for (const word of value.split(" ")) emit(String(word.length), word);
}
function reduce(key, values) {
  return ${result};
}
`;
  await lab.fast();
  await jobs.text("one three two", "seven six");
  await jobs.program(byLength("values.missing()"));
  await lab.button("Run program").click();
  await jobs.problemPanel.filter({ hasText: "failed at line 5" }).waitFor();

  await jobs.program(byLength('values.sort().join("+")'));
  await lab.button("Run program").click();
  await jobs.equal.waitFor();
  await jobs.closeEditor();
  expect(await jobs.lines()).toEqual(["3 one+six+two", "5 seven+three"]);
});

// Recorded natively, where tests/engine/own_program.rs replays it: sines, powers and logarithms included.
test("a job of one's own gives the fingerprint in the browser that it gives natively", async ({ arrive }) => {
  const json = inject("ownProgram");
  expect(JSON.parse(json).fingerprint).toMatch(/^[0-9a-f]{16}$/);
  const page = await arrive({ hash: `#run=${await encoded(json)}` });
  const requested: string[] = [];
  page.context().on("request", (request) => requested.push(request.url()));
  await page.getByRole("button", { name: "Run this code" }).click();
  const lab = new Lab(page);
  await page.getByText("✓ The output equals the sequential run's.").waitFor();
  await lab.rests();
  expect(await page.getByText(/the engine has changed/).count()).toBe(0);
  expect(await lab.now()).toBe(JSON.parse(json).saved.at);
  expect(requested.filter((url) => /\/python[/-]/.test(url))).toEqual([]);
});

// ── Raft ───────────────────────────────────────────────────────────────────────────────────────────────────────

for (const size of PHONE_IN_PROOFS) {
  test(`the leader is crashed, another server wins a higher term, and the old one rejoins as a follower (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size }));
    await lab.fast();
    const old = await lab.leader();
    await lab.doBreak("Crash the leader");
    const next = await lab.leader((leader) => leader.name !== old.name);
    expect(next.term).toBeGreaterThan(old.term);
    expect((await lab.servers()).find((server) => server.name === old.name)?.role).toBe("crashed");

    await lab.server(old.name).click();
    const inspector = lab.page.getByRole("region", { name: "Inspector" });
    await inspector.getByRole("button", { name: /^Restart/ }).click();
    await until(
      async () => (await lab.servers()).find((server) => server.name === old.name),
      (server) => server?.role === "follower" && server.term >= next.term,
      "the restarted server follows in the new term",
    );
  });
}

test("a command is replicated, committed and applied on every server", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  await lab.fast();
  await haveCommitted(lab, [0, 0, 0, 0, 0]);
  await lab.button("Send a command").click();
  await haveCommitted(lab, [1, 1, 1, 1, 1]);
  await until(
    () => lab.logs(),
    (logs) => logs.match(/S\d, 1 entries, committed 1, applied 1/g)?.length === 5,
    "every log shows the entry",
  );
});

test("a leader in the minority commits nothing, and follows the majority once the partition heals", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive());
  const { page } = lab;
  const old = await lab.leader();
  // The dialog proposes the leader and its neighbour as one side.
  await page.keyboard.press("p");
  await page.getByRole("dialog").getByRole("button", { name: "Partition", exact: true }).click();
  const status = page.getByText(/^Partition: .* \| /);
  const sides = (await status.innerText()).split(" | ");
  const minority = sides.find((side) => side.includes(old.name))?.match(/S\d/g) as string[];
  expect(minority).toHaveLength(2);

  await lab.fast();
  await lab.play();
  const next = await lab.leader(({ term }) => term > old.term);
  expect(minority).not.toContain(next.name);
  await lab.button("Send a command to each side").click();
  const names = (await lab.servers()).map(({ name }) => name);
  await haveCommitted(
    lab,
    names.map((name) => (minority.includes(name) ? 0 : 1)),
  );

  await lab.button(/^Heal/).click();
  await status.waitFor({ state: "hidden" });
  await until(
    () => lab.servers(),
    (servers) => servers.every(({ term, committed }) => term > old.term && committed === 1),
    "the minority catches up",
  );

  // A partition replaces earlier cuts: only the links between the two pairs stay cut, and the bridge reaches everyone.
  await lab.pause();
  await lab.doBreak("Deafen the leader");
  await lab.shortcut("p");
  await page.getByRole("dialog").getByRole("button", { name: "Bridge" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Partition", exact: true }).click();
  expect(await page.getByText(/^Messages are blocked/).innerText()).toBe("Messages are blocked on 4 links");
});

// ── Key/value ──────────────────────────────────────────────────────────────────────────────────────────────────

test("the empty cluster offers a first operation, which reaches every store", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  await lab.button("Try put x 1").click();
  const stores = lab.stage.getByRole("button", { name: /store, 1 key, x = 1$/ });
  await until(
    () => stores.count(),
    (count) => count === 3,
    "every store has the key",
  );
  await lab.stage.getByRole("button", { name: "C1, client, put x 1, → ok" }).waitFor();
});

for (const size of PHONE_IN_PROOFS) {
  test(`a put through a chosen client commits, and a get through either client returns it (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size, hash: "#kv" }));
    await lab.fast();
    // As a beginner types it.
    await lab.send("C2", "put x=1");
    expect(await lab.replied("C2", "put x 1")).toBe("ok");
    await lab.leader((leader) => leader.committed >= 1);

    expect(await ask(lab, "C2", "get x")).toBe('"1"');
    expect(await ask(lab, "C1", "get x")).toBe('"1"');
  });
}

test("compare-and-set and delete, and a warning about a version", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  await lab.fast();
  expect(await ask(lab, "C1", "cas x nothing 1")).toBe("ok");
  expect(await ask(lab, "C1", "cas x 2 3")).toBe("not equal");
  expect(await ask(lab, "C1", "cas x 1 4")).toBe("ok");
  expect(await ask(lab, "C1", "get x")).toBe('"4"');
  expect(await ask(lab, "C1", "delete x")).toBe("ok");
  await lab.send("C1", "put x 1 at 0");
  expect(await lab.replied("C1", 'put x "1 at 0"')).toBe("ok");
  await lab.page.getByText("The value is “1 at 0”, because keys have no versions here.").waitFor();
});

test("appends survive a crash of the leader in their order, and the history is linearizable", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  await lab.fast();
  expect(await ask(lab, "C1", "put x a")).toBe("ok");
  expect(await ask(lab, "C2", "append x b")).toBe("ok");
  await lab.button("Crash the leader").click();
  expect(await ask(lab, "C1", "append x c")).toMatch(/^ok/);
  expect(await ask(lab, "C2", "get x")).toMatch(/^"abc"/);
  await lab.pause();
  await lab.show("History");
  await verdict(lab.page).getByText("Linearizable.").waitFor();
  await verdict(lab.page).getByText("4 operations").waitFor();
});

test("a retried append takes effect once, and twice without the rule, which the verdict notices", async ({
  arrive,
}) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const card = lab.page.getByRole("group", { name: "Demonstration" });
  await lab.showMe("Duplicate detection");
  await lab.conclude();
  await card.getByText("exactly once").waitFor();
  const leader = lab.stage.getByRole("group", { name: `Server ${(await lab.leader()).name}` });
  await leader.getByText("seen before").waitFor();
  await leader.getByText("x: a", { exact: true }).waitFor();

  await lab.button("See it without the rule").click();
  await lab.conclude();
  await card.getByText("but a get returns “aa”").waitFor();
  await lab.button("Try it yourself").click();
  await lab.show("History");
  await verdict(lab.page).getByText("Not linearizable.").waitFor();
});

test("a server that was down gets the store from the leader's snapshot", async ({ arrive }) => {
  const lab = await Lab.at(await arrive({ hash: "#kv" }));
  const rowOf = (name: string) => lab.stage.getByRole("group", { name: `Server ${name}` });
  const leader = (await lab.leader()).name;
  const follower = leader === "S1" ? "S2" : "S1";
  await lab.fast();
  await lab.server(follower).click();
  await lab.page.keyboard.press("c");
  await ask(lab, "C1", "put x 1");
  await rowOf(leader)
    .getByRole("button", { name: /snapshot: none yet/ })
    .click();
  await lab.button(`Snapshot ${leader} now`).click();
  await rowOf(leader)
    .getByRole("button", { name: /^S\d's snapshot: up to entry 1/ })
    .waitFor();

  await lab.button(`Restart ${follower}`).click();
  await rowOf(follower).getByText(`installed from ${leader}`).waitFor();
  await rowOf(follower)
    .getByRole("button", { name: /store, 1 key, x = 1$/ })
    .waitFor();
});

// ── Time, links and stories ────────────────────────────────────────────────────────────────────────────────────

test("acting in the past starts a branch, and the old branch is still there", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.fast();
  const leader = await lab.leader();
  const beforeCrash = await lab.now();
  await until(
    () => lab.now(),
    (now) => now > beforeCrash,
    "time goes on",
  );
  await lab.doBreak("Crash the leader");
  const successor = await lab.leader((one) => one.name !== leader.name);
  await lab.pause();
  expect(await page.getByRole("combobox", { name: "Branch" }).count()).toBe(0);

  // Back to before the crash, where the leader still leads.
  const ended = await lab.back("Previous election");
  await lab.goTo(beforeCrash);
  await until(
    async () => (await lab.servers()).find((one) => one.name === leader.name)?.role,
    (role) => role === "leader",
    "the crash has not happened yet",
  );
  await lab.rests();
  const other = (await lab.servers()).find((one) => one.role === "follower" && one.name !== successor.name)?.name ?? "";
  await lab.server(other).click();
  await page.getByRole("region", { name: "Inspector" }).getByRole("button", { name: "Crash", exact: true }).click();
  const branch = page.getByRole("combobox", { name: "Branch" });
  await branch.waitFor();
  expect(await branch.getByRole("option").count()).toBe(2);
  await lab.play();
  await until(
    () => lab.now(),
    (now) => now > ended,
    "the new branch goes beyond the old one's end",
  );
  await lab.pause();
  const roles = new Map((await lab.servers()).map((one) => [one.name, one.role]));
  expect([roles.get(leader.name), roles.get(other)]).toEqual(["leader", "crashed"]);

  // The old branch still ends as it did.
  await branch.selectOption({ index: 0 });
  await page.getByRole("slider", { name: "Time" }).press("End");
  await until(
    async () => new Map((await lab.servers()).map((one) => [one.name, one.role])),
    (old) =>
      old.get(leader.name) === "crashed" && old.get(successor.name) === "leader" && old.get(other) === "follower",
    "the old branch is as it was",
  );
});

test("a shared link shows the sender's moment, with its crash and its answers", async ({ arrive }) => {
  const mine = await Lab.at(await arrive({ hash: "#kv" }));
  await mine.fast();
  await mine.button("Crash the leader").click();
  await ask(mine, "C1", "put x 1");
  await mine.pause();
  const moment = async (lab: Lab) => [await lab.now(), await lab.servers(), await lab.replied("C1", "put x 1")];
  const sent = await moment(mine);

  const theirs = await Lab.paused(await arrive({ hash: new URL(await mine.link()).hash }));
  expect(await moment(theirs)).toEqual(sent);
  expect((await theirs.servers()).filter(({ role }) => role === "crashed")).toHaveLength(1);
});

test("a reload keeps what follows the cursor, and all branches", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive({ hash: "#kv" }));
  const { page } = lab;
  const start = await lab.now();
  const state = () =>
    page.locator("sb-workspace").evaluate((workspace) => {
      const { view } = Reflect.get(workspace, "connection");
      return JSON.stringify([view?.frame.moment, view?.frame.mismatch, view?.branches, view?.marks]);
    });
  await lab.fast();
  for (const [i, line] of ["put a 1", "put b 2", "put c 3"].entries()) {
    await lab.send("C1", line);
    await page.getByRole("button", { name: "Run to the answer" }).click();
    await lab.replied("C1", line);
    await lab.rests();
    await lab.goTo(start + 1_000 * (i + 1));
    if (i === 2) await page.getByRole("combobox", { name: "Branch" }).selectOption({ index: 1 });
    await lab.rests();
    const before = await state();
    expect(JSON.parse(before)[2]).toHaveLength(i + 1);
    await page.reload();
    await expect.poll(state).toBe(before);
    await lab.fast();
  }
});

test("the first lesson asks a question, plays on, and explains a wrong answer", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#learn" }));
  const { story } = lab;
  await lab.openFirstLesson();
  await story.getByRole("button", { name: "Skip" }).waitFor();
  await lab.fast();
  const question = story.getByRole("group", { name: "Question" });
  await question.getByRole("radio").first().press("Space");
  expect((await lab.servers()).map(({ role }) => role)).not.toContain("leader");
  await lab.button("See what happens").click();
  await story.getByRole("group", { name: "Answer" }).getByText("servers have no order").waitFor();
  await lab.leader();
});

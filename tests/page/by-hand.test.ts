// Schedules that a visitor builds by hand, and the clicks that they take.

import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { letTimePass } from "./support/held-clock.js";
import { Lab, until } from "./support/lab.js";
import { misplaced } from "./support/misplaced.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

class ByHand extends Lab {
  clicks = 0;

  get switch(): Locator {
    return this.page.getByRole("switch", { name: "By hand" });
  }

  get reason(): Locator {
    return this.page.getByRole("group", { name: "Reason" });
  }

  async turnOn(): Promise<void> {
    this.clicks = 1;
    await this.switch.click();
    await this.button("Undo").waitFor();
  }

  /** Clicks each button, and waits for its move. */
  async make(...names: (string | RegExp)[]): Promise<void> {
    const counter = (): Promise<string | null> => this.page.getByText(/^Move \d+$/).textContent();
    for (const name of names) {
      const before = await counter();
      this.clicks++;
      await this.button(name).click();
      await until(counter, (after) => after !== before, `${name} is done`);
    }
  }

  /** Waits until the logs have entries of these terms, such as `12 12 1`. */
  async hasTerms(wanted: string): Promise<void> {
    const logs = this.page.getByRole("group", { name: "Moves of the servers" }).getByRole("img");
    const read = (): Promise<string> =>
      logs.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel?.match(/(?<=term )\d+/g)?.join("")).join(" "));
    await until(read, (terms) => terms === wanted, `the logs are ${wanted}`);
  }
}

const between = (one: string, other: string): string => `Deliver between ${one} and ${other}`;

test("Figure 8 takes at most 32 clicks, (e) is a branch from (c), and one link replays both", async ({ arrive }) => {
  const lab = new ByHand(await arrive({ size: "laptop" }));
  const { page } = lab;
  const first = await lab.leader();
  await lab.turnOn();
  await lab.make(`${first.name}: Command`, "Deliver all", "S1: Timeout", "Deliver all");
  await lab.make("S1: Command", between("S1", "S2"));
  await lab.hasTerms("12 12 1 1 1");
  await lab.make("S1: Crash", "Drop all", "S5: Timeout", between("S3", "S5"), between("S4", "S5"), "S5: Command");
  await lab.hasTerms("12 12 1 1 13");
  await lab.make("S5: Crash", "Drop all", "S1: Restart", "S1: Timeout", "S1: Timeout");
  await lab.make(between("S1", "S2"), between("S1", "S3"), "S1: Command");
  await lab.hasTerms("124 12 12 1 13");
  for (const name of ["S1: Crash", "S5: Restart", between("S1", "S5")]) await comesIntoSight(lab.button(name), name);
  expect([...(await barriers(page)), ...(await misplaced(page))]).toEqual([]);

  const ending = ["S1: Crash", "Drop all", "S5: Restart", "S5: Timeout", "S5: Timeout", "Deliver all"];
  await lab.make(...ending);
  await lab.hasTerms("124 13 13 13 13");
  expect(lab.clicks).toBe(27);
  await page.getByRole("heading", { name: "Entry 2 of term 2 is overwritten on S2 and S3" }).waitFor();
  const move = page.getByRole("group", { name: "This move" });
  await comesIntoSight(lab.reason.getByText("its entry 2 has term 2, and the leader's has term 3"), "the reason");
  await move.locator("summary", { hasText: "S2 refuses its vote to S5" }).press("Enter");
  await move.getByText("No: it has voted for S1.").first().waitFor();
  expect([...(await barriers(page)), ...(await misplaced(page))]).toEqual([]);

  await lab.make(...ending.map(() => "Undo"), between("S1", "S2"), between("S1", "S3"));
  await lab.hasTerms("124 124 124 1 13");
  expect(await page.getByRole("combobox", { name: "Branch" }).getByRole("option").count()).toBe(2);
  await page.getByText("Branch 1 keeps your 6 later actions.").waitFor();

  const theirs = new ByHand(await arrive({ hash: new URL(await lab.link()).hash, size: "laptop" }));
  await theirs.hasTerms("124 124 124 1 13");
  await theirs.button(/^No check has failed/).waitFor();
  const branch = theirs.page.getByRole("combobox", { name: "Branch" });
  expect(await branch.getByRole("option").first().textContent()).toContain("Entry 2 of term 2 is overwritten");
  await branch.selectOption("0");
  await theirs.hasTerms("124 13 13 13 13");
});

test("a split vote and a duplicate request take at most 12 clicks each, on a phone", async ({ arrive }) => {
  const lab = new ByHand(await arrive({ size: "phone" }));
  const { page } = lab;
  const old = await lab.leader();
  const [a = "", b = "", c = "", d = ""] = ["S1", "S2", "S3", "S4", "S5"].filter((name) => name !== old.name);
  await lab.turnOn();

  // The keyboard keeps its place when a button changes or disappears. Under the pointer none would disappear.
  await page.mouse.move(0, 0);
  await lab.button(`${old.name}: Crash`).press("Enter");
  await lab.button(`${old.name}: Restart`).and(page.locator(":focus")).waitFor();
  await page.keyboard.press("ArrowLeft");
  await lab.button(`${old.name}: Command`).press("Enter");
  await lab
    .button(/^Drop between/)
    .first()
    .press("Enter");
  await page
    .getByRole("heading", { name: /messages wait/ })
    .and(page.locator(":focus"))
    .waitFor();
  await lab.make("Undo", "Undo");
  lab.clicks = 1;

  await lab.make(`${old.name}: Crash`, `${a}: Timeout`, `${c}: Timeout`, between(a, b), between(c, d), "Deliver all");
  expect(lab.clicks).toBe(7);
  await letTimePass(2_000);
  const roles = (await lab.servers()).filter(({ term }) => term === old.term + 1).map(({ role }) => role);
  expect(roles).toEqual(["candidate", "follower", "candidate", "follower"]);
  expect(await misplaced(page)).toEqual([]);
  await lab.switch.click();
  await lab.leader(({ term }) => term > old.term + 1);

  await lab.go("Key/value");
  await lab.button(/^Example: append/).waitFor();
  await lab.leader();
  await lab.turnOn();
  // S1 redirects the client to S2, which commits the append. Its reply is lost, and the next leader gets the retry.
  await lab.make(/^Example: append/, between("S1", "C1"), between("S2", "C1"), between("S1", "S2"));
  await lab.make("Drop all", "S1: Timeout", "C1: Retry", "Deliver all", "C1: Retry", "Deliver all");
  await page.getByRole("heading", { name: "in the log twice, and takes effect once" }).waitFor();
  await lab
    .button(/^Entry 2 of .*duplicate: skipped$/)
    .first()
    .waitFor();
  expect(lab.clicks).toBe(11);
  expect([...(await barriers(page)), ...(await misplaced(page))]).toEqual([]);
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 750 },
]) {
  test(`the moves and an opened explanation are in sight in ${viewport.width} pixels`, async ({ arrive }) => {
    const isPhone = viewport.width < 500;
    const lab = new ByHand(await arrive({ size: isPhone ? "phone" : "laptop" }));
    const { page } = lab;
    await page.setViewportSize(viewport);
    const { name } = await lab.leader();
    await lab.turnOn();
    await lab.make(`${name}: Crash`, "Undo", `${name}: Command`);
    await page.getByText("This starts branch 2").waitFor();
    const pairs = lab.button(/^Deliver between/);
    const hasRoom = async (when: string): Promise<void> => {
      for (const row of [0, 1]) await comesIntoSight(pairs.nth(row), `a pair, ${when}`);
      await comesIntoSight(page.getByRole("group", { name: "Server S5" }), `the last row, ${when}`);
      if (!isPhone) await comesIntoSight(lab.stage, `the ring, ${when}`);
    };
    await hasRoom("with the notice");
    await lab.button("Dismiss").click();
    await hasRoom("without the notice");

    await lab
      .button(/^S\d ⇄ S\d/)
      .first()
      .click();
    await lab
      .button(/^Duplicate AppendEntries/)
      .last()
      .click();
    await lab.make(String(await pairs.first().getAttribute("aria-label")));
    const arrivals = page.locator("sb-explained-steps .step:visible", { hasText: /entries\s*\[1: term/ });
    await until(
      () => arrivals.count(),
      (count) => count === 2,
      "the message and its duplicate are listed",
    );
    for (const step of await arrivals.all()) {
      await step.locator("summary").click();
      await comesIntoSight(step, "the explanation");
      await step.locator("summary").click();
    }

    await lab.reason.locator("summary").click();
    await comesIntoSight(lab.reason.getByRole("group", { name: "Explanation" }), "the full reason");
  });
}

test("a worker crashes between writing and renaming, and no button shifts meanwhile", async ({ arrive }) => {
  const lab = new ByHand(await arrive({ hash: "#mapreduce", size: "laptop" }));
  const { page } = lab;
  await lab.turnOn();
  await lab.button("Run").click();
  await page.getByRole("heading", { name: "The input is stored" }).waitFor();

  const places = () => Promise.all(["W2: Crash", "Coordinator: Crash"].map((name) => lab.button(name).boundingBox()));
  const before = await places();
  await lab.make("W1: Ask for a task", "W1: Read map 0", "W1: Write map 0", "W1: Crash", "Coordinator: Time out map 0");
  await lab.make("W2: Ask for a task", "W2: Finish map 0");
  await lab.button(/^map 0, W1 crashed, W2 committed/).waitFor();
  expect(await places()).toEqual(before);
  expect([...(await barriers(page)), ...(await misplaced(page))]).toEqual([]);

  // The second click of a double click finds the same pair.
  const drop = lab.button(/^Drop between/).first();
  const pair = await drop.getAttribute("aria-label");
  await lab.make(String(pair));
  expect([await drop.getAttribute("aria-label"), await drop.getAttribute("aria-disabled")]).toEqual([pair, "true"]);
});

test("on a phone and in Present, a click on a node or a message offers its moves", async ({ arrive }) => {
  const lab = new ByHand(await arrive({ hash: "#mapreduce", size: "phone" }));
  const { page } = lab;
  const says = (text: string) => page.getByRole("heading", { name: text }).waitFor();
  const choose = async (node: string, move: string) => {
    await lab.button(new RegExp(`^${node}, `, "i")).click();
    await lab.button(`${node}: ${move}`).click();
  };
  await lab.button(/^Edit job/).click();
  await lab.turnOn();
  await lab.button("Run").click();
  await says("The input is stored");
  await choose("W1", "Ask for a task");
  await says("gave map 0 to W1");
  await lab.button(/^coordinator, /).click();
  expect([...(await barriers(page)), ...(await misplaced(page))]).toEqual([]);
  await lab.button("Coordinator: Time out map 0").click();
  await says("Map 0 on W1 timed out");

  await page.setViewportSize({ width: 1280, height: 720 });
  await page.keyboard.press("e");
  await page.getByRole("group", { name: "Presentation" }).waitFor();
  await page.getByTitle("W2 → coordinator").click();
  await lab.button(/^Deliver between/).click();
  await says("gave map 0 to W2, attempt 2");

  // Escape closes only the menu, and the focus returns to the node.
  await lab.button(/^W2, worker/).press("Enter");
  await page.getByRole("dialog", { name: "Moves of W2" }).waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Enter");
  await lab.button("W2: Finish map 0").and(page.locator(":focus")).press("Enter");
  await page.getByRole("group", { name: "Presentation" }).getByText("W2 finished map 0").waitFor();
});

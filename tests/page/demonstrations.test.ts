// The tour, and the screen of a demonstration. www/test/demonstrations.test.ts has the moves between stops, and
// own-runs.test.ts there shows that the visitor's runs stay as they are.

import { expect, inject } from "vitest";
import { TOUR } from "../../www/src/model/labs.js";
import { letTimePass } from "./support/held-clock.js";
import { Lab } from "./support/lab.js";
import { textsIn } from "./support/texts.js";
import { comesIntoSight } from "./support/visibility.js";
import { cases, test } from "./support/visit.js";

const MAX_CONTROLS = 8;
/** The sizes of a window, each with the least size of the text of a stop's subject. */
const READABLE = [
  [1366, 680, 16],
  [390, 750, 12],
  [1920, 1080, 22],
] as const;

for (const size of cases(["phone"], ["laptop"]))
  test(`the primary button leads through the tour on a quiet screen, and ticks its cards (${size})`, async ({
    arrive,
  }) => {
    const page = await arrive({ hash: "", size, withoutExtras: true });
    const lab = new Lab(page);
    // Only the proofs watch all cards. Here the visitor returns for the last two.
    const cards = inject("proofs") ? TOUR : TOUR.slice(-2);
    const seen = TOUR.filter((card) => !cards.includes(card)).map(({ name }) => name);
    await page.evaluate((names) => localStorage.setItem("splitbrain.watched", names), seen.join(" "));
    await page.reload();
    await page.getByRole("link", { name: /^Labs 1 to 3/ }).click();

    const controls = page.getByRole("main").locator("a, button, input, select").filter({ visible: true });
    const inPicture = page
      .locator(".picture")
      .locator(controls.page().locator("a, button, input, select"))
      .filter({ visible: true });
    for (const { title } of cards) {
      await lab.demonstration.locator(".title").getByText(title).waitFor();
      await lab.conclude(async () => {
        expect((await controls.count()) - (await inPicture.count())).toBeLessThanOrEqual(MAX_CONTROLS);
        await comesIntoSight(page.getByRole("heading", { level: 1 }), "the sentence");
        await comesIntoSight(lab.next, "the way on");
      });
      if (title === "Linearizability")
        await comesIntoSight(
          page.getByRole("figure").filter({ hasText: /Not linearizable.*put\s*x 2/s }),
          "the verdict",
        );
      await lab.next.click();
    }
    expect(new URL(page.url()).hash).toBe("#learn/labs");
    expect(await page.evaluate(() => localStorage.getItem("splitbrain.watched")?.trim().split(" ").length)).toBe(
      TOUR.length,
    );
  });

test.for(READABLE)(
  "at %i × %i, the subject of a stop is whole, and its text has %i pixels",
  async ([width, height, least], { arrive }) => {
    // Only the proofs look at all cards. These three have the most on the screen.
    const cards = TOUR.filter(({ name }) => inject("proofs") || ["task-timeout", "log-repair", "retry"].includes(name));
    const page = await arrive({ hash: "#learn", withoutExtras: true });
    await page.setViewportSize({ width, height });
    const lab = new Lab(page);
    for (const { address, title } of cards) {
      await page.goto(new URL(address, page.url()).href);
      await lab.demonstration.locator(".title").getByText(title).waitFor();
      const count = Number((await lab.demonstration.locator(".position").innerText()).split(" of ")[1]);
      for (let stop = inject("proofs") ? 1 : count - 2; stop <= count; stop++) {
        await page.goto(new URL(`${address}/${stop}`, page.url()).href);
        await lab.demonstration.locator(".position").getByText(`${stop} of`).waitFor();
        const faults = async () => {
          const subject = (await textsIn(page.locator("sb-screen"))).filter(({ isSubject }) => isSubject);
          return subject.length > 0 && subject.filter(({ size, isCut }) => size < least || isCut);
        };
        await lab.rests();
        await expect.poll(faults, { message: `${address}/${stop}` }).toEqual([]);
      }
    }
  },
);

test("a stop waits for the keyboard or a clicker, and a reload and a shared link keep it", async ({ arrive }) => {
  const page = await arrive({ hash: "#raft/show/reboot", size: "laptop", withoutExtras: true });
  const lab = new Lab(page);
  const headline = page.getByRole("heading", { level: 1 });
  const first = headline.getByText("it saves its term");
  await first.waitFor();
  await letTimePass(5_000);
  expect(await first.isVisible()).toBe(true);
  await lab.stage.getByRole("group", { name: "Server S2" }).getByText("voted for S1").waitFor();

  const second = headline.getByText("was only in its memory");
  for (const [key, sentence] of [
    ["Enter", second],
    ["ArrowLeft", first],
    ["PageDown", second],
    ["PageUp", first],
    ["ArrowRight", second],
  ] as const) {
    await page.keyboard.press(key);
    await sentence.waitFor();
  }
  await page.reload();
  await second.waitFor();
  expect(new URL(await lab.link()).hash).toBe("#raft/show/reboot/2");
});

test("a crash in a card leaves a way back to its stop, and the card can be edited", async ({ arrive }) => {
  const page = await arrive({ hash: "#raft/show/replication/2", size: "laptop" });
  const lab = new Lab(page);
  await lab.server("S1").click();
  await page.keyboard.press("c");
  await lab.button("Send a command").waitFor();
  await lab.stage.getByRole("button", { name: /^S1, crashed/ }).waitFor();
  await comesIntoSight(lab.button("Back to stop 2"), "the way back");
  await lab.button("Back to stop 2").click();
  await lab.stage.getByRole("button", { name: /^S1, leader/ }).waitFor();

  await page.goto(new URL("#raft/show/replication/99", page.url()).href);
  await lab.button("Edit").click();
  await lab.button("Run the story").click();
  await lab.story.getByText("Each server is now a row.").waitFor();
});

test("on a phone, Split brain shows which command was replaced", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#raft/show/two-leaders/5", size: "phone" }));
  const row = lab.stage.getByRole("group", { name: "Server S1" });
  await comesIntoSight(row.getByText("put x 3", { exact: true }), "the new command");
  await comesIntoSight(row.getByText("was put x 2"), "the old one");
});

test("in an author's page, a demonstration gives the element's run back", async ({ arrive }) => {
  const page = await arrive({ hash: "#learn" });
  const lab = new Lab(page);
  await page.goto(new URL("embed.html#panel=kv", page.url()).href);
  await lab.send("C1", "put x precious");
  expect(await lab.replied("C1", "put x precious")).toBe("ok");
  await lab.showMe("Get, Put and Append");
  await lab.conclude();
  await comesIntoSight(lab.demonstration.getByText("returns “ab”"), "the conclusion");
  await lab.button("Done").click();
  await lab.send("C1", "get x");
  expect(await lab.replied("C1", "get x")).toBe('"precious"');
});

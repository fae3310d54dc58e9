import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab, until } from "./support/lab.js";
import { untilTutorialIsKept } from "./support/offline-cache.js";
import { cases, DESKTOP_IN_PROOFS, proof, SIZES, test } from "./support/visit.js";

const COMMAND_ELEMENTS = '[data-splitbrain], a[href^="#splitbrain:"]';

/** Scrolls to a cluster, and waits until the paragraphs that the scroll has passed have given it their commands. */
async function scrollTo(cluster: Locator): Promise<void> {
  await cluster.scrollIntoViewIfNeeded();
  // All observers are notified in one task, in any order, so those of the page have run by the next task.
  await cluster.evaluate((one) => new Promise((done) => new IntersectionObserver(() => setTimeout(done)).observe(one)));
}

// The test on a phone draws the figures of “raft”. www/test/tutorials.test.ts checks what happens in them.
for (const name of cases(["mapreduce"], ["exactly-once", "raft"])) {
  test(`every figure of the tutorial “${name}” is drawn, and fits the window`, async ({ arrive }) => {
    const page = await arrive({ hash: `learn/${name}.html`, size: "laptop", reducedMotion: "reduce" });
    const figures = await page.locator("split-brain").all();
    expect(figures.length).toBeGreaterThan(4);
    for (const figure of figures) {
      await figure.scrollIntoViewIfNeeded();
      await figure.locator(":is(sb-figure, sb-code-panel)[ready]").waitFor();
      expect((await figure.boundingBox())?.height).toBeLessThan(SIZES.laptop.height);
    }
    expect(await barriers(page, true)).toEqual([]);
  });
}

proof(
  "every cluster of the tutorial “lost-entry” runs, and all that its text asks for can be done",
  async ({ arrive }) => {
    // Without motion the clusters jump where they would play.
    const page = await arrive({ hash: "learn/lost-entry.html", reducedMotion: "reduce" });
    const sections = await page.locator("section:has(split-brain)").all();
    expect(sections.length).toBeGreaterThan(4);
    for (const section of sections) {
      const cluster = section.locator("split-brain");
      await scrollTo(cluster);
      const commands = await section
        .locator(COMMAND_ELEMENTS)
        .evaluateAll((all) =>
          all.map(
            (one) =>
              one.getAttribute("data-splitbrain") ?? one.getAttribute("href")?.slice(12).replaceAll("-", " ") ?? "",
          ),
        );
      expect(commands).not.toEqual([]);
      for (const command of commands) {
        await cluster.evaluate(
          (one, command) => (one as unknown as { do(command: string): Promise<void> }).do(command),
          command,
        );
        const [, stop] = /^beat (\d+)$/.exec(command) ?? [];
        if (stop) await cluster.locator(`progress[title^="Stop ${stop} of"]`).waitFor({ state: "attached" });
      }
    }
    expect(await barriers(page, true)).toEqual([]);
  },
);

for (const name of cases(["raft"], ["exactly-once", "lost-entry", "mapreduce", "paxos"])) {
  test(`the tutorial “${name}” fits a phone, has no barriers in the dark either, and is read without scripts`, async ({
    arrive,
  }) => {
    const page = await arrive({ hash: `learn/${name}.html`, size: "phone", colorScheme: "dark" });
    for (const cluster of await page.locator("split-brain").all()) {
      await cluster.scrollIntoViewIfNeeded();
      const name = (await cluster.getAttribute("panel")) === "code" ? "Run" : /^(Play|Pause)$/;
      await cluster.getByRole("button", { name, disabled: false }).waitFor();
    }
    expect(await barriers(page, true)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBeLessThanOrEqual(0);
    const plain = await arrive({ hash: `learn/${name}.html`, javaScriptEnabled: false });
    expect((await plain.locator("main").innerText()).length).toBeGreaterThan(8_000);
    await plain.locator("split-brain p").first().waitFor();
  });
}

const CHOSEN = "only one value is chosen";

/** A step of the tutorial about Paxos, as its reader uses it. */
async function stepOfPaxos(section: Locator) {
  const cluster = section.locator("split-brain");
  const sendCommand = (command: string) =>
    cluster.evaluate((one, command) => (one as unknown as { do(command: string): Promise<void> }).do(command), command);
  const unused = new Set(await section.locator('a[href^="#splitbrain:"]').allInnerTexts());
  await cluster.scrollIntoViewIfNeeded();
  // The editor can be scrolled to each place of which the text speaks.
  for (const text of await section.locator("[data-splitbrain]").all())
    await sendCommand((await text.getAttribute("data-splitbrain")) ?? "");
  const [program] = await cluster.locator("> script").allTextContents();
  for (const quote of program ? await section.locator("pre").allInnerTexts() : [])
    for (const line of quote.split("\n")) expect(program).toContain(line);
  return {
    cluster,
    unused,
    /** Clicks a link of the text, and goes to a later moment. */
    async click(name: string, time = "2 s") {
      await section.getByRole("link", { name }).dispatchEvent("click");
      unused.delete(name);
      await sendCommand("pause");
      await sendCommand(`skip ${time}`);
    },
    /** Waits until the nodes have these labels. */
    async labels(...labels: string[]) {
      for (const [i, label] of labels.entries())
        await cluster.getByRole("button", { name: new RegExp(`^N${i + 1}, ${label}`) }).waitFor();
    },
    /** Waits until the client has these answers to its requests; null stands for none. */
    async answers(...answers: (string | null)[]) {
      const requests = cluster.getByRole("group", { name: "Requests" });
      if (!(await requests.isVisible())) await cluster.getByRole("button", { name: /^client/ }).press("Enter");
      await until(
        async () =>
          (await requests.locator("dd").allInnerTexts()).map((text) => /^"(\w+)"/.exec(text)?.[1] ?? null).reverse(),
        (shown) => JSON.stringify(shown) === JSON.stringify(answers),
        `the answers are ${answers}`,
      );
    },
    claim: (claim: string, state: "holds" | "violated" | "open") =>
      cluster.locator("sb-properties li", { hasText: claim }).getByRole("img", { name: state }).first().waitFor(),
  };
}

proof("all that the tutorial about Paxos says of its runs happens in them", async ({ arrive }) => {
  const page = await arrive({ hash: "learn/paxos.html", reducedMotion: "reduce" });
  const step = (number: number) => stepOfPaxos(page.locator(`section:has(#step-${number})`));

  const one = await step(1);
  await one.click("Play the run");
  await one.answers("red", "red");
  await one.claim("everyone is told", "holds");
  await one.click("crash N1");
  await one.click("propose green at N2", "5 s");
  await one.answers("red", "red", null);
  await one.click("Restart N1", "4 s");
  await one.answers("red", "red", "red");

  const two = await step(2);
  await two.click("Play the run");
  await two.answers("red", "red", "red");
  await two.click("crash N1");
  await two.click("propose pink at N2");
  await two.answers("red", "red", "red", "red");
  await two.click("Let them come at the same time", "1 s");
  await two.labels("red", "blue", "green");
  await two.click("Play the run", "12 s");
  await two.answers(null, null, null);
  await two.claim("everyone is told", "violated");
  await two.claim(CHOSEN, "holds");

  const three = await step(3);
  await three.click("Play the run");
  await three.answers("red", "blue");
  await three.labels(...Array(3).fill("promised 7 · blue"));
  await three.claim(CHOSEN, "violated");
  await three.cluster.getByRole("button", { name: "Go there" }).waitFor();

  const four = await step(4);
  await four.click("Play the same requests again");
  await four.answers("red", "red");
  await four.labels(...Array(3).fill("promised 7 · red"));
  await four.click("crash N1");
  await four.click("propose green at N3");
  await four.answers("red", "red", "red");
  await four.click("Let it wait only 20 ms", "1500 ms");
  await four.labels("promised \\d{3}");
  await four.answers(null, null);
  await four.claim(CHOSEN, "holds");
  await four.click("Restore the program");
  await four.answers("red", "red");

  const five = await step(5);
  await five.click("Play the run", "2 s");
  await five.answers("red", "red", "red");
  // N3 has answered without a ballot of its own, which would be higher.
  await five.labels(...Array(3).fill("promised 7 "));
  await five.click("Keep the acceptor in memory");
  await five.answers("red", "red", "red");
  await five.claim(CHOSEN, "holds");
  await five.click("find a run that breaks it", "0 s");
  await five.claim(CHOSEN, "violated");
  expect(await five.cluster.getByRole("list", { name: "What happens" }).innerText()).toMatch(/N\d crashed/);
  await five.click("Put the acceptor back on the disk", "20 s");
  await five.cluster.getByText("Your new code runs under the actions of the old counterexample").waitFor();
  await five.claim(CHOSEN, "holds");

  expect([one, two, three, four, five].flatMap(({ unused }) => [...unused])).toEqual([]);
});

for (const size of DESKTOP_IN_PROOFS) {
  test(`a reader who only scrolls sees the cluster follow the text (${size})`, async ({ arrive }) => {
    const page = await arrive({ hash: "learn/lost-entry.html", size });
    const section = page.locator("section:has(#disappears)");
    // On a phone the cluster covers 54% of the window, and a paragraph takes effect well before it slides under it.
    const top = SIZES[size].height * (size === "phone" ? 0.73 : 0.53);
    for (const stop of [1, 2, 4, 3]) {
      await section
        .locator(`[data-splitbrain="beat ${stop}"]`)
        .evaluate(
          (text, top) => window.scrollBy({ top: text.getBoundingClientRect().top - top, behavior: "instant" }),
          top,
        );
      await section.locator(`progress[title^="Stop ${stop} of"]`).waitFor({ state: "attached" });
    }
  });
}

// These clusters start only when they come near the window, so the first visit has not used their files.
for (const [name, text] of cases<[string, RegExp]>(
  [["lost-entry", /^S\d, (leader|follower)/]],
  [["paxos", /^N3, promised/]],
)) {
  test(`after the first visit the tutorial “${name}” needs no network, and leads to the places`, async ({ arrive }) => {
    const page = await arrive({ serviceWorkers: "allow", hash: `learn/${name}.html` });
    await untilTutorialIsKept(page, name);
    await page.context().setOffline(true);
    await page.reload();
    const last = page.locator("split-brain").last();
    await last.scrollIntoViewIfNeeded();
    await last.getByRole("button", { name: text }).first().waitFor();
    const lab = new Lab(page);
    await lab.go("Raft");
    await lab.leader();
  });
}

import { expect } from "vitest";
import { barriers } from "./support/barriers.js";
import { until } from "./support/lab.js";
import { EVERY_SIZE, test } from "./support/visit.js";

const TUTORIALS = ["raft", "lost-entry", "mapreduce"];
const STEERS = '[data-splitbrain], a[href^="#splitbrain:"]';

for (const name of TUTORIALS) {
  test(`every scene of the tutorial “${name}” runs, and all that its text asks for can be done`, async ({ arrive }) => {
    // Without motion the clusters jump where they would play.
    const page = await arrive({ hash: `learn/${name}.html`, reducedMotion: "reduce" });
    const sections = await page.locator("section:has(split-brain)").all();
    expect(sections.length).toBeGreaterThan(4);
    for (const section of sections) {
      const cluster = section.locator("split-brain");
      await cluster.scrollIntoViewIfNeeded();
      const commands = await section
        .locator(STEERS)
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
        const [, beat] = /^beat (\d+)$/.exec(command) ?? [];
        if (beat) await cluster.locator(`progress[title^="Beat ${beat} of"]`).waitFor({ state: "attached" });
      }
    }
    expect(await barriers(page, true)).toEqual([]);
  });

  test(`the tutorial “${name}” fits a phone, has no barriers in the dark either, and is read without scripts`, async ({
    arrive,
  }) => {
    const page = await arrive({ hash: `learn/${name}.html`, size: "phone", colorScheme: "dark" });
    for (const cluster of await page.locator("split-brain").all()) {
      await cluster.scrollIntoViewIfNeeded();
      await cluster.getByRole("button", { name: /^(Play|Pause)$/ }).waitFor();
    }
    expect(await barriers(page, true)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBeLessThanOrEqual(0);
    const plain = await arrive({ hash: `learn/${name}.html`, javaScriptEnabled: false });
    expect((await plain.locator("main").innerText()).length).toBeGreaterThan(8_000);
    await plain.locator("split-brain p").first().waitFor();
  });
}

for (const size of EVERY_SIZE) {
  test(`a reader who only scrolls sees the cluster follow the text (${size})`, async ({ arrive }) => {
    const page = await arrive({ hash: "learn/raft.html", size });
    const section = page.locator("section:has(#log)");
    for (const beat of [2, 4, 7, 5]) {
      await section
        .locator(`[data-splitbrain="beat ${beat}"]`)
        .evaluate((text) => text.scrollIntoView({ block: "center" }));
      await section.locator(`progress[title^="Beat ${beat} of"]`).waitFor({ state: "attached" });
    }
  });
}

test("after the first visit a tutorial needs no network", async ({ arrive }) => {
  const page = await arrive({ serviceWorkers: "allow", hash: "learn/raft.html" });
  // All files are kept, the stories and their engine too.
  await until(
    () => page.evaluate(async () => (await (await caches.open("splitbrain")).keys()).map(({ url }) => url).join()),
    (kept) => [/labs_bg/, /stories\.json/, /learn\/raft/].every((file) => file.test(kept)),
    "the files are kept",
  );
  await page.context().setOffline(true);
  await page.reload();
  const section = page.locator("section:has(#elections)");
  await section.locator("split-brain").scrollIntoViewIfNeeded();
  await section.getByRole("region", { name: "Story" }).waitFor();
});

import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

test("the theme follows the system until it is chosen, and the choice is kept", async ({ arrive }) => {
  const page = await arrive({ colorScheme: "dark" });
  const lab = await Lab.paused(page);
  const background = () => page.locator("sb-page").evaluate((one) => getComputedStyle(one).backgroundColor);
  const dark = await background();
  await page.emulateMedia({ colorScheme: "light" });
  await until(background, (now) => now !== dark, "the page turns light with the system");
  const light = await background();
  const theme = (name: string) => page.getByRole("radiogroup", { name: "Theme" }).getByRole("radio", { name });
  await lab.openMenu("Settings");
  await theme("Dark").check();
  await until(background, (now) => now === dark, "dark is chosen");
  await page.reload();
  await lab.openMenu("Settings");
  expect([await theme("Dark").isChecked(), await background()]).toEqual([true, dark]);
  await theme("System").check();
  await until(background, (now) => now === light, "the system's theme is back");
});

test("a finger does what a mouse does: taps select and crash, a stroke parts the servers", async ({ arrive }) => {
  const page = await arrive({ size: "phone", hasTouch: true, isMobile: true });
  const lab = await Lab.at(page);
  await lab.playButton("Pause").tap();
  await lab.playButton("Play").waitFor();
  await lab.rests();
  const leader = await lab.leader();
  await lab.server(leader.name).tap();
  const inspector = page.getByRole("region", { name: "Inspector" });
  await inspector.getByRole("button", { name: "Crash", exact: true }).tap();
  await until(
    async () => (await lab.servers()).find((one) => one.name === leader.name)?.role,
    (role) => role === "crashed",
    "the leader is down",
  );
  await inspector.getByRole("button", { name: "Close the inspector" }).tap();

  // Across, just under S1, which stands alone at the top.
  const box = await lab.server("S1").locator("circle.track").boundingBox();
  if (!box) throw new Error("S1 is not drawn");
  const y = box.y + box.height + 12;
  const finger = await page.context().newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", x?: number) =>
    finger.send("Input.dispatchTouchEvent", { type, touchPoints: x === undefined ? [] : [{ x, y }] });
  await touch("touchStart", 20);
  for (let x = 60; x <= 370; x += 31) await touch("touchMove", x);
  await touch("touchEnd");
  await page.getByText(/^Partition: .*\bS1\b.* \| |^Partition: .* \| S1$/).waitFor();
  // A tap this soon after a stroke may only end what the browser takes for a fling: a person taps again.
  const heal = lab.button(/^Heal/).and(page.locator(":enabled"));
  await until(
    async () => {
      await heal.tap();
      await lab.rests();
      return heal.count();
    },
    (n) => n === 0,
    "all links are open",
  );
});

test("after the first visit the page works without a network", async ({ arrive }) => {
  const page = await arrive({ serviceWorkers: "allow" });
  await Lab.at(page);
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
  });
  // The service worker handles the pages that open after it is active. Nothing on the page is touched before the
  // network goes.
  await page.reload();
  await Lab.at(page);
  await page.context().setOffline(true);
  await page.reload();
  const alone = await Lab.at(page);
  await alone.show("Checks");
  await page.getByRole("list", { name: "Properties" }).waitFor();
  await page.getByRole("banner").getByRole("button", { name: "Share" }).click();
  await page.getByRole("dialog", { name: "Share this run" }).waitFor();
});

test("a run is saved as a file and opened from it, and a rule that is off brands it in both places", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.fast();
  await lab.show("Rules");
  await lab.section("Rules").getByRole("switch", { name: "Election restriction" }).press("Space");
  const rulesOffNoteIn = ({ page }: Lab) => page.getByRole("note").filter({ hasText: "Not the real protocol" });
  await rulesOffNoteIn(lab).waitFor();
  await lab.doBreak("Crash the leader");
  await lab.pause();
  const now = await lab.now();
  const servers = await lab.servers();
  await page.getByRole("banner").getByRole("button", { name: "Share" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as file" }).click();
  const path = decodeURIComponent(new URL("../../target/page/saved-run.json", import.meta.url).pathname);
  await (await download).saveAs(path);
  const theirs = await Lab.at(await arrive());
  await theirs.page.getByRole("banner").getByRole("button", { name: "Share" }).click();
  const chooser = theirs.page.waitForEvent("filechooser");
  await theirs.page.getByRole("button", { name: "Open a file…" }).click();
  await (await chooser).setFiles(path);
  await until(
    () => theirs.now(),
    (at) => at === now,
    "the moment is back",
  );
  expect(await theirs.servers()).toEqual(servers);
  await rulesOffNoteIn(theirs).waitFor();
});

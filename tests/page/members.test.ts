import { expect } from "vitest";
import { Lab, until } from "./support/lab.js";
import { test } from "./support/visit.js";

/** Makes these servers the members, in the dialog. */
async function change(lab: Lab, servers: readonly string[]) {
  const { page } = lab;
  await lab.shortcut("m");
  const dialog = page.getByRole("dialog", { name: "Members of the cluster" });
  await dialog.getByRole("checkbox").first().waitFor();
  for (const box of await dialog.getByRole("checkbox").all()) {
    const name = (await box.locator("xpath=..").textContent())?.trim().slice(0, 2) ?? "";
    await box.setChecked(servers.includes(name));
  }
  await dialog.getByRole("button", { name: "Change the members" }).click();
  await dialog.waitFor({ state: "hidden" });
}

/** Waits until these servers vote, and no others. */
const vote = (lab: Lab, servers: readonly string[]) =>
  until(
    async () =>
      (await lab.servers())
        .filter(({ role }) => !["spare", "joining", "leaving"].includes(role))
        .map(({ name }) => name),
    (names) => servers.every((name) => names.includes(name)),
    `${servers.join(" ")} are the members`,
  );

test("three servers become five and then three others, under three busy clients and with a crash in each step", async ({
  arrive,
}) => {
  const lab = await Lab.at(await arrive());
  const { page } = lab;
  await lab.newRun({ Servers: "3", "Spare servers": "5", Clients: "3" });
  await lab.fast();
  await page.getByRole("switch", { name: "Steady traffic" }).click();
  const first = await lab.leader();

  await change(lab, ["S1", "S2", "S3", "S4", "S5"]);
  await lab.doBreak("Crash a follower");
  await vote(lab, ["S4", "S5"]);
  await lab.doBreak("Repair all");

  await change(lab, ["S6", "S7", "S8"]);
  // A request that is in no log yet would be lost with the leader.
  await until(
    () => lab.servers(),
    (servers) => servers.some(({ name, role }) => name === "S6" && String(role) !== "spare"),
    "the change has begun",
  );
  await lab.doBreak("Crash the leader");
  await vote(lab, ["S6", "S7", "S8"]);
  await lab.doBreak("Repair all");
  await lab.leader(({ name, committed }) => ["S6", "S7", "S8"].includes(name) && committed > first.committed + 50);

  await lab.pause();
  await lab.show("History");
  await page.getByRole("region", { name: "Verdict" }).getByText("Linearizable.").waitFor();
  await lab.button(/^No check has failed \d\d properties hold$/).waitFor();
});

test("the tools act on a new run at once, although its nodes have other numbers", async ({ arrive }) => {
  const lab = await Lab.at(await arrive());
  // While the clock is held, the panels of a run that plays are never due to be redrawn.
  await lab.newRun({ Servers: "3", "Spare servers": "5" });
  const traffic = lab.page.getByRole("switch", { name: "Steady traffic" });
  await traffic.click();
  await lab.pause();
  expect(await traffic.isChecked()).toBe(true);
});

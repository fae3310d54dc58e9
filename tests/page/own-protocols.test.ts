// A user keeps several protocols, each under its own address.

import { text as readAll } from "node:stream/consumers";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { test } from "./support/visit.js";
import { Workshop } from "./support/workshop.js";

test("protocols are created, renamed, downloaded and deleted, and a second tab loses nothing", async ({ arrive }) => {
  const page = await arrive({ hash: "#protocol=new", reducedMotion: "reduce" });
  const workshop = await Workshop.of(page);
  const menu = page.getByRole("dialog");
  const openMenu = () => page.getByTitle(/^Choose a protocol/).click();
  const action = (title: string, name: string) =>
    menu.getByRole("group", { name: title }).getByRole("button", { name });
  const submitName = async (name: string) => {
    await menu.getByRole("textbox", { name: "Name" }).fill(name);
    await page.keyboard.press("Enter");
  };
  const create = async (name: string, index: number) => {
    await openMenu();
    await workshop.button("New protocol…").click();
    await menu.getByLabel("Start from").selectOption({ index });
    await submitName(name);
    await menu.waitFor({ state: "hidden" });
    return page.url();
  };
  const copy = await create("", 2);
  const mine = await create("Mine", 0);
  await workshop.write('show(() => "first");');
  await workshop.labelled("N1", "first");

  const other = await page.context().newPage();
  await other.goto(mine);
  const theirs = await Workshop.of(other);
  await theirs.labelled("N1", "first");
  await theirs.write('show(() => "second");');
  await theirs.labelled("N1", "second");

  // The tab with the older text renames it.
  await openMenu();
  await action("Mine", "Rename").click();
  await submitName("Paxos, a copy");
  await menu.getByRole("alert").getByText("Choose another name").waitFor();
  expect(await barriers(page)).toEqual([]);
  await submitName("Ours");
  await theirs.button("Ours").waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), action("Ours", "Download").click()]);
  expect([file.suggestedFilename(), await readAll(await file.createReadStream())]).toEqual([
    "ours.js",
    'show(() => "second");',
  ]);

  await action("Ours", "Delete…").press("Enter");
  await page.keyboard.press("Enter");
  await action("Ours", "Delete…").click();
  await workshop.button("Delete for good").click();
  await page.waitForURL(copy);
  await expect
    .poll(() => menu.getByRole("list", { name: "Your own protocols" }).locator("b").allTextContents())
    .toEqual(["Paxos, a copy"]);

  await theirs.button("Keep it").click();
  await action("Ours", "Rename").waitFor();
  await other.reload();
  await other.getByRole("textbox", { name: "Program: Ours" }).getByText("second").waitFor();
  expect(other.url()).toBe(mine);
  await other.goto(`${mine}x`);
  await other.getByRole("alert").getByText("This protocol is not in this browser").waitFor();
});

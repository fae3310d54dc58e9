import type { Page } from "playwright-core";
import { expect } from "vitest";
import { chosen, drop, openSample, register, verdict } from "./support/history.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

/** What a click on a button saves. */
async function saved(page: Page, name: string): Promise<string> {
  await page.evaluate(() => {
    const make = URL.createObjectURL;
    URL.createObjectURL = (blob) => {
      Object.assign(window, { saved: (blob as Blob).text() });
      URL.createObjectURL = make;
      return make(blob);
    };
  });
  const download = page.waitForEvent("download");
  await page.getByRole("group", { name: "Save it" }).getByRole("button", { name }).click();
  await download;
  return page.evaluate(() => (window as unknown as { saved: Promise<string> }).saved);
}

for (const size of PHONE_IN_PROOFS) {
  test(`the samples are checked, and the error is found by a click and by keys (${size})`, async ({ arrive }) => {
    const page = await arrive({ hash: "#histories", size });
    await page.getByRole("heading", { name: "Is your history linearizable?" }).waitFor();
    await openSample(page, "A healthy register");
    await verdict(page).getByText("Linearizable.").waitFor();
    const chart = page.getByRole("application", { name: "Operations over time" });
    await chart.focus();
    await page.keyboard.press("ArrowRight");
    await chosen(page).getByText("write 1", { exact: true }).waitFor();
    await chosen(page).getByText("Number 1 of 9 in the order.").waitFor();
    await page.keyboard.press("ArrowDown");
    await chosen(page).getByText("read → 1", { exact: true }).waitFor();
    await page.keyboard.press("End");
    await chosen(page).getByText("read → 4", { exact: true }).waitFor();

    await openSample(page, "A stale read");
    await verdict(page).getByText("Not linearizable.").waitFor();
    await verdict(page).getByText("Nothing explains read → 1 of process 1.").waitFor();
    await page.getByRole("button", { name: "Jump to the first error" }).click();
    await chosen(page).getByText("No order explains this answer.").waitFor();

    // The same for those who hear it.
    if (size === "phone") await page.getByText("As a table").click();
    const table = page.getByRole("table", { name: "Operations of the history" });
    expect(await table.getByRole("row").count()).toBe(8);
    const bad = table.getByRole("row", { name: /nowhere/ });
    expect(await bad.locator("button").textContent()).toBe("read → 1");
    await table.getByRole("button", { name: "write 3" }).click();
    await chosen(page).getByText("write 3", { exact: true }).waitFor();
  });

  test(`the run's own verdict comes first, without the form for files, and opens in Histories (${size})`, async ({
    arrive,
  }) => {
    const lab = await Lab.at(await arrive({ size, hash: "#kv" }));
    const { page } = lab;
    await lab.fast();
    for (const operation of ["put x 1", "append x 2", "get x"]) await lab.send("C1", operation);
    await lab.replied("C1", "get x");
    await lab.pause();
    await lab.show("History");
    await verdict(page).getByText("Linearizable.").waitFor();
    await verdict(page).getByText("3 operations").waitFor();
    expect(await page.getByLabel("File of a history").count()).toBe(0);
    expect(await saved(page, "EDN")).toContain(":append");
    await page.getByRole("link", { name: "Open in Histories" }).click();
    if (size === "phone") await page.getByText("As a table").click();
    await page.getByRole("table", { name: "Operations of the history" }).getByText("x: read → 12").waitFor();
    await verdict(page).getByText("3 operations").waitFor();
    await page.goBack();
    await lab.replied("C1", "get x");
    await page.getByRole("link", { name: "Draw a history" }).click();
    await verdict(page).getByText("Rx? can return 1 or 2.").waitFor();
  });
}

test("in an embedded cluster the history has a chart, and a bar leads to its way", async ({ arrive }) => {
  const page = await arrive({ hash: "embed.html#controls=speed,timeline&panel=history" });
  const lab = await Lab.at(page);
  await lab.fast();
  await page.getByRole("button", { name: "Let the clients work" }).click();
  await verdict(page)
    .getByText(/^\d[\d,]+ operations/)
    .waitFor();
  await lab.pause();
  await verdict(page).getByText("Linearizable.").waitFor();
  await page.getByRole("application", { name: "Operations over time" }).press("Home");
  const end = await lab.now();
  await chosen(page).getByTitle("Go to its answer").click();
  const moment = await until(
    () => lab.now(),
    (now) => now < end,
    "the answer is shown",
  );
  await page
    .getByRole("list", { name: /^Path of/ })
    .getByRole("button")
    .first()
    .click();
  await until(
    () => lab.now(),
    (now) => now < moment,
    "the moment is shown at which it was sent",
  );
});

test("a file is checked, saved and read again, and what is no history is refused with its line", async ({ arrive }) => {
  const page = await arrive({ hash: "#histories" });
  await drop(page, "mine.edn", register(4000, "3"));
  await verdict(page).getByText("Not linearizable.").waitFor();
  await verdict(page).getByText("4,000 operations").waitFor();
  const drawn = JSON.parse(await saved(page, "Porcupine")) as Record<string, { History: unknown[] }[]>;
  expect(Object.keys(drawn)).toEqual(["Partitions", "Annotations"]);
  expect(drawn.Partitions?.[0]?.History).toHaveLength(4000);
  const [edn, lines] = [await saved(page, "EDN"), await saved(page, "JSON lines")];
  for (const [text, name] of [
    [edn, "again.edn"],
    [lines, "again.jsonl"],
  ] as const) {
    await drop(page, name, text);
    await page.getByText(name).waitFor();
    await verdict(page).getByText("Not linearizable.").waitFor();
    await verdict(page).getByText("4,000 operations").waitFor();
  }

  const paste = async (text: string) => {
    await page.getByRole("textbox", { name: "History as text" }).fill(text);
    await page.getByRole("button", { name: "Check it" }).click();
  };
  await paste("");
  await page.getByRole("alert").getByText("Paste a history first").waitFor();
  await paste("{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :read, :value 1}");
  await page.getByRole("alert").getByText("Line 2, column 1: expected the end of :write").waitFor();
  await paste('{"process":0,"call":"read","called":3,"returned":[1,{"value":"1"}]}');
  await page.getByRole("alert").getByText("Line 1, column 1: expected an answer that comes after the call").waitFor();
  await paste("[]");
  await page.getByRole("alert").getByText("The history is empty").waitFor();
  await page.getByRole("combobox", { name: "Model" }).selectOption("register");
  await paste("{:process 0, :type :invoke, :f :enqueue, :value 1}");
  await page.getByRole("alert").getByText("expected a call of a register").waitFor();
  // The same text is one of a queue.
  await page.getByRole("combobox", { name: "Model" }).selectOption("queue");
  await verdict(page).getByText("Linearizable.").waitFor();

  await openSample(page, "A healthy register");
  await verdict(page).waitFor();
  await drop(page, "large.edn", 513);
  await page.getByRole("alert").getByText("it has 513 MiB, and a history has at most 512 MiB").waitFor();
  // The verdict of the sample must not pass for that of the refused file.
  expect(await verdict(page).count()).toBe(0);
  expect(await page.getByRole("application", { name: "Operations over time" }).count()).toBe(0);
});

test("a verdict names its assumptions, and a user's own model can check it", async ({ arrive }) => {
  const page = await arrive({ hash: "#histories" });
  const done = (f: string, value: string) =>
    ["invoke", "ok"].map((type) => `{:process 0 :type :${type} :f :${f} :value ${value} :tag 1}\n`).join("");
  await drop(page, "zero.edn", done("read", "0") + done("write", "1") + done("read", "nil"));
  await verdict(page).getByText("Ignored: tag.").waitFor();
  await verdict(page).getByText("The initial value is taken as 0").waitFor();
  await verdict(page).getByRole("button", { name: "Take nil as unknown" }).click();
  await verdict(page).getByText("Not decided: linearizable if the register began with 0.").waitFor();
  expect(await verdict(page).getByRole("button", { name: "Search ten times longer" }).count()).toBe(0);
  await verdict(page).getByRole("button", { name: "Begin with 0" }).click();
  await verdict(page).getByText("✓ Linearizable.").waitFor();
  await page.getByText("Options: initial value 0, nil is unknown").click();
  await page.getByLabel("Initial value").fill("nil");
  await page.keyboard.press("Enter");
  await verdict(page).getByText("Not linearizable.").waitFor();
  await page.getByLabel("Initial value").fill("");
  await page.keyboard.press("Enter");
  await verdict(page).getByText("Linearizable if").waitFor();
  await verdict(page).getByRole("button", { name: "Begin empty" }).click();
  await verdict(page).getByText("Not linearizable.").waitFor();
  await page.getByLabel("Initial value").fill("");
  await page.keyboard.press("Enter");
  await verdict(page).getByText("Linearizable if").waitFor();

  await page.getByRole("combobox", { name: "Model" }).selectOption("own");
  await drop(page, "counter.edn", done("add", "2") + done("add", "3") + done("read", "4"));
  await verdict(page).getByText("the object holds 5").waitFor();
  for (const [body, text] of [
    ["return [true, new Set()]", "no undefined, NaN, Set or Map"],
    ["return nothing", "Your model, line 2: ReferenceError"],
    ["return [true, 0]", "✓ Linearizable."],
  ] as const) {
    await page.getByLabel("Your model in JavaScript").fill(`const initial = 0;\nfunction step() { ${body} }`);
    await page.getByRole("button", { name: "Check with this model" }).click();
    await page.getByText(text).waitFor();
  }
});

test("a search without end shows how far it is, and stops when it is told to", async ({ arrive }) => {
  const page = await arrive({ hash: "#histories" });
  // Thirty of them overlap, and then somebody reads what nobody wrote: every order must be tried.
  const events: string[] = [];
  for (let i = 0; i < 30; i++)
    events.push(`{:process ${i}, :type :invoke, :f :cas, :value [${i % 7} ${(i * 3 + 1) % 7}]}`);
  events.push("{:process 40, :type :invoke, :f :write, :value 0}", "{:process 40, :type :ok, :f :write, :value 0}");
  for (let i = 0; i < 30; i++) events.push(`{:process ${i}, :type :ok, :f :cas, :value [${i % 7} ${(i * 3 + 1) % 7}]}`);
  events.push("{:process 50, :type :invoke, :f :read, :value nil}", "{:process 50, :type :ok, :f :read, :value 99}");
  await page.getByRole("textbox", { name: "History as text" }).fill(events.join("\n"));
  await page.getByRole("button", { name: "Check it" }).click();
  const going = page.getByRole("group", { name: "Checking the history" });
  await page.getByText("Not decided.").waitFor();
  await page.getByRole("button", { name: "Search ten times longer" }).click();
  await going.getByText(/Checking it: [\d,]+ steps/).waitFor();
  // `click` waits for a few frames, and on a busy machine the search can end meanwhile.
  await going.getByRole("button", { name: "Cancel" }).dispatchEvent("click");
  await page.getByText("Not decided.").waitFor();
  expect(await going.count()).toBe(0);
  // The operations are there, and the page goes on.
  await page.getByRole("application", { name: "Operations over time" }).waitFor();
  await openSample(page, "A healthy register");
  await verdict(page).getByText("Linearizable.").waitFor();
});

// Users' files in the page: what is too large is not read, all text is decoded alike, and an unknown encoding is
// asked for.

import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { drop } from "./support/drop.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

const file = (name: string, buffer: Buffer) => ({ name, mimeType: "text/plain", buffer });

/** Chooses a file that claims a size of 3 GB. To read it is an error of the page, which fails the test. */
const chooseHuge = (input: Locator, name: string) =>
  input.evaluate((one: HTMLInputElement, name) => {
    const huge = Object.defineProperty(new File(["x"], name), "size", { value: 3e9 });
    for (const method of ["arrayBuffer", "text", "stream"])
      Object.defineProperty(huge, method, { value: () => console.error(`${name} was read`) });
    Object.defineProperty(one, "files", { value: [huge], configurable: true });
    one.dispatchEvent(new Event("change"));
    Reflect.deleteProperty(one, "files");
  }, name);

test("each file chooser refuses a huge file by its size, and asks for an unknown encoding", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  const { page } = lab;
  const refuses = async (label: string, name: string) => {
    await chooseHuge(page.getByLabel(label), name);
    await page.getByText(new RegExp(`${name} is too large: it has (3000 MB|2862 MiB)`, "i")).waitFor();
  };
  const decodes = async (label: string, name: string, text: string) => {
    await refuses(label, name);
    await page.getByLabel(label).setInputFiles(file(name, Buffer.from(text, "latin1")));
    const dialog = page.getByRole("dialog", { name: "Choose the encoding" });
    await dialog.getByLabel("Preview").getByText("prüf").waitFor();
    await dialog.getByLabel("Encoding").selectOption("windows-1251");
    await dialog.getByLabel("Preview").getByText("prьf").waitFor();
    await dialog.getByLabel("Encoding").selectOption("windows-1252");
    await dialog.getByRole("button", { name: "Open" }).click();
  };

  await lab.go("Histories");
  await decodes("File of a history", "history.edn", '0 :invoke :write "Prüfung"\n0 :ok :write "Prüfung"\n');
  await page.getByRole("region", { name: "Verdict" }).getByText("1 operation,").waitFor();
  await page.getByRole("combobox", { name: "Model" }).selectOption("own");
  await decodes("JavaScript file", "model.js", "// Prüfung \x80");
  await expect.poll(() => page.getByLabel("Your model in JavaScript").inputValue()).toBe("// Prüfung €");

  await page.goto(new URL("#learn/write", page.url()).href);
  await decodes("Story file", "story.txt", "title Prüfung\n");
  await page.getByRole("textbox", { name: "Story" }).getByText("Prüfung").waitFor();
  await page.getByLabel("Story file").setInputFiles(file("story.gz", Buffer.from([0x1f, 0x8b, 8, 0])));
  await page
    .getByRole("alert")
    .getByText(/story\.gz was not opened.*gzip/i)
    .waitFor();

  await lab.go("Go labs");
  await refuses("Choose raft.wasm", "raft.wasm");
  await refuses("Choose raft.wasm", "failure.json");
  await lab.button("Share").click();
  await refuses("Run file", "run.json");
  await page.keyboard.press("Escape");

  await page.goto(new URL("#protocol=new", page.url()).href);
  await page.getByTitle(/^Choose a protocol/).click();
  await decodes("Protocol file", "mine.js", 'show(() => "geprüft");');
  await lab.server("N1").filter({ hasText: "geprüft" }).waitFor();

  await page.goto(new URL("#logs", page.url()).href);
  await decodes("Log files", "logs.lesson", "# Prüfung\n");
});

test("a story beside the page is decoded like a file", async ({ arrive }) => {
  const { page } = await Lab.paused(await arrive());
  const story = Buffer.from("\ufefftitle Prüfung\r\nservers 3\r\n> Geprüft.\r\nuntil a leader\r\n", "utf16le");
  await page.route("**/mine.txt", (route) => route.fulfill({ body: story, contentType: "text/plain" }));
  await page.goto(new URL("#story=mine.txt", page.url()).href);
  await new Lab(page).story.getByText("Geprüft.").waitFor();
});

test("a history that is dropped anywhere is checked, with its notes, and is named among logs", async ({ arrive }) => {
  const { page } = await Lab.at(await arrive({ hash: "" }));
  const events = [
    { process: 0, type: "invoke", f: "write", value: 1, colour: "red" },
    { process: 0, type: "ok", f: "write", value: 1, colour: "red" },
  ];
  await drop(page, { "array.json": JSON.stringify(events) });
  const verdict = page.getByRole("region", { name: "Verdict" });
  await verdict.getByText("1 operation,").waitFor();
  await verdict.getByRole("note").getByText("colour").waitFor();

  const csv = "process,type,f,value\n0,invoke,write,1\n0,ok,write,1\n0,invoke,read,\n0,ok,read,1\n";
  await drop(page, { "table.csv": csv });
  await verdict.getByText("2 operations,").waitFor();

  await drop(page, { "table.csv": csv, "s1.log": "10:00:01 ship 1 has the helm in watch 4\n" });
  await page.getByRole("alert").getByText("table.csv is not used. It is a history").waitFor();
});

test("a saved run, a protocol and a story that are dropped on another page open in their places", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#histories", reducedMotion: "reduce" });
  const lab = new Lab(page);
  await page.getByRole("heading", { name: "Is your history linearizable?" }).waitFor();
  const config = { servers: 4, clients: 0, workers: 0, seed: 1 };
  await drop(page, { "run.json": JSON.stringify({ splitbrain: 2, engine: "1.0.0", config, acts: [] }) });
  await expect.poll(() => lab.servers()).toHaveLength(4);
  await drop(page, { "mine.js": 'show(() => "dropped");' });
  await lab.server("N1").filter({ hasText: "dropped" }).waitFor();
  await drop(page, { "mine.txt": "title Mine\nservers 3\n> A dropped story.\nuntil a leader\n" });
  await lab.story.getByText("A dropped story.").waitFor();
});

test("a line of a log pattern that fits nothing is named where it is typed, and above the verdicts", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#logs" });
  await page.getByRole("textbox", { name: "Pasted lines" }).fill("10:00:01 ship 1 has the helm in watch 4\n");
  await page.getByRole("button", { name: "Read these lines" }).click();
  await page.getByText("Your log patterns: none yet").click();
  await page
    .getByRole("textbox", { name: "Log patterns" })
    .fill("# Ships\nleads: ship {who=1} has the wheel in watch {term=4}");
  await page.getByRole("button", { name: "Use this text" }).click();
  const remark = page.getByRole("region", { name: "Remarks" }).getByText(/line 2/i);
  await remark.waitFor();
  await page.getByRole("tab", { name: "Report" }).click();
  const verdicts = await page.getByRole("region", { name: "Safety" }).boundingBox();
  expect((await remark.boundingBox())?.y).toBeLessThan(verdicts?.y ?? 0);
});

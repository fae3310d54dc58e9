import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { temporaryFolder } from "./support/folder.js";
import { Lab, until } from "./support/lab.js";
import { PHONE_IN_PROOFS, proof, test } from "./support/visit.js";

const program = (name: string) => join(import.meta.dirname, `../../target/go/${name}.wasm`);

for (const size of PHONE_IN_PROOFS) {
  test(`a visitor lets a Raft with a bug run as the servers, and sees the step that breaks it (${size})`, async ({
    arrive,
  }) => {
    const page = await arrive({ size, hash: "" });
    // Four clicks to a verdict, and nothing to look for in between.
    const inSight = async (name: string) => {
      const button = page.getByRole("button", { name });
      await button.waitFor();
      const isSeen = (one: HTMLElement) => {
        const { top, bottom } = one.getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight;
      };
      await until(() => button.evaluate(isSeen), Boolean, `“${name}” is in sight`);
    };
    await new Lab(page).go("Go labs");
    await inSight("Try one of ours, which has a bug");
    await page.getByRole("button", { name: "Try one of ours, which has a bug" }).click();
    await inSight("Look for bugs");
    const lab = await Lab.at(page);
    expect(await lab.servers()).toHaveLength(5);

    await page.getByRole("button", { name: "Look for bugs" }).click();
    await page.getByRole("group", { name: "Testing" }).waitFor();
    // While it is checked, the page answers.
    await lab.show("Checks");
    await lab.section("Checks").getByRole("listitem").first().waitFor();
    const failure = page.getByRole("group", { name: "A failure" }).first();
    await failure
      .getByText(/S\d (voted for S\d|asked for votes) in term \d+, and then voted for .* in the same term/)
      .waitFor();
    await failure.getByText(/Raft §5\.2/).waitFor();
    // The run stands at that step.
    await page.getByRole("heading", { name: /voted for .* in the same term/ }).waitFor();
    expect(await barriers(page)).toEqual([]);

    const running = (await lab.servers()).find((server) => server.role !== "crashed");
    await lab.server(running?.name ?? "").click();
    await page.getByText("Stack traces in your code").click();
    await page
      .getByRole("list", { name: "Goroutines" })
      .getByText(/raft\.go:\d+/)
      .first()
      .waitFor();
  });
}

proof(
  "the servers of a visitor's program are crashed and asked like ours, also in a page that came by plain HTTP",
  async ({ arrive }) => {
    const page = await arrive({ hash: "#your-raft" });
    // Only a secure context has this.
    await page.evaluate(() => Reflect.deleteProperty(Crypto.prototype, "subtle"));
    await page.getByLabel("Choose raft.wasm").setInputFiles(program("raft"));
    await page.getByRole("button", { name: "Look for bugs" }).waitFor();
    const lab = await Lab.at(page);
    await lab.fast();
    const first = await lab.leader();
    await lab.server(first.name).click();
    await lab.button("Crash").click();
    const second = await lab.leader((server) => server.term > first.term);
    expect(second.name).not.toBe(first.name);
    await lab.show("Console");
    await lab.send("C1", "put x 1");
    await lab.replied("C1", "put x 1");
    // What was done to it can be taken back.
    await lab.pause();
    await page.getByRole("slider", { name: "Time" }).fill("0");
    await until(
      async () => (await lab.servers()).every((server) => server.role === "follower"),
      (all) => all,
      "the beginning is shown",
    );
  },
);

test("a file that is no such program is refused with a sentence, and the cluster stays", async ({ arrive }) => {
  const page = await arrive({ hash: "#your-raft" });
  const lab = await Lab.at(page);
  const before = await lab.servers();
  const whole = readFileSync(program("raft"));
  const cases: [string, Buffer, RegExp][] = [
    ["raft.go", Buffer.from("package raft\n\nfunc Make() {}\n"), /GOOS=js GOARCH=wasm go test -c/],
    ["other.wasm", readFileSync(program("unsuitable")), /cannot run this Raft: your Make/],
    ["cut.wasm", whole.subarray(0, 3_000_000), /incomplete|cut|end/i],
    ["empty.wasm", Buffer.from([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]), /go test -c/],
  ];
  for (const [name, bytes, sentence] of cases) {
    const path = join(temporaryFolder(), name);
    writeFileSync(path, bytes);
    await page.getByLabel("Choose raft.wasm").setInputFiles(path);
    await page.getByRole("alert").filter({ hasText: sentence }).waitFor();
  }
  // Files that are dropped beside the panel are taken too, and do not replace the page.
  await page.locator("sb-stage").evaluate((stage) => {
    const dataTransfer = new DataTransfer();
    for (const name of ["3A.wasm", "3B.wasm"]) dataTransfer.items.add(new File(["package raft"], name));
    stage.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, composed: true, cancelable: true }));
  });
  await page.getByRole("group", { name: "Files" }).getByRole("button", { name: "3B.wasm" }).waitFor();
  expect((await lab.servers()).length).toBe(before.length);
});

/** Returns the file that the command line writes when a version of our Raft fails. */
function failureOf(name: string, tests = "basic agreement"): string {
  const [out, command] = [temporaryFolder(), join(import.meta.dirname, "../../web/pkg/cli/splitbrain.js")];
  spawnSync(process.execPath, [command, "test", program(name), "--run", tests, "--seeds", "1", "--out", out]);
  return join(out, readdirSync(out).find((file) => file.endsWith(".json")) ?? "no failure");
}

/** Drops files on the ring, as from a folder. */
async function drop(page: Page, ...files: string[]) {
  const browser = await page.context().newCDPSession(page);
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await browser.send("Input.dispatchDragEvent", {
      type,
      x: 700,
      y: 400,
      data: { items: [], files, dragOperationsMask: 1 },
    });
}

test("a failure that is dropped on the first screen waits for its program, and then says why it failed", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "" });
  await page.getByRole("button", { name: /^S\d, leader/ }).waitFor();
  await drop(page, failureOf("deadlock"));
  await page.getByText("This run needs deadlock.wasm").waitFor();
  await drop(page, program("deadlock"));
  await page
    .getByText(/Start holds the lock.* waits for the lock in GetState \(raft\.go:\d+\).*Step back/s)
    .first()
    .waitFor();
  expect(page.url()).toMatch(/#your-raft$/);
});

proof(
  "a panic is told in the headline and at its server, and a failed test of the user's own takes the cluster's place",
  async ({ arrive }) => {
    const { page } = await Lab.paused(await arrive());
    await drop(page, failureOf("panic"), program("panic"));
    await page.getByRole("heading", { name: /nil map, in commit \(raft\.go:\d+\)/ }).waitFor();
    await page.getByRole("button", { name: /^S\d, crashed/ }).click();
    await page
      .getByRole("list", { name: "What it printed" })
      .getByText(/goroutine \d+ \[running\]/)
      .waitFor();
    expect(await barriers(page)).toEqual([]);

    await page.getByRole("button", { name: "Close the inspector" }).click();
    await chooseOneSeed(page);
    await page.getByRole("button", { name: "Run the tests in your folder" }).click();
    await page.getByRole("group", { name: "The failed run" }).locator("pre").getByText(/panic/).waitFor();
    expect(await page.getByRole("group", { name: "Cluster", exact: true }).count()).toBe(0);
  },
);

proof(
  "a wrong answer of a service opens at the client that got it, which runs the user's clerk",
  async ({ arrive }) => {
    const { page } = await Lab.paused(await arrive());
    await drop(page, failureOf("no-maybe", "worst moments"), program("no-maybe"));
    await page
      .getByText(/took effect but returned ErrVersion/)
      .first()
      .waitFor();
    await page.getByRole("heading", { name: /^C\d got “(Get|Put) Err=/ }).waitFor();
    await page.getByText("Your program runs as the servers and the clients of the cluster.").waitFor();
    await page.getByRole("button", { name: /^C1/ }).first().click();
    await page.getByText("Stack traces in your code").click();
    await page.getByRole("list", { name: "Goroutines" }).or(page.getByText("None of its goroutines")).first().waitFor();
  },
);

proof("the file of a failed job runs its test again, and shows what happened", async ({ arrive }) => {
  const { page } = await Lab.paused(await arrive());
  await drop(page, failureOf("mr-fatal", "worst moments"), program("mr-fatal"));
  const failure = page.getByRole("group", { name: "A failure" });
  await failure
    .getByText(/^The coordinator called log\.Fatal at [\d.]+ s in coordinator\.go:\d+/)
    .first()
    .waitFor();
  await failure.getByText("This was found by a check or a fault that we added.").waitFor();
  const run = page.getByRole("group", { name: "The failed run" });
  await run.getByRole("row", { name: /^W1 map / }).waitFor();
  expect(await page.getByRole("group", { name: "Cluster", exact: true }).count()).toBe(0);
  await run.locator("pre").getByText(/mr-/).waitFor();
  await run.getByRole("searchbox").fill("w2 RENAME");
  await run.getByText(/^\d+ of [\d,]+ lines$/).waitFor();
  for (const line of (await run.locator("pre").innerText()).split("\n")) expect(line).toMatch(/W2.*rename/i);
  expect(await barriers(page)).toEqual([]);
  await page.getByRole("button", { name: "Close it" }).click();
  await page.getByRole("group", { name: "Cluster", exact: true }).waitFor();
});

/** Opens a program in the place Go labs, and chooses one seed. */
async function openWithOneSeed(page: Page, name: string) {
  await page.getByLabel("Choose raft.wasm").setInputFiles(program(name));
  await chooseOneSeed(page);
}

async function chooseOneSeed(page: Page) {
  await page.getByLabel("Number of seeds").fill("1");
  await page.getByLabel("Number of seeds").blur();
}

proof("a Raft with a busy wait passes, with a warning that names the line", async ({ arrive }) => {
  const { page } = await Lab.paused(await arrive({ hash: "#your-raft" }));
  await openWithOneSeed(page, "busy");
  await page.getByRole("button", { name: "Look for bugs" }).click();
  await page.getByText("No failure in 1 run.").waitFor();
  expect(await page.getByRole("group", { name: "A warning" }).innerText()).toMatch(
    /A loop never waits, in applier \(raft\.go:\d+\)/,
  );
});

proof("one choice of the year selects the tests of a program, and those of the built-in Raft", async ({ arrive }) => {
  const { page } = await Lab.paused(await arrive({ hash: "#your-raft" }));
  await openWithOneSeed(page, "mr");
  const year = page.getByLabel("Year of the course");
  await until(
    () => year.count(),
    (choices) => choices === 1,
    "the year has one choice",
  );
  await year.selectOption("2020");
  await page.getByRole("table", { name: "Tests of 2A" }).waitFor();
  await page.getByRole("button", { name: "Run the course's tests" }).click();
  await page.getByText("No failure in 5 runs.").waitFor();
  const names = await page.getByRole("table", { name: "Results" }).getByRole("rowheader").allInnerTexts();
  expect(names).toEqual(["wc", "indexer", "map parallelism", "reduce parallelism", "crash"]);
});

// The record of a test of the course, `porcupine-*.html`, in the place Histories. The pages here are small and
// invented.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { PHONE_IN_PROOFS, test } from "./support/visit.js";

const RED = "#FFCDD2";

/** A page as Porcupine writes it. Its script must never run. */
const pageOf = (operations: object[], notes: object[]) =>
  `<!doctype html><img src="x" onerror="document.title='run'"><script>document.title = "run";\nconst data = ${JSON.stringify(
    {
      Partitions: operations.length > 0 ? [{ History: operations, PartialLinearizations: [], Largest: {} }] : [],
      Annotations: notes,
    },
  )}\nrender(data)</script>`;

const BEGIN = 1_700_000_000_000_000_000n;

/** An operation from one rank to another. Each rank is a millisecond here. */
const operation = (client: number, from: number, to: number, text: string) => ({
  ClientId: client,
  Start: from * 100,
  OriginalStart: String(BEGIN + BigInt(from) * 1_000_000n),
  End: to * 100,
  OriginalEnd: String(BEGIN + BigInt(to) * 1_000_000n),
  Description: text,
});

const note = (tag: string, from: number, to: number, text: string, details = text, colour = "") => ({
  ClientId: 0,
  Tag: tag,
  Start: from * 100,
  End: to * 100,
  Description: text,
  Details: details,
  Annotation: true,
  BackgroundColor: colour,
});

const put = operation(0, 1, 3, "put('x', 'a', '0') -> ('OK')");
const perhaps = operation(1, 4, 6, "put('x', 'b', '1') -> ('ErrMaybe')");
const NOTES = [
  note("$ Test Info", 0, 0, "TestUnreliable4B (5 servers)"),
  note("$ Failure", 2, 5, "partition = [0] [1 2 3 4]"),
  note("Server 1", 4, 4, "became leader", "term <b>3</b>"),
  note("$ Checker", 10, 10, "wrong value", "read c instead of b", RED),
  note("$ Test Info", 11, 11, "test failed"),
];

async function open(page: Page, text: string): Promise<void> {
  const file = { name: "porcupine-17.html", mimeType: "text/html", buffer: Buffer.from(text) };
  await page.getByLabel("File of a history").setInputFiles(file);
}

for (const size of PHONE_IN_PROOFS) {
  test(`the page of a failed test shows operations with a verdict, faults and notes (${size})`, async ({ arrive }) => {
    const page = await arrive({ hash: "#histories", size });
    const verdict = page.getByRole("region", { name: "Verdict" });
    await open(page, pageOf([put, perhaps, operation(-1, 7, 9, "get('x') -> ('b', '2', 'OK')")], NOTES));
    await verdict.getByText("✓ Linearizable.").waitFor();
    await verdict.getByText("3 operations").waitFor();
    await open(page, pageOf([put, perhaps, operation(-1, 7, 9, "get('x') -> ('c', '2', 'OK')")], NOTES));
    await verdict.getByText("Not linearizable.").waitFor();
    await verdict.getByText("x: read → c (version 2)").waitFor();

    const notes = page.getByRole("table", { name: "Faults, checks and notes" });
    const rows = await notes.getByRole("row").allTextContents();
    expect(
      rows.map((row) =>
        row
          .replaceAll(/\s+/g, " ")
          .replace(/^.*? s/, "")
          .trim(),
      ),
    ).toEqual([
      expect.stringContaining("the tester"),
      "TestUnreliable4B (5 servers)",
      "partition = [0] [1 2 3 4]",
      "Server 1: became leader",
      "healed: no partition and no crash",
      "✕ wrong value",
      "test failed",
    ]);
    await notes.getByRole("button", { name: "became leader" }).click();
    // What somebody else wrote is text, not markup.
    await page.getByRole("region", { name: "Note" }).getByText("term <b>3</b>").waitFor();
    expect(await page.title()).not.toBe("run");

    await page.getByRole("button", { name: "Run this test here" }).click();
    const labs = page.getByRole("table", { name: "Tests of 4B" });
    await labs.getByRole("button", { name: /^Open many clients .*unreliable/ }).waitFor();
  });
}

test("what is not understood in such a page is named, and a test of Raft has only notes and its own test here", async ({
  arrive,
}) => {
  const page = await arrive({ hash: "#histories" });
  await open(page, pageOf([put, operation(0, 4, 5, "scan('x')")], NOTES));
  await page.getByRole("alert").getByText("The first is `scan('x')`").waitFor();
  await page.getByRole("application", { name: "Operations over time" }).waitFor();
  await open(page, "<html>an ordinary page</html>");
  await page.getByRole("alert").getByText("expected `const data = {…}`").waitFor();

  await open(
    page,
    pageOf(
      [],
      [
        note("$ Test Info", 0, 0, "TestReElection3A (3 servers)"),
        note("$ Checker", 1, 2, "no leader", "checking for a single leader: no leader", RED),
        note("$ Test Info", 3, 3, "test failed"),
      ],
    ),
  );
  const head = page.getByRole("region", { name: "Test", exact: true });
  await head.getByText("✕ no leader").waitFor();
  await head.getByText("no operations of clients").waitFor();
  expect(await page.getByRole("region", { name: "Verdict" }).count()).toBe(0);
  await page.getByRole("application", { name: "Operations over time" }).press("End");
  await page.getByRole("region", { name: "Note" }).getByText("test failed").waitFor();
  await head.getByRole("button", { name: "Run this test here" }).click();
  await page
    .getByRole("table", { name: "Tests of 3A" })
    .getByRole("button", { name: "Open election after network failure" })
    .click();
  await page.getByText("seed 1, at the moment that the test is about").waitFor();
});

// A student's job in Python, from the drop to the output.

import { expect } from "vitest";
import { drop } from "./support/drop.js";
import { JobPanel, WORD_COUNT } from "./support/job.js";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

const MAPPER = `import json, sys
stop = open("stop.txt").read().split()
next(sys.stdin)
for line in sys.stdin:
    for word in line.split():
        if word not in stop: print(json.dumps(word), 1, sep="\\t")
`;
const REDUCER = `import itertools, sys
for word, lines in itertools.groupby(sys.stdin, lambda line: line.split()[0]):
    print(word, len(list(lines)), sep="\\t")
`;
const TITLES = `import sys
titles = open("films.txt", encoding="latin-1").read().split()
for line in sys.stdin: print(titles[int(line)], 1, sep="\\t")
`;

test("scripts and a text that are dropped on the first screen finish in two clicks, and a new reducer replaces only that", async ({
  arrive,
}) => {
  const { page } = await Lab.at(await arrive({ hash: "" }));
  const jobs = new JobPanel(page);
  // The file is larger than any split.
  const line = `${"the whale".padEnd(140)}\n`;
  const files = { "stop.txt": "the", "sea.txt": `title\n${line.repeat(2_000)}ship\n` };
  await drop(page, { "reducer.py": REDUCER, "mapper.py": MAPPER, ...files });
  await page.getByText(/^2 files/).waitFor();
  await jobs.run.click();
  await page.getByRole("button", { name: "Run to the end" }).click();
  // On Hadoop, the mapper would skip the first line of every split.
  await page.getByRole("button", { name: "The output depends on where a file is split" }).waitFor();
  expect(await jobs.lines()).toEqual(['"ship"\t1', '"whale"\t2000']);
  await page.getByText(/^\d notes? on your program$/).click();
  await page.getByText("each file is one map task").waitFor();
  await page.getByRole("textbox", { name: "Key to follow" }).fill("ship");
  await page.getByRole("list", { name: 'The path of "ship"' }).getByText("sea.txt:2002").waitFor();

  await drop(page, { "reducer.py": REDUCER.replace("len(", "size(") });
  await page.getByText("Opened reducer.py. Your program is mapper.py and reducer.py.").waitFor();
  await jobs.edit();
  await jobs.previewed.nth(1).locator(".pair", { hasText: "whale" }).waitFor();
  expect(await jobs.previewed.first().innerText()).toContain("no pairs");
  await page.getByRole("button", { name: "Run program" }).click();
  await jobs.problemPanel.getByText(/at line 3 of reducer\.py: .*size/).waitFor();
  await page.locator(".cm-line:has(.cm-lintRange-error)", { hasText: "size(" }).waitFor();

  // This mapper fails on a part of its file, and emits only at the end.
  await drop(page, { "mapper.py": "import sys\nprint(sys.stdin.readlines()[2001].strip())\n" });
  await jobs.previewed.locator(".pair", { hasText: "ship" }).waitFor();

  // Code in the other language is one click away.
  await jobs.program(WORD_COUNT);
  await page.getByRole("button", { name: "Switch to JavaScript" }).click();
  await jobs.previewed.locator(".pair", { hasText: "title" }).waitFor();
  await jobs.program(TITLES);
  await page.getByRole("button", { name: "Switch to Python" }).click();
  await jobs.closeEditor();

  // The script gets its file's own bytes, and a setting decides the number of reduce tasks.
  await page.getByRole("button", { name: "Remove all" }).click();
  await drop(page, { "films.txt": Uint8Array.from(Buffer.from("Café\nÉté\n", "latin1")), "views.txt": "1\n0\n" });
  await page.getByText("4 workers · 1 reduce task").click();
  await page.getByRole("textbox", { name: "Hadoop settings" }).fill("-D mapreduce.job.reduces=0");
  expect(await page.getByRole("spinbutton", { name: "Reduce tasks", disabled: true }).inputValue()).toBe("0");
  await jobs.run.click();
  await jobs.toTheEnd();
  expect(await jobs.lines()).toEqual(["Café\t1", "Été\t1"]);

  // A key of two fields is typed with a space.
  await page.getByRole("textbox", { name: "Hadoop settings" }).fill("stream.num.map.output.key.fields=2");
  await jobs.run.click();
  await page.getByRole("button", { name: "Run to the end" }).click();
  await page.getByRole("textbox", { name: "Key to follow" }).fill("Café 1");
  await page.getByRole("heading", { name: /^The only “Café\s1” pair/ }).waitFor();
  await page.getByText("The key is the first 2 fields").waitFor();
});

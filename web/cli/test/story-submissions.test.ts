// Every student in a class sheet or a mailbox gets a submission, with a run or with the reason why there is none.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encode } from "@splitbrain/shared/link.js";
import { afterAll, expect, test } from "vitest";
import { NoSolution, submissionsIn } from "../src/commands/story-submissions.js";

const folder = mkdtempSync(join(tmpdir(), "submissions-"));
afterAll(() => rmSync(folder, { recursive: true }));

const RUN = JSON.stringify({ splitbrain: 2, acts: Array.from({ length: 200 }, (_, i) => (i * 7919) % 1000) });
const LINK = `https://example.edu/#story=${await encode(RUN)}`;
const TASK = `https://example.edu/#story=${await encode("title Week 3\ngoal Stop S1.\n")}`;
const BROKEN = LINK.slice(0, -9);

/** Returns each submission of a file as its place in the file, and the start of what it has. */
async function read(file: string, text: string | Buffer) {
  const path = join(folder, file);
  writeFileSync(path, text);
  const { submissions, notes } = await submissionsIn(path, 1);
  const rows = submissions.map(({ name, content }) => {
    const kind = content instanceof NoSolution ? "unsolved" : "unreadable";
    const has = content === RUN ? "run" : `${kind}: ${Object(content).message}`;
    return `${name.slice(path.length)} ${has}`.trim();
  });
  return { rows, notes, labels: submissions.map(({ label }) => label) };
}

const starting = (...starts: string[]) => starts.map((start) => expect.stringMatching(`^${start}`));

const CLASS = [
  ["name", "link"],
  ["Ada", LINK],
  ["Bob", TASK],
  ["Cy", ""],
  ["Di", "absent"],
  ["Ed", BROKEN],
  ["Flo", LINK],
];
const sheet = (format: (cells: string[]) => string, end = "\n") => CLASS.map((cells) => format(cells) + end).join("");

test.each([
  ["commas.csv", sheet((cells) => cells.join(","))],
  ["semicolons.csv", `\ufeff${sheet((cells) => cells.join(";"), "\r\n")};\r\n`],
  ["quotes.csv", sheet((cells) => cells.map((cell) => `"${cell}"`).join(","))],
  ["tabs.tsv", sheet((cells) => cells.join("\t"))],
  ["excel-unicode.txt", Buffer.from(`\ufeff${sheet((cells) => cells.join("\t"), "\r\n")}`, "utf16le")],
  ["commas.txt", sheet((cells) => cells.join(","))],
  ["one-column.csv", sheet((cells) => cells[1] ?? "")],
  ["list.txt", sheet((cells) => cells.join(" ")).replace("name link", "# Week 3")],
])("each row of %s is a submission", async (file, text) => {
  const { rows, notes } = await read(file, text);
  expect(rows).toEqual(
    starting(
      ":2 run",
      ":3 unsolved: this link has only a story",
      ":4 unsolved: this row has no link",
      ":5 unsolved: this row has no link",
      ":6 unsolved: This link is damaged",
      ":7 run",
    ),
  );
  expect(notes).toEqual([]);
});

test("a table in Markdown has rows too, and its links may be escaped", async () => {
  const escaped = LINK.replaceAll(/[_-]/g, "\\$&");
  expect(escaped).toContain("\\_");
  const table = `The task: ${TASK}\n\n| Wer | Was |\n| --- | :-- |\n| Ada | absent |\n| Bob | [run](${escaped}) |\n`;
  const { rows, labels } = await read("class.md", table);
  expect(rows).toEqual([":5 unsolved: this row has no link", ":6 run"]);
  expect(labels).toEqual(["Ada, absent", "Bob"]);
});

test.each(["Ada,absent", "student-1,", "Ada,no link"])("the first row “%s” is a student", async (first) => {
  const { rows } = await read("class.csv", `${first}\nBob,${LINK}\n`);
  expect(rows).toEqual(starting(":1 unsolved: this row has no link. If it is the header", ":2 run"));
});

test("a cell may have commas, line breaks and the task beside the solution", async () => {
  const text = `sep=,\nTimestamp,Your answer\n"Lovelace, Ada","For ${TASK}\nsee ""${LINK}"""\nBob "B" Li,\n`;
  expect((await read("form.csv", text)).rows).toEqual([":3 run", ":5 unsolved: this row has no link"]);
});

test("a sheet that cannot be split into rows is refused as a whole", async () => {
  expect((await read("open.csv", `Ada,${LINK}\n"Bob,\nCy,${LINK}\n`)).rows).toEqual([
    "unreadable: a quotation mark in the row at line 2 is not closed",
  ]);
  expect((await read("class.xlsx", "PK")).rows).toEqual(starting("unreadable: save this sheet as CSV"));
  expect((await read("empty.csv", "name,link\n")).rows).toEqual(starting("unreadable: it is not a saved run"));
});

test("a list of only links keeps the task's link, also among two", async () => {
  expect((await read("two.txt", `${LINK}\n${TASK}\n`)).rows).toEqual(starting(":1 run", ":2 unsolved"));
  const { rows, notes } = await read("names.txt", `Ada\n${LINK}\n\nBob\n${TASK}\n\nCy\n${LINK}\n`);
  expect(rows).toEqual(starting(":2 run", ":5 unsolved", ":8 run"));
  expect(notes).toEqual(starting("Only the links in"));
});

test.each([
  [`${LINK}\n> ${TASK}\n`, 0],
  [`Hi,\nhere it is, ${LINK}\nBest, Ada\n> Solve https://example.edu/#story=raft/election\n`, 0],
  [`Mine: ${LINK}\n-----Original Message-----\nSolve ${TASK}\n`, 1],
  [`Hi,\n${LINK}\nsolves https://example.edu/#story=week-3.txt\n`, 1],
])("a pasted mail that quotes the task is one solution (%#)", async (mail, noteCount) => {
  const { rows, notes } = await read("mail.txt", mail);
  expect([rows, notes.length]).toEqual([["run"], noteCount]);
});

const inBase64 = (type: string, body: string) =>
  `Content-Type: ${type}\nContent-Transfer-Encoding: base64\n\n${btoa(body).replaceAll(/.{76}/g, "$&\n")}\n`;
const mailOf = (...parts: string[]) =>
  `From: Ada <ada@example.edu>\nContent-Type: multipart/mixed; boundary=b\n\n--b\n${parts.join("--b\n")}--b--\n`;

test.each([
  mailOf(inBase64("text/plain", `${LINK}\r\nYou wrote: ${TASK}`)),
  mailOf(inBase64("text/html", `<a href="${LINK}">mine</a> <a href="${TASK}">task</a>`)),
  mailOf(inBase64("text/plain", TASK), inBase64("application/json", RUN)),
  mailOf(inBase64("text/plain", LINK), inBase64("application/octet-stream; name=run.json", RUN)),
])("a saved mail is one solution, in its text or attached (%#)", async (mail) => {
  expect(await read("ada.eml", mail)).toEqual({ rows: ["run"], notes: [], labels: ["ada@example.edu"] });
});

test("each mail of a mailbox is a submission", async () => {
  const mails = [LINK, "Sorry, I was ill.", TASK].map((body) => mailOf(inBase64("text/plain", body)));
  const mailbox = mails.map((mail) => `From ada@example.edu Fri Jan  8 14:10:27 2027\n${mail}\n`).join("");
  expect((await read("class.mbox", mailbox)).rows).toEqual(
    starting(", mail 1 run", ", mail 2 unsolved: this mail has no link", ", mail 3 unsolved: this link has only"),
  );
});

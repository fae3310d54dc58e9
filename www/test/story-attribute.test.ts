// What the attribute `story` opens besides a story, and how it explains an author's mistakes.

import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { linkAfterOpen } from "../src/app/embed/commands.js";
import { linkIn, linkOf } from "../src/app/shell/address.js";
import type { Connection } from "../src/engine/connection.js";
import { openLinked } from "../src/features/lessons/linked.js";
import { jobsIn } from "../src/features/mapreduce/saved-jobs.js";
import { routeOf } from "../src/model/places.js";
import { connect, viewOf } from "./connection.js";

const read = (path: string): string => readFileSync(new URL(`../../tests/${path}`, import.meta.url), "utf8").trim();
const INDENTED = read("embedding/inputs/saved-run.json");
const SAVED = JSON.stringify(JSON.parse(INDENTED));

// The page is an author's: it has no laboratory.
vi.stubGlobal("document", { querySelector: () => null });

/** Opens a link as an element does that trusts its author's stories. */
async function opened(link: string): Promise<Connection> {
  const connection = connect();
  await openLinked(connection, routeOf(link)?.link ?? "", {});
  return connection;
}

test.each([SAVED, INDENTED])("a run's JSON opens at its moment (%#)", async (json) => {
  const connection = await opened(linkOf(json));
  expect(viewOf(connection).frame.moment).toMatchObject({ at: 1_714_716, step: 145 });
  expect(connection.notice).toBeNull();
});

test.each([linkOf, linkAfterOpen])("a run's values are not read as parts of a link (%#)", async (toLink) => {
  const value = '"value":"a b #run=c&select=d"';
  const connection = await opened(toLink(SAVED.replace('"value":"1"', value)));
  expect(await connection.savedRun()).toContain(value);
});

test("a run's programs wait for consent", async () => {
  const connection = await opened(linkOf(read("jobs/own-program.json")));
  expect(connection.awaitingConsent?.programs).toHaveLength(1);
  expect(connection.view).toBeNull();
});

test("the console also has the warnings of a story that fails", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  await opened(linkOf("title T\nheal later\nexpect a leader")).catch(() => {});
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("Line 2: `later` is ignored"));
});

test("a story's warning goes to its author's console, and not to the reader", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const connection = await opened(linkOf("title T\nservers 3\npartition S1\n> Cut."));
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("Line 3: This partition cuts nothing"));
  expect(connection.notice).toBeNull();
});

const INDENTED_JOB = `
    title Towns
    workers 2
    text june.csv ---
    oslo,19
      rome,31
    ---
    submit word-count into 2
  `;

test.each<[string, unknown]>([
  ["between the tags", { getAttribute: () => null, querySelector: () => ({ textContent: INDENTED_JOB }) }],
  ["in the attribute", { getAttribute: () => INDENTED_JOB }],
])("a text %s keeps its own indentation, and loses that of the page", async (_, element) => {
  const connection = await opened(linkIn(element as Element));
  const [job] = jobsIn(await connection.savedRun());
  expect(job?.inputs[0]?.text).toBe("oslo,19\n  rome,31\n");
});

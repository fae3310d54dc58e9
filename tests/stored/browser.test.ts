// A visitor's links and storage from a release, with today's site.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { decode, STORY } from "@splitbrain/shared/link.js";
import { fingerprintOf } from "@splitbrain/shared/saved-run.js";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { having, havingKey, type Release, type Saved, some, stillOpens } from "./releases.js";
import { field, folder, load, outputOf, programIn, site, visit } from "./site.js";

/** Expects a text near the end of an editor, where the visitor has typed. An editor draws only the lines in sight. */
async function expectTyped(editor: Locator, text: string): Promise<void> {
  await editor.press("Control+End");
  await expect.poll(() => editor.innerText(), { timeout: 60_000 }).toContain(text);
}

/** Gives the page the log of logs/ships.lesson, in which only that pattern finds the second vote. */
async function expectLogPattern(page: Page, { text }: Release): Promise<void> {
  await page.getByRole("textbox", { name: "Pasted lines" }).fill(text("logs/ships.log"));
  await page.getByRole("button", { name: "Read these lines" }).click();
  await page.getByText(/Violated at\s+pasted:6/).waitFor();
}

interface Links {
  readonly runs: Record<string, string>;
  /** The title of the protocol at each address. */
  readonly protocols: Record<string, string>;
  /** The title of the page at each address, and the view or section that it shows. */
  readonly places?: Record<string, [title: string, part?: string]>;
  /** A heading that the page has only at this address. */
  readonly headings: Record<string, string>;
  /** A run in which an operation is followed. */
  readonly followed: string;
  readonly ownStory: string;
  readonly logs: string;
  /** The run with the rule, in the story of the atomic rename. */
  readonly secondRun: string;
  readonly drawnHistory: string;
  readonly historyExercise: string;
  /** Two sections of Learn. */
  readonly lab: string;
  readonly question: string;
  readonly demonstrations: string[];
  /** The third stop of a demonstration and of a lesson. */
  readonly stops: { readonly card: string; readonly story: string };
}

stillOpens(
  "each place, view and example protocol is at its address",
  (release) =>
    visit(release, {}, async (page) => {
      const { protocols, places = {} } = release.json<Links>("links.json");
      for (const [link, [title, part]] of Object.entries(places)) {
        await page.goto(site.address + link);
        // The title identifies the place. Its spelling is no promise.
        const name = title.replace("time-out", "timeout");
        await expect.poll(() => page.title(), { timeout: 60_000, message: link }).toContain(`${name} · `);
        // An open question hides the links to the views.
        if (part === "Diagram") await page.locator("sb-diagram canvas").waitFor();
        else if (part && title === "Learn") await page.getByRole("list", { name: part }).waitFor();
        else if (part) await page.locator("[aria-current]").filter({ hasText: part, visible: true }).first().waitFor();
      }
      for (const [link, title] of some(Object.entries(protocols))) {
        await page.goto(site.address + link);
        await programIn(page, title).waitFor();
      }
    }),
  havingKey("links.json", "protocols"),
);

stillOpens(
  "the links to a run of a protocol, to a user's story and to a log pattern open",
  (release) =>
    visit(release, {}, async (page) => {
      const { runs, ownStory, logs } = release.json<Links>("links.json");
      await load(page, runs["protocol-quiet-broken"] ?? "");
      await page.getByRole("button", { name: "Run this code" }).click();
      await page
        .getByRole("listitem")
        .filter({ hasText: "no confirmed addition is lost" })
        .getByRole("img", { name: "violated" })
        .waitFor();
      await load(page, ownStory);
      await page.getByRole("heading", { name: "A story of mine" }).waitFor();
      expect(await decode(ownStory.slice(STORY.length))).toBe(
        release.json<Record<string, string>>("storage.json")["splitbrain-story"],
      );
      await load(page, logs);
      await expectLogPattern(page, release);
    }),
  having("logs/ships.log"),
);

stillOpens(
  "the links to a followed operation, a drawing of logs, an exercise and each experiment open",
  (release) =>
    visit(release, {}, async (page) => {
      const { followed, headings } = release.json<Links>("links.json");
      await page.goto(site.address + followed);
      await page.locator("sb-service .path").filter({ hasText: "put ship Rachel" }).waitFor();
      for (const [link, name] of some(Object.entries(headings))) {
        await page.goto(site.address + link);
        await page.getByRole("heading", { name }).waitFor();
      }
    }),
  havingKey("links.json", "headings"),
);

stillOpens(
  "the links to a drawn history, its exercise, a lab, a common question, a demonstration and a rule's story open",
  (release) =>
    visit(release, {}, async (page) => {
      const links = release.json<Links>("links.json");
      await page.goto(site.address + links.drawnHistory);
      await page.getByText("Rx? can return 1 or 2").waitFor();
      await page.goto(site.address + links.historyExercise);
      await page.getByRole("heading", { name: "Exercise 7" }).waitFor();
      await page.goto(site.address + links.lab);
      const lab = page.getByRole("region", { name: "Lab 2: Raft" });
      await expect.poll(async () => Math.abs((await lab.boundingBox())?.y ?? Infinity)).toBeLessThan(100);
      await page.goto(site.address + links.question);
      await page.locator("details[open]").getByText("Which of two candidates wins").waitFor();

      // stored.test.ts checks the addresses of the other demonstrations.
      await page.goto(site.address + links.demonstrations.find((link) => link.endsWith("/two-leaders")));
      await page.getByRole("group", { name: "Demonstration", exact: true }).getByText("Split brain").waitFor();
      await page.goto(site.address + links.secondRun);
      await page.getByText("The same moment, with the rule on.").first().waitFor();
    }),
  havingKey("links.json", "drawnHistory"),
);

stillOpens(
  "the links to a stop of a demonstration and of a lesson, and to a run by hand, open",
  (release) =>
    visit(release, {}, async (page) => {
      const { stops, runs } = release.json<Links>("links.json");
      for (const [link, title] of [
        [stops.card, "Duplicate detection"],
        [stops.story, "A crashed leader is replaced"],
      ]) {
        await page.goto(site.address + link);
        await expect.poll(() => page.title(), { timeout: 60_000 }).toContain(title);
        await page.getByText(/^3 of \d+$/).waitFor();
      }

      await page.goto(site.address + runs["by-hand-figure-8"]);
      await page.getByRole("switch", { name: "By hand", checked: true }).waitFor();
      await page.getByRole("button", { name: /^S1, leader, term 4, log 3/ }).waitFor();
    }),
  havingKey("links.json", "stops"),
);

const chooseFirstBranch = (page: Page) => page.getByRole("combobox", { name: "Branch" }).selectOption({ index: 0 });
const storeWith = (page: Page, text: string) => page.locator("sb-service").getByText(text, { exact: true }).first();

stillOpens(
  "a link and a file from Share have both branches of their run, each at the moment at which it was left",
  (release) =>
    visit(release, {}, async (page) => {
      const move = (name: string) => page.getByRole("button", { name, exact: true });
      await page.goto(site.address + release.json<Links>("links.json").runs["branches-of-a-link"]);
      await page.getByRole("switch", { name: "By hand", checked: true }).waitFor();
      await move("W1: Rename map 0").waitFor();
      // The first branch crashes W1 and then W3. It was left between the two crashes.
      await chooseFirstBranch(page);
      await move("W1: Restart").waitFor();
      await move("W3: Crash").waitFor();
      await move("Redo").click();
      await move("W3: Restart").waitFor();

      const buffer = Buffer.from(release.json<Saved>("runs/branches-of-a-file.json").script);
      await page.getByRole("button", { name: "Share", exact: true }).click();
      await page.getByLabel("Run file").setInputFiles({ name: "run.json", mimeType: "application/json", buffer });
      await storeWith(page, "ship: Rachel").waitFor();
      await chooseFirstBranch(page);
      await storeWith(page, "ship: Pequod").waitFor();
    }),
  having("runs/branches-of-a-link.json"),
);

// What a visitor sees is compared, and not what is stored, so that the page may move things to other keys.

stillOpens(
  "the page shows the progress, the story, the year and the theme that it kept",
  (release) => {
    const stored = release.json<Record<string, string>>("storage.json");
    const story = stored["splitbrain-story"]?.trimEnd() ?? expect.unreachable();
    const [lessons, achievements] = [
      JSON.parse(stored["splitbrain.course"] ?? "").done,
      JSON.parse(stored["splitbrain.feats"] ?? ""),
    ];
    return visit(release, stored, async (page) => {
      for (const _ of ["migrates", "reads the result"]) {
        await load(page, "#your-raft");
        await page.getByLabel("Choose raft.wasm").waitFor({ state: "attached" });
        expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
        expect(await page.getByRole("combobox", { name: "Year of the course" }).inputValue()).toBe("2024");
        await page.getByRole("banner").getByRole("link", { name: "Learn" }).click();
        await page.locator("summary", { hasText: "Free play" }).click();
        await page.getByRole("switch", { name: "Quiz me", checked: true }).waitFor();
        // Every lesson that a release has stored as done belongs to this card.
        await page.getByRole("button", { name: "Lessons and more about Leader election" }).click();
        for (const [name] of lessons)
          await page.locator(`a[href="#story=${name}"]`).getByRole("img", { name: "done" }).first().waitFor();
        expect(await page.getByRole("img", { name: "done", exact: true }).count()).toBe(lessons.length);
        await page.getByText(`Achievements: ${achievements.length} earned`).waitFor();
        await page.getByRole("link", { name: "Write a story" }).click();
        await expectTyped(page.getByRole("textbox", { name: "Story" }), story);
      }
    });
  },
  havingKey("storage.json", "splitbrain.theme"),
);

stillOpens(
  "each draft of a protocol is in its editor, and passed challenges stay passed",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      const choose = async (title: string) => {
        await page.getByTitle(/^Choose a protocol/).click();
        await page
          .getByRole("dialog")
          .getByRole("button")
          .filter({ has: page.getByText(title, { exact: true }) })
          .click();
        return programIn(page, title);
      };
      await load(page, "#protocol=new");
      await expectTyped(programIn(page, "My protocol"), "// a version that works\nunfinished(");
      await page.getByText("The last version that worked goes on.").waitFor();
      await expectTyped(await choose("words.js"), "// added to my file");
      await expectTyped(await choose("Unique ids, set aside"), "// my first attempt");

      await load(page, "#protocol=paxos");
      await expectTyped(programIn(page, "Paxos"), "// my note on Paxos");
      expect(await page.getByRole("combobox", { name: "Number of nodes" }).inputValue()).toBe("5");
      await expectTyped(await choose("Unique ids"), "// now I see");
      await page.getByText("3 of 3 levels passed so far.").waitFor();

      await load(page, "protocols.html");
      await expectTyped(programIn(page.locator("#file")), "// a reader was here");
    }),
  having("pages/protocols.html"),
);

stillOpens(
  "the log pattern that the page kept reads the next log",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      for (const _ of ["migrates", "reads the result"]) {
        await load(page, "#logs");
        await expectLogPattern(page, release);
      }
    }),
  having("logs/ships.log"),
);

/** Fills the tab's session storage, in a page of the site that runs no cluster and so leaves the storage alone. */
async function restoreSession(page: Page, { json }: Release): Promise<void> {
  await page.goto(`${site.address}blank.html`);
  await page.evaluate((kept) => void Object.assign(sessionStorage, kept), json<object>("session.json"));
}

stillOpens(
  "a tab that is reloaded has its run, and the user's program in Go",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      const row = release.json<{ database: string; store: string; key: string; value: { raft: { name: string } } }>(
        "indexed-db.json",
      );
      writeFileSync(join(folder, "program"), release.program(row.value.raft.name));
      await restoreSession(page, release);
      await page.evaluate(async ({ database, store, key, value }) => {
        const bytes = new Uint8Array(await (await fetch("program")).arrayBuffer());
        const opening = indexedDB.open(database);
        opening.onupgradeneeded = () =>
          opening.result.createObjectStore(store).put({ ...value, raft: { ...value.raft, bytes } }, key);
        await new Promise((resolve) => opening.addEventListener("success", resolve));
      }, row);

      await page.goto(`${site.address}#protocol=paxos`);
      await page.getByRole("button", { name: /^N3, crashed/ }).waitFor();
      await expectTyped(programIn(page, "Paxos"), "// my note on Paxos");
      await load(page, "#your-raft");
      await page.getByRole("heading", { name: row.value.raft.name }).waitFor();
    }),
  having("indexed-db.json"),
);

stillOpens(
  "a new tab has the drafts of a job, a history and a user's protocol, and the version that was set aside",
  (release) => {
    const stored = release.json<Record<string, string>>("storage.json");
    const own = Object.keys(stored).flatMap((key) => /^splitbrain\.protocol\/(own\/.*)/.exec(key)?.[1] ?? []);
    return visit(release, stored, async (page) => {
      const choice = (name: string) => page.getByRole("combobox", { name, exact: true });
      await load(page, "#mapreduce/program");
      await expectTyped(field(page, "Program"), "return sum / rows;");
      const aside = page.getByRole("group", { name: /^Version set aside/ });
      await aside.getByRole("button", { name: "Show", exact: true }).click();
      await aside.getByText("// my first attempt").waitFor();
      expect(await field(page, "Text to run on").inputValue()).toBe(stored["splitbrain.job-text/"]);
      expect(await page.getByLabel("Reduce tasks", { exact: true }).inputValue()).toBe("5");

      await page.goto(`${site.address}#histories`);
      expect(await field(page, "History as text").inputValue()).toBe(stored["splitbrain.history-text"]);
      await choice("Model").selectOption("own");
      expect(await field(page, "Your model in JavaScript").inputValue()).toBe(stored["splitbrain.history-model"]);
      await page.goto(`${site.address}#your-raft`);
      expect(await choice("Year of the course").inputValue()).toBe("2022");
      await page.goto(`${site.address}#protocol=${own[0]}`);
      await expectTyped(programIn(page, "Mine"), "// my protocol");
    });
  },
  havingKey("storage.json", "splitbrain.history-model"),
);

stillOpens(
  "a tab that is reloaded has its logs with their patterns, and the run of each place",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      await restoreSession(page, release);
      const row = release.json<{ database: string; store: string; key: string; value: { content: string }[] }>(
        "stored-logs.json",
      );
      await page.evaluate(async ({ database, store, key, value }) => {
        const files = value.map((file) => ({ ...file, content: new Blob([file.content]) }));
        const opening = indexedDB.open(database);
        opening.onupgradeneeded = () => opening.result.createObjectStore(store).put(files, key);
        await new Promise((resolve) => opening.addEventListener("success", resolve));
        history.replaceState(null, "", "./#logs");
      }, row);
      await page.reload();
      await page.getByRole("tab", { name: "Report" }).click();
      await page.getByText("S1 stepped down as leader for lack of a quorum").first().waitFor();
      await page.getByRole("tab", { name: "Patterns" }).click();
      expect(await field(page, "Log patterns").inputValue()).toBe("# not used yet");

      await page.goto(`${site.address}#kv`);
      await page.getByText("put name Ishmael").first().waitFor();
      await page.goto(`${site.address}#mapreduce`);
      await page.getByText("The output equals the sequential run").filter({ visible: true }).first().waitFor();
      await page.goto(`${site.address}#protocol`);
      await page.getByRole("button", { name: /^N1, first/ }).waitFor();
    }),
  having("stored-logs.json"),
);

stillOpens(
  "a tab that is reloaded has both branches of its run, its drawing of logs and the settings of its job",
  (release) => {
    const stored = release.json<Record<string, string>>("storage.json");
    return visit(release, stored, async (page) => {
      await restoreSession(page, release);
      await page.goto(`${site.address}#kv`);
      await page.getByText("C1> put ship Rachel").waitFor();
      await page.getByRole("combobox", { name: "Branch" }).selectOption({ label: "Original run" });
      await page.getByText("C1> put ship Rachel").waitFor({ state: "detached" });
      await page.getByText("C1> put ship Pequod").waitFor();

      await page.goto(`${site.address}#raft/logs`);
      expect(await field(page, "Rows").inputValue()).toBe(stored["splitbrain.drawing"]);
      await page.goto(`${site.address}#mapreduce`);
      await page.getByRole("radio", { name: "as in the paper", checked: true }).waitFor();
      expect(await field(page, "k").inputValue()).toBe("2");
    });
  },
  havingKey("storage.json", "splitbrain.drawing"),
);

/** Expects the lesson in which the visitor has answered, at the verdict on that answer. */
async function expectAnswer(page: Page): Promise<void> {
  await page.goto(`${site.address}#story=raft/snapshot-stale`);
  await page.getByText("You said: It takes the snapshot").waitFor();
}

stillOpens(
  "a new tab has the bookmark of a lesson, a drawn history, the folder of snippets, and a job's language and settings",
  (release) => {
    const stored = release.json<Record<string, string>>("storage.json");
    return visit(release, stored, async (page) => {
      await expectAnswer(page);
      await page.goto(`${site.address}#histories`);
      await page.getByText("Rx? can return 1 or 2").waitFor();
      await page.goto(`${site.address}#learn/write`);
      await page.getByRole("button", { name: "Copy snippet" }).click();
      expect(await field(page, "Folder on your site").inputValue()).toBe("./");

      // Without its stored language, this program would be taken for JavaScript.
      await page.goto(`${site.address}#mapreduce`);
      await page.getByText("1 Hadoop setting").click();
      expect(await page.getByRole("combobox", { name: "Language" }).inputValue()).toBe("python");
      expect(await field(page, "Hadoop settings").inputValue()).toBe("stream.num.map.output.key.fields=2");
    });
  },
  havingKey("storage.json", "splitbrain.snippet-folder"),
);

stillOpens(
  "a tab that is reloaded has the answers in its story, and both branches of a large run with its expected output",
  (release) => {
    // The bookmark would bring back the answer too.
    const { "splitbrain.course": _, ...stored } = release.json<Record<string, string>>("storage.json");
    const rows: { database: string; store: string; entries: Record<string, string> } = JSON.parse(
      gunzipSync(readFileSync(release.path("large-run.json.gz"))).toString(),
    );
    return visit(release, stored, async (page) => {
      await restoreSession(page, release);
      await page.evaluate(async ({ database, store, entries }) => {
        const opening = indexedDB.open(database);
        opening.onupgradeneeded = () => {
          const created = opening.result.createObjectStore(store);
          for (const [key, savedRun] of Object.entries(entries)) created.put(savedRun, key);
        };
        await new Promise((resolve) => opening.addEventListener("success", resolve));
      }, rows);

      // The lesson comes first, because a link that is followed later opens its story anew.
      await expectAnswer(page);
      await page.goto(`${site.address}#mapreduce`);
      const crashed = page.getByRole("button", { name: "W1, worker, crashed" });
      await crashed.waitFor();
      await page.getByRole("combobox", { name: "Branch" }).selectOption({ label: "Original run" });
      await crashed.waitFor({ state: "detached" });
      await page.getByRole("list", { name: "Result" }).getByText("whale 80").waitFor();
      // The program has changed since that run, so only a new run is compared.
      await page.getByRole("button", { name: "Run", exact: true }).click();
      await page.getByRole("button", { name: "Run to the end" }).click();
      await page.getByText("Not the expected output.").waitFor();
    });
  },
  having("large-run.json.gz"),
);

stillOpens(
  "a tab that is reloaded has its ticked cards, both branches of its run by hand, and a reader's code and input",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      await restoreSession(page, release);
      await page.goto(`${site.address}#raft`);
      await page.getByRole("switch", { name: "By hand", checked: true }).waitFor();
      const crashed = page.getByRole("button", { name: /^S3, crashed/ });
      await crashed.waitFor();
      const branches = page.getByRole("combobox", { name: "Branch" });
      expect(await branches.getByRole("option").first().textContent()).toMatch(/^\s*Original run/);
      await branches.selectOption({ index: 0 });
      await crashed.waitFor({ state: "detached" });

      await page.goto(`${site.address}#learn`);
      const ticked = page.getByRole("link").filter({ has: page.getByRole("img", { name: "watched" }) });
      await ticked.first().waitFor();
      expect(await ticked.allInnerTexts()).toEqual(
        ["Atomic rename", "Leader election"].map((title) => expect.stringContaining(title)),
      );

      await load(page, "tutorial.html");
      const job = page.locator("#coldest");
      await job.getByRole("button", { name: "Run", exact: true }).click();
      // The reader has replaced Math.min by Math.max, and the January of Oslo by 3.
      await outputOf(job, /oslo\s+3/);
    }),
  havingKey("storage.json", "splitbrain.watched"),
);

stillOpens(
  "a new tab has a lesson at its bookmarked stop, the unfolded tools, and the changes of a copied example",
  (release) => {
    const stored = release.json<Record<string, string>>("storage.json");
    const [copy] = Object.keys(stored).flatMap((key) => /^splitbrain\.protocol\/(own\/.*)/.exec(key)?.[1] ?? []);
    return visit(release, stored, async (page) => {
      await page.goto(`${site.address}#story=raft/election`);
      await page.getByText(/^4 of 5$/).waitFor();
      await page.getByRole("button", { name: /^S5, leader, term 2/ }).waitFor();
      await page.getByRole("button", { name: /^S3, crashed/ }).waitFor();

      await page.goto(`${site.address}#raft`);
      await page.getByRole("button", { name: "Change members…" }).waitFor();

      // The copy has another first line than the example, so only its stored name says which example it is.
      await page.goto(`${site.address}#protocol=${copy}`);
      await page.getByRole("button", { name: "Change one thing…" }).click();
      await page.getByRole("button", { name: "Make this change" }).first().waitFor();
    });
  },
  havingKey("storage.json", "splitbrain.unfolded/beyond-the-labs"),
);

stillOpens(
  "a tab that is reloaded has the request that waits for a chosen server",
  (release) =>
    visit(release, {}, async (page) => {
      await restoreSession(page, release);
      await page.goto(`${site.address}#kv`);
      await storeWith(page, "ship: Rachel").waitFor();
      // S2 leads, so the client would not have asked S3 by itself.
      await page.getByRole("button", { name: "Deliver between S3 and C1" }).waitFor();
    }),
  having("runs/by-hand-send-to.json"),
);

/** What shows that the run of each tab has been replayed to the moment at which it was left. */
const TABS = {
  raft: (page: Page) => page.getByRole("button", { name: /^S\d, leader, term 1, log 2, committed 2/ }),
  kv: (page: Page) => page.locator("sb-service").getByText(/^[xyz]: [ab]\d+/),
  mapreduce: (page: Page) => page.getByText("The output equals the sequential run").filter({ visible: true }),
};

async function expectUnchangedRun(page: Page, shown: Locator): Promise<void> {
  await shown.first().waitFor();
  expect(await page.getByText("the engine has changed").count()).toBe(0);
}

stillOpens(
  "the link of each tab opens its run, with a command by hand, steady traffic or a skipped header",
  (release) =>
    visit(release, {}, async (page) => {
      const { runs } = release.json<Links>("links.json");
      await load(page, runs["tab-raft"] ?? "");
      await expectUnchangedRun(page, TABS.raft(page));

      await load(page, runs["tab-key-value"] ?? "");
      await expectUnchangedRun(page, TABS.kv(page));
      await page.getByRole("switch", { name: "Steady traffic", checked: true }).waitFor();

      await load(page, runs["tab-mapreduce"] ?? "");
      await page.getByRole("button", { name: "Run this code" }).click();
      await expectUnchangedRun(page, TABS.mapreduce(page));
    }),
  having("runs/tab-raft.json"),
);

stillOpens(
  "a tab that is reloaded has those three runs, the drafts of a job and of a task, and the bookmark of a lesson",
  (release) =>
    visit(release, release.json("storage.json"), async (page) => {
      await restoreSession(page, release);
      for (const [place, shown] of Object.entries(TABS)) {
        await page.goto(`${site.address}#${place}`);
        await expectUnchangedRun(page, shown(page));
      }

      await page.goto(`${site.address}#mapreduce/program`);
      await expectTyped(field(page, "Program"), "// the wettest day");
      await page.goto(`${site.address}#learn/write`);
      await expectTyped(field(page, "Story"), "# The teacher's note.");
      await page.goto(`${site.address}#story=raft/lost-reply`);
      await page.getByText(/^2 of 4$/).waitFor();
    }),
  having("runs/tab-raft.json"),
);

stillOpens(
  "a link with a load and snapshots in both branches opens each of them",
  (release) =>
    visit(release, {}, async (page) => {
      const name = "branches-load-and-snapshot";
      const { branches = [] } = release.json<Saved>(`runs/${name}.json`);
      await load(page, release.json<Links>("links.json").runs[name] ?? "");
      await expectUnchangedRun(page, TABS.kv(page));
      expect(await sharedFingerprint(page)).toBe(branches[1]);

      await chooseFirstBranch(page);
      await expect.poll(() => sharedFingerprint(page), { timeout: 60_000 }).toBe(branches[0]);
    }),
  having("runs/branches-load-and-snapshot.json"),
);

/** Returns the fingerprint in the file that Share saves of the moment shown. */
async function sharedFingerprint(page: Page): Promise<string | null> {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await button("Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button("Save as file").click()]);
  await button("Close").click();
  return fingerprintOf(readFileSync(await download.path(), "utf8"));
}

import { beforeEach, expect, test } from "vitest";
import { Draft } from "../src/ui/drafts/draft.js";
import { DraftStorage } from "../src/ui/drafts/storage.js";

/** The storage that all tabs share, with room for `quota` characters. */
class Browser {
  readonly entries = new Map<string, string>();
  quota = Number.POSITIVE_INFINITY;
  isBlocked = false;

  get length(): number {
    return this.entries.size;
  }
  key = (index: number) => [...this.entries.keys()][index] ?? null;
  getItem = (key: string) => this.entries.get(key) ?? null;
  removeItem = (key: string) => void this.entries.delete(key);
  clear = () => this.entries.clear();
  setItem = (key: string, value: string) => {
    const after = new Map(this.entries).set(key, value);
    if ([...after.values()].join("").length > this.quota) throw new Error("QuotaExceededError");
    this.entries.set(key, value);
  };
}

let browser: Browser;
beforeEach(() => {
  browser = new Browser();
});

/** Opens a draft as a new tab or a reload does. */
function open(key = "story", textIn?: (entry: string) => string | null): Draft {
  const storage = new DraftStorage(() => {
    if (browser.isBlocked) throw new Error("SecurityError");
    return browser;
  });
  return Object.assign(new Draft(storage, key, textIn), { original: "the original" });
}

const asidesOf = (draft: Draft) => draft.asides.map(({ text }) => text).sort();
const discardAll = (draft: Draft) => {
  for (const aside of draft.asides) draft.discard(aside);
};

test("each edit is stored at once as plain text, also an empty one, and the original needs no entry", () => {
  const draft = open();
  for (const text of ["mine", ""]) {
    draft.edit(text);
    expect([browser.getItem("story"), open().text]).toEqual([text, text]);
  }
  draft.edit("the original");
  expect(browser.length).toBe(0);
});

test("an edit sets aside what another tab has stored meanwhile, and a reload has both", () => {
  const [one, other] = [open(), open()];
  one.edit("one");
  other.edit("other");
  for (const draft of [other, open()])
    expect([draft.text, draft.asides]).toMatchObject(["other", [{ text: "one", cause: "conflict" }]]);
});

test("a tab keeps its text when another tab stores one, and offers that", () => {
  const [one, other] = [open(), open()];
  one.edit("one");
  other.refresh();
  expect([other.text, other.newerText]).toEqual(["the original", "one"]);
  other.replace("one");
  expect([other.text, other.newerText, other.asides]).toEqual(["one", null, []]);
});

test("two tabs that type in turns leave one aside, the other's latest text", () => {
  const [one, other] = [open(), open()];
  for (const turn of [1, 2, 3]) {
    one.edit(`one ${turn}`);
    other.edit(`other ${turn}`);
  }
  expect([open().text, asidesOf(open())]).toEqual(["other 3", ["one 3"]]);
});

test("three tabs lose none of their texts", () => {
  for (const [i, tab] of [open(), open(), open()].entries()) tab.edit(`tab ${i}`);
  expect([open().text, asidesOf(open())]).toEqual(["tab 2", ["tab 0", "tab 1"]]);
});

test("going back to the original does not delete another tab's text", () => {
  const one = open();
  one.edit("one");
  open().edit("other");
  one.replace("the original");
  expect([open().text, asidesOf(open())]).toEqual(["the original", ["one", "other"]]);
});

test("a replaced text is set aside only if the user has written it", () => {
  const draft = open();
  draft.supplied.add("example 1").add("example 2");
  draft.replace("example 1");
  draft.replace("example 2");
  expect(draft.asides).toEqual([]);
  draft.edit("mine");
  draft.replace("example 1");
  draft.edit("example 1, changed");
  expect(open().asides).toMatchObject([{ text: "mine", cause: "replaced" }]);
});

test("restoring swaps two texts, and discarding deletes one for good", () => {
  const draft = open();
  draft.edit("first");
  draft.replace("second");
  draft.replace("first");
  draft.edit("first, changed");
  expect(asidesOf(open())).toEqual(["second"]);
  discardAll(draft);
  expect([...browser.entries]).toEqual([["story", "first, changed"]]);
});

test("a draft has only its own asides, and deleting it deletes only those", () => {
  for (const key of ["a", "a b", "b"]) {
    const draft = open(key);
    draft.edit(`old ${key}`);
    draft.replace("new");
  }
  expect(asidesOf(open("b"))).toEqual(["old b"]);
  open("a").delete();
  expect(["a", "a b"].map((key) => [open(key).text, asidesOf(open(key))])).toEqual([
    ["the original", []],
    ["new", ["old a b"]],
  ]);
});

test("a failed write is reported until one succeeds, and neither text is lost", () => {
  const draft = open();
  draft.edit("short");
  browser.quota = 8;
  draft.edit("much too long");
  draft.reload();
  expect([draft.text, draft.isSaved, draft.isAtRisk, open().text]).toEqual(["much too long", false, true, "short"]);
  browser.quota = 100;
  draft.retry();
  expect([draft.isSaved, draft.isAtRisk, open().text, open().asides]).toEqual([true, false, "much too long", []]);
});

test("with blocked storage the text and its asides stay in the tab", () => {
  browser.isBlocked = true;
  const draft = open();
  expect(draft.isSaved).toBe(true);
  draft.edit("mine");
  draft.replace("the original");
  expect([asidesOf(draft), draft.isAtRisk]).toEqual([["mine"], true]);
  discardAll(draft);
  expect([draft.isSaved, draft.isAtRisk]).toEqual([true, false]);
});

test("another tab's text is not overwritten while there is no room to set it aside", () => {
  const [one, other] = [open(), open()];
  one.edit("the long text of one tab");
  browser.quota = 30;
  other.edit("x");
  other.edit("xy");
  expect([other.isSaved, asidesOf(other), open().text]).toEqual([false, [one.text], one.text]);
  browser.quota = 1000;
  other.edit("xyz");
  expect([other.isSaved, open().text, asidesOf(open())]).toEqual([true, "xyz", [one.text]]);
});

test("a replaced text is not overwritten while there is no room to set it aside", () => {
  const draft = open();
  draft.edit("my long text");
  browser.quota = 20;
  draft.replace("example");
  expect([draft.isSaved, open().text]).toEqual([false, "my long text"]);
  browser.quota = 1000;
  draft.edit("example, changed");
  expect(asidesOf(open())).toEqual(["my long text"]);
});

test("only texts conflict, and not the other fields of an entry", () => {
  const textIn = (entry: string) => entry.split(":")[0] ?? null;
  const [one, other] = [open("protocol", textIn), open("protocol", textIn)];
  one.edit("code", "code:3 nodes");
  other.reload();
  one.edit("code", "code:5 nodes");
  other.edit("new code", "new code:3 nodes");
  one.edit("code", "code:7 nodes");
  expect([...browser.entries]).toEqual([["protocol", "new code:3 nodes"]]);
});

test("a damaged entry or aside is no draft", () => {
  browser.setItem("protocol", "{");
  browser.setItem("splitbrain.aside/x protocol", '{"text":7}');
  const draft = open("protocol", () => null);
  expect([draft.text, draft.asides]).toEqual(["the original", []]);
});

// When the page asks the browser to keep its storage.

import { afterEach, expect, test, vi } from "vitest";
import { askToKeepDrafts } from "../src/ui/drafts/persistence.js";
import { DraftStorage } from "../src/ui/drafts/storage.js";

afterEach(() => vi.unstubAllGlobals());

test("it asks once, when it holds a draft, and not in an author's page", () => {
  const persist = vi.fn(async () => false);
  vi.stubGlobal("navigator", { storage: { persist } });
  const entries = new Map<string, string>();
  const local = { getItem: (key: string) => entries.get(key) ?? null, setItem: entries.set.bind(entries) };
  const storage = new DraftStorage(() => local as unknown as Storage);

  storage.write("in an author's page", "text");
  askToKeepDrafts();
  storage.read("none");
  expect(persist).not.toHaveBeenCalled();

  storage.write("program", "f");
  storage.write("program", "fu");
  expect(persist).toHaveBeenCalledOnce();
});

test("a draft is saved on a site without HTTPS, where the browser cannot be asked", () => {
  vi.stubGlobal("navigator", {});
  askToKeepDrafts();
  const local = { getItem: () => "text", setItem: () => {} };
  expect(new DraftStorage(() => local as unknown as Storage).write("program", "text")).toBe(true);
});

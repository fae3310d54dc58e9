// The page with the real engine and the real stories, in Node. Its elements are never drawn.

import { vi } from "vitest";
import { Page } from "../src/app/page.js";
import "./connection.js";
import { course } from "../build/course.js";
import { packedExamples } from "../build/example-protocols.js";
import { ruleStories } from "../build/rule-stories.js";

export const newPage = (): Page => new Page();

// The elements use these parts of a browser anyway.
vi.hoisted(() => {
  vi.stubGlobal("navigator", { userAgent: "" });
  vi.stubGlobal("matchMedia", () => new EventTarget());
  vi.stubGlobal("removeEventListener", () => {});
  vi.stubGlobal("ResizeObserver", class {});
});

const FILES: Record<string, () => unknown> = {
  "/stories.json": course,
  "/rules.json": ruleStories,
  "/example-protocols.json": packedExamples,
};
vi.stubGlobal("fetch", async (url: string) => Response.json(FILES[url]?.()));

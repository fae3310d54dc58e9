import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { test } from "./support/visit.js";

test("the museum lists its stories, and each leads to its report without fetching it", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  const { page, story } = lab;
  const elsewhere: string[] = [];
  page.on("request", (request) => {
    if (request.url().startsWith("https:")) elsewhere.push(request.url());
  });
  await lab.show("Stories");
  const museum = page.getByRole("list", { name: "Stories of Museum of real bugs" });
  await museum.waitFor();
  expect(await museum.getByRole("button").count()).toBe(12);
  await lab.openStory("The vote that was forgotten");
  const link = story.getByRole("link", { name: "Report at github.com" });
  expect(await link.getAttribute("href")).toBe("https://github.com/microsoft/CCF/pull/8094");
  expect(await link.getAttribute("rel")).toContain("noreferrer");
  expect(elsewhere).toEqual([]);
});

test("the template for a bug report runs as it is", async ({ arrive }) => {
  const lab = await Lab.paused(await arrive());
  await lab.show("Stories");
  const own = lab.page.getByRole("region", { name: "Your own story" });
  await own.getByRole("button", { name: "Template for a bug report" }).click();
  await own.getByRole("button", { name: "Run the story" }).click();
  await lab.story.getByRole("link", { name: "Report at example.com" }).waitFor();
  expect(await own.getByRole("alert").count()).toBe(0);
});

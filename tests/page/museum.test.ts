import { expect } from "vitest";
import { barriers } from "./support/accessibility.js";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

test("the museum lists its stories, and each leads to its report without fetching it", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#learn/museum" }));
  const { page, story } = lab;
  const elsewhere: string[] = [];
  page.on("request", (request) => {
    if (request.url().startsWith("https:")) elsewhere.push(request.url());
  });
  const museum = page.getByRole("list", { name: "Museum of real bugs" });
  const first = museum.getByRole("link", { name: /^The vote that was forgotten/ });
  await comesIntoSight(first, "the museum");
  expect(await museum.getByRole("link").count()).toBe(12);
  expect(await barriers(page)).toEqual([]);
  await first.click();
  const link = story.getByRole("link", { name: "Report at github.com" });
  expect(await link.getAttribute("href")).toBe("https://github.com/microsoft/CCF/pull/8094");
  expect(await link.getAttribute("rel")).toContain("noreferrer");
  expect(elsewhere).toEqual([]);
});

test("the template for a bug report and the example run as they are", async ({ arrive }) => {
  const lab = new Lab(await arrive({ hash: "#learn/write" }));
  const own = lab.page.getByRole("region", { name: "Your own story" });
  await own.getByRole("button", { name: "Template for a bug report" }).click();
  await own.getByRole("button", { name: "Run the story" }).click();
  await lab.story.getByRole("link", { name: "Report at example.com" }).waitFor();
  await lab.story.getByRole("link", { name: "Edit the story" }).click();
  expect(await own.getByRole("alert").count()).toBe(0);
  await own.getByRole("button", { name: "Begin with an example" }).click();
  await own.getByRole("button", { name: "Run the story" }).click();
  await lab.story.getByText("Can they elect a new leader?").waitFor();
});

// The service worker's copy of the site.

import type { Page } from "playwright-core";
import { until } from "./lab.js";

/** Waits until the visit to a tutorial has cached every file. They arrive in any order. */
export async function untilSiteIsKept(page: Page): Promise<void> {
  const missing = async () => {
    const { later, used } = await (await fetch("../offline.json")).json();
    const kept = (await (await caches.open(`splitbrain ${location.origin}/`)).keys()).map(({ url }) => url).join();
    return [...later, ...used].filter((file: string) => !kept.includes(file.replace(".html", "")));
  };
  await until(
    () => page.evaluate(missing),
    (files) => files.length === 0,
    "all files are kept",
  );
}

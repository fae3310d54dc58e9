// The service worker's copy of the site.

import type { Page } from "playwright-core";
import { until } from "./lab.js";

/** Waits until the open tutorial is cached with all that it needs. The files arrive in any order. */
export async function untilTutorialIsKept(page: Page, name: string): Promise<void> {
  const missing = async (name: string) => {
    const { later, tutorials } = await (await fetch("../offline.json")).json();
    const kept = (await (await caches.open(`splitbrain ${location.origin}/`)).keys()).map(({ url }) => url).join();
    const files: string[] = [...later, ...tutorials[`learn/${name}.html`]];
    return files.filter((file) => !kept.includes(file.replace(".html", "")));
  };
  await until(
    () => page.evaluate(missing, name),
    (files) => files.length === 0,
    "all files are kept",
  );
}

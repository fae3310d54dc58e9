// Checks that the user can see an element without scrolling.

import type { Locator } from "playwright-core";
import { until } from "./lab.js";

/** Whether all of something can be seen: it is in the window, and nothing covers it or cuts it off. */
const isInSight = (what: Locator): Promise<boolean> =>
  what.evaluate((one) => {
    // The page may have removed it since it was found.
    if (!one.isConnected) return false;
    const { left, right, top, bottom } = one.getBoundingClientRect();
    const root = one.getRootNode() as ShadowRoot;
    const isThere = (x: number, y: number) => {
      const hit = root.elementFromPoint(x, y);
      return hit !== null && (one.contains(hit) || hit.contains(one));
    };
    return isThere((left + right) / 2, top + 2) && isThere((left + right) / 2, bottom - 2);
  });

export const comesIntoSight = (what: Locator, description: string) =>
  until(() => isInSight(what), Boolean, `${description} is in sight`);

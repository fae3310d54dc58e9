// By hand, the reason for a move's result can be read without scrolling, and the button of the move stays in place.

import { simulate } from "splitbrain/simulation";
import { expect } from "vitest";
import { Lab } from "./support/lab.js";
import { comesIntoSight } from "./support/visibility.js";
import { test } from "./support/visit.js";

/** S2 has crashed with C1's append in its log and in S1's. The new leader, S1, is about to get the retry. */
const BEFORE_RETRY = `
title A retry is skipped
servers 3
clients 1
by-hand on
fire S2 election
deliver-all
send-to C1 S2
append C1 x 2
deliver-all S2 <-> C1
deliver-all S1 <-> S2
crash S2
drop-all
fire S1 election
deliver-all
send-to C1 S1
`;

/** Each move, with the check that it comes to and what the node then does. */
const MOVES = [
  ["Deliver between S1 and C1", "Yes: it leads term 2.", "appends entry 2 of term 2"],
  ["Deliver between S1 and S3", "request 1 as the last one applied for C1", "does not execute “append x 2” again"],
] as const;

for (const size of ["laptop", "phone"] as const) {
  test(`the check that skips a retry is in sight, and no button moves, on a ${size}`, async ({ arrive }) => {
    const link = `${await (await simulate(BEFORE_RETRY)).link()}&place=kv`;
    const lab = new Lab(await arrive({ hash: link.slice(link.indexOf("#")), size, hasTouch: size === "phone" }));
    const reason = lab.page.getByRole("group", { name: "Reason" });
    const lineWith = (hasText: string) => reason.getByRole("listitem").filter({ hasText });
    await reason.waitFor();
    const place = await reason.boundingBox();

    for (const [move, check, reaction] of MOVES) {
      const button = lab.button(move);
      await button.scrollIntoViewIfNeeded();
      const before = await button.boundingBox();
      await (size === "phone" ? button.tap() : button.click());
      await comesIntoSight(lineWith(check), check);
      await comesIntoSight(lineWith(reaction), reaction);
      expect([await button.boundingBox(), await reason.boundingBox()]).toEqual([before, place]);
    }

    const firstCheck = reason.getByText("Does the reply belong to its term?");
    expect(await firstCheck.isVisible()).toBe(false);
    await reason.getByText("S1 receives S3's AppendEntries reply").click();
    await comesIntoSight(firstCheck, "the full explanation");
  });
}

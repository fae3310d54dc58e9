// A reader who moves through a story with the page's own router, player and stepper, and the real engine.

import { expect } from "vitest";
import { StoryNavigation } from "../src/app/narration/story-navigation.js";
import { viewOf } from "./connection.js";
import { idle } from "./demonstrating.js";
import { Tab } from "./tab.js";

export async function start(address: string, layout: "screen" | "column" = "screen") {
  const tab = new Tab();
  await tab.move(0);
  await tab.go(address);
  const { workspace } = tab;
  const { connection } = workspace;
  const navigation = new StoryNavigation(workspace, layout);
  /** Presses a button, and lets the page react without a frame being drawn. */
  const press = async (go: (() => void) | null | undefined) => {
    (go ?? expect.unreachable("the button is disabled"))();
    await navigation.settled;
    await workspace.opener.settled;
    await idle(connection);
  };
  const seen = async () => ({
    address: tab.address,
    sentence: navigation.slide?.text,
    now: viewOf(connection).now,
    run: JSON.parse(await connection.savedRun()),
  });
  return { tab, connection, navigation, press, seen, next: () => press(navigation.stops?.next?.go) };
}

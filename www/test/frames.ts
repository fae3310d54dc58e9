// Animation frames that come only when a test asks for them.

import { vi } from "vitest";
import { clock } from "../src/engine/clock.js";

/** Replaces the page's clock. Returns a function that lets some real time pass, and then draws a frame. */
export function mockFrames(): (ms: number) => void {
  let realMs = 0;
  let onFrame = (_at: number) => {};
  vi.spyOn(clock, "now").mockImplementation(() => realMs);
  vi.spyOn(clock, "frameBudget").mockReturnValue(10_000);
  vi.spyOn(clock, "requestFrame").mockImplementation((task) => {
    onFrame = task;
    return 1;
  });
  return (ms) => {
    realMs += ms;
    onFrame(realMs);
  };
}

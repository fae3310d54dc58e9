import { afterEach, expect, test, vi } from "vitest";
import { Progress } from "../src/io/progress.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

test.each([
  ["xterm", "\r\x1b[K1 of 2\r\x1b[K2 of 2\r\x1b[K"],
  ["dumb", "2 of 2\n"],
])("a terminal with TERM=%s gets progress that it can show", (term, expected) => {
  const written: string[] = [];
  const terminal = { isTTY: true, listeners: () => [], on: () => {}, write: (text: string) => written.push(text) };
  vi.spyOn(process, "stderr", "get").mockReturnValue(terminal as never);
  vi.stubEnv("TERM", term);
  vi.stubEnv("CI", "");
  vi.useFakeTimers();

  const progress = new Progress("1 of 2");
  progress.show("2 of 2");
  vi.runOnlyPendingTimers();
  progress.end();
  expect(written.join("")).toBe(expected);
});

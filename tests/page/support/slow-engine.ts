// A fast engine can finish a long task before a slow test has clicked Cancel.

import type { Page } from "playwright-core";

const DELAY_MS = 500;

/** Makes each call reach the engine late, in order. It runs in the page, and returns a function that ends the delay. */
export function delayCalls(delayMs: number): () => void {
  const post = Worker.prototype.postMessage;
  let last = Promise.resolve();
  Worker.prototype.postMessage = function (...message: unknown[]) {
    const due = new Promise((done) => setTimeout(done, delayMs));
    last = last.then(() => due).then(() => Reflect.apply(post, this, message));
  };
  return () => {
    delayMs = 0;
  };
}

/** Runs `act` while the engine is slow. Meanwhile the test does not wait for pending work before it acts or reads. */
export async function withSlowEngine(page: Page, act: () => Promise<void>): Promise<void> {
  const markSlow = (isSlow: boolean) => void Object.assign(globalThis.splitbrainClock ?? {}, { isSlow });
  const speedUp = await page.evaluateHandle(delayCalls, DELAY_MS);
  await page.evaluate(markSlow, true);
  await act();
  await speedUp.evaluate((call) => call());
  await page.evaluate(markSlow, false);
}

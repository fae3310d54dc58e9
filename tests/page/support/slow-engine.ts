// A fast engine can finish a long task before a slow test has clicked Cancel.

import type { Page } from "playwright-core";

const DELAY_MS = 500;

/** Runs `act` while each call reaches the engine late. The calls keep their order. */
export async function withSlowEngine(page: Page, act: () => Promise<void>): Promise<void> {
  const speedUp = await page.evaluateHandle((delay) => {
    const post = Worker.prototype.postMessage;
    let last = Promise.resolve();
    Worker.prototype.postMessage = function (...message: unknown[]) {
      const due = new Promise((done) => setTimeout(done, delay));
      last = last.then(() => due).then(() => Reflect.apply(post, this, message));
    };
    return () => {
      delay = 0;
    };
  }, DELAY_MS);
  await act();
  await speedUp.evaluate((call) => call());
}

// A visitor of the page in any browser, who waits for elements, clicks them and types.

import { setTimeout as sleep } from "node:timers/promises";

/** How long the page may take to show something on a busy machine, in milliseconds. */
const TIMEOUT = 120_000;

/**
 * Runs in the page. Returns the middle and the content of the first element that is drawn and matches, also in shadow
 * roots.
 * @param {string} selector
 * @param {string} pattern a regular expression for the element's value or text
 */
function look(selector, pattern) {
  const roots = [document];
  for (const root of roots)
    for (const element of root.querySelectorAll("*")) {
      if (element.shadowRoot) roots.push(element.shadowRoot);
      if (!element.matches(selector) || element.disabled) continue;
      const text = String(element.value || element.textContent).trim();
      const { x, y, width, height } = element.getBoundingClientRect();
      if (width > 0 && new RegExp(pattern).test(text))
        return { x: Math.round(x + width / 2), y: Math.round(y + height / 2), text };
    }
  return null;
}

export class Visitor {
  /**
   * @param {import("./drivers.mjs").Driver} driver
   * @param {string} site the address of the page
   */
  constructor(driver, site) {
    this.driver = driver;
    this.site = site;
  }

  /**
   * Loads the page anew, without the runs that the tab had before.
   * @param {string} hash
   */
  async open(hash) {
    await this.driver.goto(`${this.site}THIRD-PARTY-NOTICES.txt`);
    await this.driver.evaluate(() => sessionStorage.clear());
    await this.driver.goto(this.site + hash);
  }

  /**
   * @param {string} selector
   * @returns {Promise<{ x: number, y: number, text: string }>}
   */
  async find(selector, pattern = /^/) {
    for (const end = Date.now() + TIMEOUT; Date.now() < end; await sleep(100)) {
      const found = await this.driver.evaluate(look, selector, pattern.source);
      if (found) return found;
    }
    throw new Error(`The page shows no ${selector} with ${pattern}.`);
  }

  /** @param {string} selector */
  async click(selector, pattern = /^/) {
    const { x, y } = await this.find(selector, pattern);
    await this.driver.click(x, y);
  }

  /** Returns the fragment of the link in the dialog Share. */
  async link() {
    await this.click("button", /^Share$/);
    const { text } = await this.find('[aria-label="Link to this run"]', /#run=/);
    await this.click('dialog[open] [aria-label="Close"]');
    return new URL(text).hash;
  }
}

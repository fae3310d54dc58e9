// Starts each browser with one tab, behind the same few functions.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { launchWithPuppeteer, pathIn } from "../support/browser.mjs";

/** @typedef {{ x: number, y: number }} Point */

/**
 * @typedef {object} Driver
 * @property {(address: string) => Promise<unknown>} goto
 * @property {(script: Function, ...values: unknown[]) => Promise<any>} evaluate runs a function in the page
 * @property {(x: number, y: number) => Promise<unknown>} click
 * @property {(from: Point, to: Point) => Promise<unknown>} drag
 * @property {(text: string) => Promise<unknown>} type presses a key for each character, and Enter for a line break
 * @property {() => Promise<Uint8Array>} screenshot
 * @property {() => Promise<unknown>} close
 */

const WINDOW = { width: 1440, height: 900 };
/** The height of the toolbar of WebKitGTK's browser. */
const TOOLBAR = 38;

/** @type {Record<string, () => Promise<Driver>>} */
export const BROWSERS = {
  Chromium: () => withPuppeteer("chrome"),
  Firefox: () => withPuppeteer("firefox"),
  WebKit: () => withWebDriver(pathIn("WEBKIT")),
};

/**
 * @param {"chrome" | "firefox"} name
 * @returns {Promise<Driver>}
 */
async function withPuppeteer(name) {
  const browser = await launchWithPuppeteer(name, WINDOW);
  const tab = await browser.newPage();
  return {
    goto: (address) => tab.goto(address),
    evaluate: (script, ...values) => tab.evaluate(script, ...values),
    click: (x, y) => tab.mouse.click(x, y),
    drag: async (from, to) => {
      await tab.mouse.move(from.x, from.y);
      await tab.mouse.down();
      await tab.mouse.move(to.x, to.y, { steps: 4 });
      await tab.mouse.up();
    },
    type: (text) => tab.keyboard.type(text),
    screenshot: () => tab.screenshot(),
    close: () => browser.close(),
  };
}

/**
 * Puppeteer cannot drive WebKitGTK, and Playwright drives only its own build. So this speaks the WebDriver protocol.
 * @param {string} path
 * @returns {Promise<Driver>}
 */
async function withWebDriver(path) {
  const port = await freePort();
  const driver = spawn(path, ["--host=127.0.0.1", `--port=${port}`], { stdio: "ignore" });
  await once(driver, "spawn");
  process.on("exit", () => driver.kill());
  driver.unref();
  let base = `http://127.0.0.1:${port}`;
  const call = async (method, command, body) => {
    const response = await fetch(base + command, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebKit: ${command}: ${value.error}: ${value.message}`);
    return value;
  };
  while (!(await call("GET", "/status").catch(() => null))) {
    if (driver.exitCode !== null) throw new Error(`${path} ended with ${driver.exitCode}.`);
    await sleep(100);
  }
  base += `/session/${(await call("POST", "/session", { capabilities: {} })).sessionId}`;
  await call("POST", "/window/rect", { width: WINDOW.width, height: WINDOW.height + TOOLBAR });
  const act = (type, actions) => call("POST", "/actions", { actions: [{ type, id: type, actions }] });
  const press = (device, what) => ["Down", "Up"].map((direction) => ({ type: device + direction, ...what }));
  const moveTo = ({ x, y }) => ({ type: "pointerMove", x, y });
  return {
    goto: (url) => call("POST", "/url", { url }),
    evaluate: (script, ...args) => call("POST", "/execute/sync", { script: `return (${script})(...arguments)`, args }),
    click: (x, y) => act("pointer", [moveTo({ x, y }), ...press("pointer", { button: 0 })]),
    drag: (from, to) => {
      const [down, up] = press("pointer", { button: 0 });
      return act("pointer", [moveTo(from), down, moveTo(to), up]);
    },
    type: (text) =>
      act(
        "key",
        [...text.replaceAll("\n", "\uE007")].flatMap((value) => press("key", { value })),
      ),
    screenshot: async () => Buffer.from(await call("GET", "/screenshot"), "base64"),
    close: () => call("DELETE", ""),
  };
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

// The columns of bench-scaling.mjs that run in Chromium: the page and the element. All of the browser's processes count.

import { deflateRawSync } from "node:zlib";
import { launchChromium } from "../../tests/support/browser.mjs";
import { serve } from "../serve.mjs";
import { CLUSTER, jobInputOf, SHARES, storyOf } from "./features.mjs";

/** The page loads the rest of its code after four seconds. */
const START_MS = 5_000;

export function page(inputs) {
  return measure(inputs, inputs[0].job ? "#mapreduce" : "#raft", async (tab, { story, savedRun, job }) => {
    if (story) return tab.evaluateHandle(followLink, `#story=${deflateRawSync(story).toString("base64url")}`);
    const workspace = await tab.locator("sb-workspace").elementHandle();
    if (savedRun) await workspace.evaluate(({ connection }, json) => connection.openSavedRun(json), savedRun);
    else await workspace.evaluate(runJob, { cluster: CLUSTER, job: jobInputOf(job) });
    return workspace;
  });
}

export function element(inputs) {
  return measure(inputs, "host.html", (tab, { story, savedRun, job }) =>
    tab.evaluateHandle(showInElement, story ?? savedRun ?? storyOf(job)),
  );
}

/** Gives the inputs to one tab, one after the other. `open` returns a handle of the workspace that shows an input. */
async function measure(inputs, path, open) {
  const server = await serve("www/dist", 0, "127.0.0.1", { compresses: false });
  const browser = await launchChromium({ gpu: false });
  const session = await browser.newBrowserCDPSession();
  const cpuSeconds = async () => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };

  try {
    // With reduced motion nothing plays by itself.
    const tab = await browser.newPage({ reducedMotion: "reduce", serviceWorkers: "block" });
    const host = { contentType: "text/html", body: '<script type="module" src="splitbrain.js"></script><split-brain>' };
    await tab.route("**/host.html", (route) => route.fulfill(host));
    await tab.goto(server.address + path);
    await tab.waitForTimeout(START_MS);

    const seconds = [];
    for (const input of inputs) {
      let began = await cpuSeconds();
      const workspace = await open(tab, input);
      await workspace.evaluate(settle);
      if (input.goesBack) {
        began = await cpuSeconds();
        await workspace.evaluate(goBack, SHARES);
        await workspace.evaluate(settle);
      }
      seconds.push((await cpuSeconds()) - began);
    }
    return seconds.slice(1);
  } finally {
    await browser.close();
    await server.close();
  }
}

// The functions below run in the browser.

async function followLink(link) {
  const find = (root) =>
    root.querySelector("sb-workspace") ??
    [...root.querySelectorAll("*")].map(({ shadowRoot }) => shadowRoot && find(shadowRoot)).find(Boolean);
  const earlier = find(document).connection.story;
  location.hash = link;
  for (;;) {
    await new Promise((done) => setTimeout(done, 100));
    const workspace = find(document);
    const { story, notice } = workspace?.connection ?? {};
    if ((story && story !== earlier) || notice?.kind === "error") return workspace;
  }
}

async function showInElement(story) {
  const cluster = document.querySelector("split-brain");
  cluster.setAttribute("story", story);
  await cluster.do("pause");
  return cluster.start();
}

async function runJob({ connection }, { cluster, job }) {
  await connection.open({ ...(await connection.defaults()), ...cluster });
  await connection.submit(job);
  connection.pause();
  for (let at = 1e6; !connection.view.frame.job?.equal; at *= 2) {
    if (at > 3_600e6) throw new Error("the job has not ended with the right output");
    await connection.seek(at);
  }
}

async function goBack({ connection }, shares) {
  const end = connection.view.frame.job.doneAt;
  for (const share of shares) {
    await connection.seek(share * end);
    await connection.stepBack();
    await new Promise(requestAnimationFrame);
  }
}

/** Waits until the engine has answered every call, and the answers are drawn. Throws if an error is shown. */
async function settle({ connection }) {
  do {
    await new Promise((done) => setTimeout(done, 100));
    await new Promise(requestAnimationFrame);
  } while (!connection.isIdle);
  if (connection.notice?.kind === "error") throw new Error(JSON.stringify(connection.notice));
}

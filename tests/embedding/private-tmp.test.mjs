// A browser with a temporary folder of its own, as a snap has, can still hand a download to the tests.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { launchChromium, pathIn } from "../support/browser.mjs";
import { scratch } from "./support/packed.mjs";

const PRIVATE = ["--map-root-user", "--mount"];
const WITH_NAMESPACES = {
  skip: spawnSync("unshare", [...PRIVATE, "mount", "-t", "tmpfs", "tmpfs", tmpdir()]).status !== 0,
};

test("a download is read from a browser that does not share the temporary folder", WITH_NAMESPACES, async (context) => {
  // The clone itself may be in /tmp, so the browser loses only a folder within it.
  process.env.TMPDIR = scratch();
  const launcher = join(scratch(), "chrome");
  const start = `mount -t tmpfs tmpfs "$TMPDIR" && exec "${pathIn("CHROME")}" "$@"`;
  writeFileSync(launcher, `#!/bin/sh\nexec unshare ${PRIVATE.join(" ")} sh -c '${start}' - "$@"\n`, { mode: 0o755 });
  process.env.CHROME = launcher;

  const browser = await launchChromium();
  context.after(() => browser.close());
  const page = await browser.newPage();
  await page.setContent('<a href="data:text/plain,to be" download="words.txt">Save</a>');
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("a")]);
  assert.equal(await text(await download.createReadStream()), "to be");
});

// A figure as SVG, PNG and GIF. The browser's own decoders read the files.

import { encode, STORY } from "@splitbrain/shared/link.js";
import type { Locator } from "playwright-core";
import { expect } from "vitest";
import { type Arrive, cases, type Size, test } from "./support/visit.js";

interface Figure extends HTMLElement {
  toBlob(format: string, options?: { signal: AbortSignal; progress(): void }): Promise<Blob>;
}

/** A file leaves out links, and places its letters a little differently. */
const MAX_WRONG = 0.04;
const KEY = "<a>&";
const CAPTION = '</text><script>alert("&amp;")</script>]]>';
/** The last request arrives within a range of 4 µs, so that a GIF has few frames. */
const SERVICE =
  `title Keys\nservers 3\nclients 1\nlatency 10 ms\nuntil a leader\nput C1 ${KEY} 1\nuntil not C1 waits\n` +
  "put C1 x 2\nwait 9998 us\n> Sent.\nwait 4 us\n> Logged.";

function job(texts: number): string {
  const inputs = Array.from({ length: texts }, (_, i) => `text ${KEY}${i}: rain ${KEY} and sun\n`).join("");
  return `title Words\nservers 0\nclients 0\nworkers 3\n${inputs}submit word-count into 2\nwait 20 s\n> Done.`;
}

async function figureOf(arrive: Arrive, size: Size, story: string, options: Record<string, string>): Promise<Locator> {
  const hash = `embed.html${STORY}${await encode(story)}&figure&${new URLSearchParams(options)}`;
  const page = await arrive({ hash, size });
  await page.locator("sb-figure[ready]").waitFor();
  return page.locator("split-brain");
}

/**
 * Compares a file's last frame with the screen in small squares. `wrong` is the share of those with content that
 * differ.
 */
async function compare(figure: Locator, format: "png" | "gif"): Promise<{ frames: number; wrong: number }> {
  const screenshot = await figure.locator(".stage [inert] > *").first().screenshot({ animations: "disabled" });
  return figure.evaluate(
    async (element: Figure, [format, bytes]) => {
      const [SQUARE, TOLERANCE, MARGIN] = [8, 24, 12];
      // A second export at the same time must not disturb the first.
      const [file] = await Promise.all([element.toBlob(format), element.toBlob("svg")]);
      const decoder = new ImageDecoder({ type: file.type, data: await file.arrayBuffer() });
      await decoder.tracks.ready;
      const frames = decoder.tracks.selectedTrack?.frameCount ?? 0;
      const { image } = await decoder.decode({ frameIndex: frames - 1 });
      const screen = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const [columns, rows] = [Math.floor(screen.width / SQUARE), Math.floor(screen.height / SQUARE)];
      const squares = (source: CanvasImageSource, margin: number, side: number) => {
        const ctx = new OffscreenCanvas(columns * side, rows * side).getContext("2d");
        ctx?.drawImage(source, -margin, -margin);
        const means = new Array<number>(columns * rows).fill(0);
        ctx?.getImageData(0, 0, columns * side, rows * side).data.forEach((value, i) => {
          const across = Math.floor(i / 4 / side);
          const at = Math.floor(across / columns / side) * columns + (across % columns);
          if (i % 4 < 3) means[at] = (means[at] ?? 0) + value / (3 * side * side);
        });
        return means;
      };
      const [shown, saved] = [squares(screen, 0, SQUARE), squares(image, 2 * MARGIN, 2 * SQUARE)];
      const differing = (other: (i: number) => number | undefined) =>
        shown.filter((mean, i) => Math.abs(mean - (other(i) ?? 0)) > TOLERANCE).length;
      return { frames, wrong: differing((i) => saved[i]) / differing(() => shown[0]) };
    },
    [format, [...screenshot]] as const,
  );
}

for (const theme of cases(["light"], ["dark"]))
  for (const [name, picture, story, word] of [
    ["ring", "ring", SERVICE, "S3"],
    ["logs", "logs", SERVICE, KEY],
    ["service", "service", SERVICE, KEY],
    ["diagram", "diagram", SERVICE, "S3"],
    ["data flow", "flow", job(2), KEY],
    ["summary of a large job", "flow", job(12), "partition"],
  ] as const)
    test(`a file shows the ${name} as the screen does, and markup as text (${theme})`, async ({ arrive }) => {
      const figure = await figureOf(arrive, "laptop", story, { picture, theme, caption: `${CAPTION}\u0001\uffff` });
      const { tags, texts } = await figure.evaluate(async (element: Figure) => {
        const svg = new DOMParser().parseFromString(await (await element.toBlob("svg")).text(), "image/svg+xml");
        const tags = [...new Set([...svg.querySelectorAll("*")].map(({ localName }) => localName))];
        return { tags, texts: [...svg.querySelectorAll("text")].map(({ textContent }) => textContent) };
      });
      for (const tag of tags)
        expect(tag).toMatch(/^(svg|title|defs|clipPath|linearGradient|stop|g|rect|path|circle|line|text)$/);
      expect(texts).toContainEqual(expect.stringContaining(word));
      expect(texts.at(-1)).toBe(`${CAPTION}\ufffd\ufffd`);
      expect((await compare(figure, "png")).wrong).toBeLessThan(MAX_WRONG);
      if (picture !== "ring") return;

      // While the figure plays, the screen has the timers on its canvas.
      await figure.getByRole("button", { name: "Play", exact: true }).click();
      const playing = await figure.evaluate(async (element: Figure) => (await element.toBlob("svg")).text());
      expect(playing).toContain('stroke-width="4" stroke-linecap="round"');
    });

// Each of these stops covers or replaces the usual picture.
for (const [subject, story, stop, word] of [
  ["code", "map-and-reduce", 4, "the map function"],
  ["file list", "worker-crash", 3, "Files"],
  ["history", "linearizability", 3, "Linearizable"],
] as const)
  test(`a file has what \`show ${subject}\` shows on the screen`, async ({ arrive }) => {
    const page = await arrive({
      hash: `embed.html${STORY}demonstrations/${story}&figure&to=beat+${stop}`,
      size: "laptop",
    });
    await page.locator("sb-figure[ready]").waitFor();
    await page.locator(".stage").getByText(word).first().waitFor();
    expect((await compare(page.locator("split-brain"), "png")).wrong).toBeLessThan(MAX_WRONG);
  });

test("a GIF follows a story from one picture to another", async ({ arrive }) => {
  const story = SERVICE.replace("> Sent.", "show history\n> Sent.").replace("> Logged.", "show S1\n> Logged.");
  const figure = await figureOf(arrive, "phone", story, { picture: "service", caption: "", stepped: "" });
  await figure.locator("sb-history-bars").waitFor();
  await figure.evaluate((element: Figure) => element.toBlob("gif"));
  await figure.locator("sb-service").waitFor();
});

test("a GIF ends as the figure does, and can be cancelled", async ({ arrive }) => {
  const figure = await figureOf(arrive, "phone", SERVICE, { picture: "service", caption: `${CAPTION}\u0001` });
  const { frames, wrong } = await compare(figure, "gif");
  expect(frames).toBeGreaterThan(2);
  expect(wrong).toBeLessThan(MAX_WRONG);

  const cancelled = figure.evaluate((element: Figure) => {
    const controller = new AbortController();
    return element.toBlob("gif", { signal: controller.signal, progress: () => controller.abort(new Error("Enough")) });
  });
  await expect(cancelled).rejects.toThrow("Enough");
  await expect(figure.evaluate((element: Figure) => element.toBlob("jpeg"))).rejects.toThrow(
    'Choose "svg", "png" or "gif"',
  );
});

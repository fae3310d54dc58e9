// A figure as one HTML file that needs no network. It holds the code that build/single-file.ts has bundled, and the
// files that its run needs.

import type { Name } from "virtual:files";
import noticesAddress from "virtual:notices";
import { escapedHtml } from "@splitbrain/shared/escape.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";
import { allProgramsIn, collectionsIn, configIn, programsIn } from "@splitbrain/shared/saved-run.js";
import { download, downloadFrom } from "../../engine/download.js";

/** The content security policy of the file, which allows no request to a network. */
const POLICY = [
  "default-src 'none'",
  "script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:",
  "style-src 'unsafe-inline'",
  "img-src data:",
  "connect-src blob: data:",
  "worker-src blob:",
].join("; ");

const STYLE = `body { max-width: 960px; margin: 0 auto; padding: 8px; font: 12px system-ui, sans-serif }
details { margin-top: 8px; opacity: 0.7 }
pre { white-space: pre-wrap; overflow-wrap: anywhere }`;

/**
 * Unpacks each file, leaves its address in its element, and starts the code. The modules get data URLs, because in
 * Chromium and WebKit a worker cannot fetch the blobs of a page from disk.
 */
const LOADER = `for (const file of document.querySelectorAll("[data-type]")) {
  const packed = await fetch(file.text);
  const stream = packed.body.pipeThrough(new DecompressionStream("gzip"));
  const blob = new Blob([await new Response(stream).arrayBuffer()], { type: file.dataset.type });
  file.address = blob.type !== "application/wasm" ? URL.createObjectURL(blob) : await new Promise((done) =>
    Object.assign(new FileReader(), { onload: ({ target }) => done(target.result) }).readAsDataURL(blob));
}
document.head.appendChild(document.createElement("script")).src = document.getElementById("code").address;`;

/**
 * Returns a page with the figure that has these attributes. Rejects with a message for the
 * user.
 */
export async function singleFile(
  savedRun: string,
  title: string,
  attributes: Readonly<Record<string, string | undefined>>,
): Promise<Blob> {
  if (configIn(savedRun).program)
    throw new Error("An HTML file cannot hold your Go program. Save this run as a GIF instead.");
  if (allProgramsIn(savedRun).map(languageOf).includes("python"))
    throw new Error("An HTML file cannot hold Python. Share this run as a link, or save it as a GIF.");

  const parts = await downloadPart("single-file");
  const { code, worker, licence }: Record<"code" | "worker" | "licence", string> = await parts.json();
  const notices = await downloadFrom({ title: "the licence notices", url: noticesAddress() });

  const files = await Promise.all([
    packed("code", "text/javascript", code),
    packed("worker", "text/javascript", worker),
    ...filesFor(savedRun).map(downloadAndPack),
  ]);
  const written = Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}="${escapedHtml(value)}"`,
  );
  const licences = `${licence}\n${await notices.text()}`;

  const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<title>${escapedHtml(title)}</title>
<style>${STYLE}</style>
<split-brain ${written.join(" ")}></split-brain>
<noscript>This figure needs JavaScript and WebAssembly.</noscript>
<details><summary>Licences</summary><pre>${escapedHtml(licences)}</pre></details>
${files.join("\n")}
<script type="module">${LOADER}</script>
`;
  return new Blob([page], { type: "text/html" });
}

interface NeededFile {
  readonly name: Name;
  readonly mediaType: string;
}

/** Lists the files that the engine loads for a saved run. */
function filesFor(savedRun: string): NeededFile[] {
  const config = configIn(savedRun);
  const modules: Name[] = programsIn(savedRun).length > 0 ? ["splitbrain", "script"] : ["splitbrain"];

  const texts = collectionsIn(savedRun);
  const data: Name[] = [];
  if (config.protocol) data.push("example-protocols");
  if (texts.includes("chapters") || texts.includes("eighths")) data.push("moby-dick");
  if (texts.includes("addresses")) data.push("addresses");

  return [
    ...modules.map((name) => ({ name, mediaType: "application/wasm" })),
    ...data.map((name) => ({ name, mediaType: "application/json" })),
  ];
}

const downloadPart = (name: Name): Promise<Response> => download(name, "a part of the HTML file");

async function downloadAndPack({ name, mediaType }: NeededFile): Promise<string> {
  const response = await downloadPart(name);
  return packed(name, mediaType, await response.blob());
}

/** Returns an element that holds a compressed file as a data URL. */
async function packed(name: string, type: string, content: BlobPart): Promise<string> {
  const stream = new Blob([content]).stream().pipeThrough(new CompressionStream("gzip"));
  const compressed = await new Response(stream).blob();

  const reader = new FileReader();
  await new Promise((resolve, reject) => {
    reader.onload = resolve;
    reader.onerror = reject;
    reader.readAsDataURL(compressed);
  });
  return `<script type="text/plain" id="${name}" data-type="${type}">${reader.result}</script>`;
}

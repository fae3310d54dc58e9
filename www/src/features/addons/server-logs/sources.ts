// Draws the ways to bring logs (a file chooser, a field to paste into, our examples), and the list of those that are
// there.

import { bytes, count } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { drawFileButton } from "../../../ui/files/button.js";
import { chosenFiles } from "../../../ui/files/drops.js";
import { drawDraftStatus } from "./element.js";
import { EXAMPLES } from "./files.js";
import { reading } from "./reading.js";

export function addText(text: string): void {
  if (text.trim()) void reading.add([new File([text], "pasted")]);
}

export function fileChoice(label: string, style?: string) {
  const title =
    "Logs as text, CSV or JSON, also packed as .gz, and log pattern files. They can also be dropped anywhere (o)";
  return drawFileButton({ label, title, style, name: "Log files", chooses: "files" }, (event) =>
    reading.add(chosenFiles(event)),
  );
}

const folderChoice = (label: string) =>
  drawFileButton(
    { label, title: "Reads all logs in a folder and its subfolders", name: "Folder of logs", chooses: "folder" },
    (event) => reading.add(chosenFiles(event)),
  );

const STORAGE_NOTES = {
  empty: "",
  saving: "The files are being stored for a reload…",
  saved: "This browser keeps the files for a reload.",
  failed: "",
};

export function drawStorageFailure() {
  if (reading.storage.state !== "failed") return nothing;
  return html`<p class="caution" role="alert">${
    reading.files.length > 0
      ? "A reload will lose these files: this browser's storage is full or turned off."
      : "This browser's storage cannot be changed. To be sure that it has no logs, clear the data of this site."
  }</p>`;
}

const drawOtherLogs = () =>
  reading.storage.others.length > 0
    ? html`<p class="fine">This browser still has logs from another tab or an earlier visit.
      <button class="link" title="Removes them from this browser's storage" @click=${() => void reading.storage.forgetOthers()}>Forget them</button></p>`
    : nothing;

function pasteField() {
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.target as HTMLFormElement;
    addText(form.querySelector("textarea")?.value ?? "");
    form.reset();
  };
  return html`<form @submit=${submit}>
    <textarea class="mono" rows="3" required spellcheck="false" wrap="off" aria-label="Pasted lines" placeholder="Or paste lines here"></textarea>
    <div><button title="Reads the pasted lines as one log">Read these lines</button></div>
  </form>`;
}

export const drawWelcome = () => html`<div class="welcome">
  <h1>Drop your logs, and see what your servers did.</h1>
  <p>When there was no leader, why, and whether Raft's rules held. Nothing leaves this computer.</p>
  <div class="drop">
    <p>Drop the files of all servers, or their folder, anywhere on this page</p>
    ${fileChoice("Choose files…", "primary")} ${folderChoice("Choose a folder…")}
    <p class="fine">etcd, TiKV, Consul, Nomad, Vault, NATS JetStream, Kafka's KRaft, ClickHouse Keeper, Zeebe, CCF and students' dslogs are supported,
      also as exports of Grafana, Loki and CloudWatch. For any other log format, mark two or three example lines.
      ${reading.patterns.size > 0 ? `Your ${count(reading.patterns.size, "log pattern is", "log patterns are")} used too.` : ""}</p>
  </div>
  ${drawStorageFailure()} ${drawOtherLogs()} ${drawDraftStatus()} ${pasteField()}
  <h2>Try an example</h2>
  <div class="examples">${EXAMPLES.map(
    ({ name, title, about }) =>
      html`<button title="Downloads these example logs"
        @click=${() => void reading.tryExample(name)}><b>${title}</b> <span class="soft">${about}</span></button>`,
  )}</div>
</div>`;

export function drawFiles() {
  const { files, drawn } = reading;
  const row = ({ name, content }: (typeof files)[number], i: number) => {
    const read = drawn?.report.files[i];
    const understood = read?.facts
      ? `${read.facts.toLocaleString("en")} understood${read.form ? ` as ${read.form}` : ""}`
      : "none understood";
    return html`<li class="row">
      <p><b>${name}</b><br /><span class="soft">${bytes(content.size)}${read ? `, ${count(read.lines, "line")}, ${understood}` : ""}</span></p>
      <button aria-label="Remove ${name}" title="Read the logs without this file"
        @click=${() => void reading.setFiles(files.filter((_, other) => other !== i))}>Remove</button>
    </li>`;
  };
  return html`<section>
    <ul class="files small" aria-label="Files">${files.map(row)}</ul>
    <p class="soft" role="status">${STORAGE_NOTES[reading.storage.state]}</p>
    <p class="row">${folderChoice("Add a folder…")}
      <button title="Removes all files from this page and from the browser's storage. Your log patterns stay"
        @click=${() => void reading.setFiles([])}>Forget all files</button></p>
    ${pasteField()}
  </section>`;
}

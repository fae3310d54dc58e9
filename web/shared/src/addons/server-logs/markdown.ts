// The report on logs as Markdown, for a post-mortem. Names and lines come from the logs, so none of them may become
// markup.

import { printable } from "../../escape.js";
import type { LogPlace, LogsReport } from "../../internal/extras.js";
import { where, whereAll } from "./answer.js";
import { type Item, type OutlineOptions, outlineOf, quote } from "./outline.js";

interface Options extends OutlineOptions {
  /** The name of the picture's file, which lies beside the report. */
  readonly picture: string;
  readonly lineAt: (place: LogPlace) => string | Promise<string>;
}

export async function markdownOf(report: LogsReport, options: Options): Promise<string> {
  const { alerts, summary, sections } = outlineOf(report, { ...options, listsLeaders: true });
  const inline = ({ label, text, note, link, cited = [] }: Item) => {
    const words = link ? `[${escaped(text)}](${address(link)})` : prose(text);
    const places = cited.length > 0 && code(whereAll(report, cited));
    return [label && `**${label}:**`, words, note, places && `(${places})`].filter(Boolean).join(" ");
  };
  const list = async (items: readonly Item[] = []): Promise<string[]> => {
    const lines: string[] = [];
    for (const item of items) {
      const quotes = (item.quoted ?? []).map(
        async (place) => `${where(report, place)}: ${quote(await options.lineAt(place))}`,
      );
      const below = [...fenced(await Promise.all(quotes)), ...(await list(item.items))];
      lines.push(`- ${inline(item)}`, ...below.map((line) => `  ${line}`));
    }
    return lines;
  };
  const blocks = [
    ["# Incident report"],
    await list(alerts),
    summary.map(({ text, note = "" }) => prose(`${text} ${note}`)),
    [`![Leaders, outages and warnings over time](${address(encodeURIComponent(options.picture))})`],
  ];
  for (const { title, items } of [
    ...sections,
    { title: "The lines behind the first paragraph", items: summary.filter(({ cited }) => cited?.length) },
  ])
    if (items.length > 0) blocks.push([`## ${escaped(title)}`], await list(items));
  return `${blocks.flatMap((lines) => (lines.length > 0 ? lines.join("\n") : [])).join("\n\n")}\n`;
}

/** Also breaks what a renderer would turn into a link, a formula or a list. */
const escaped = (text: string): string =>
  printable(text).replaceAll(/[\\`*_[\]<>&|~#$@]|:(?=\/\/)|(?<=www)\.|^[-+=]|(?<=^\d+)[.)](?= )/gi, "\\$&");

/** The engine's sentences have flags and commands in backticks. */
const prose = (text: string): string =>
  text
    .trim()
    .split(/(?<![`\\])`([^`]+)`(?!`)/)
    .map((piece, i) => (i % 2 === 1 ? code(piece) : escaped(piece)))
    .join("");

const address = (url: string): string =>
  printable(url).replaceAll(/[ ()<>\\]/g, (character) => `%${character.charCodeAt(0).toString(16)}`);

/** Returns at least `least` backticks, and more than the text has in a row. */
const fenceFor = (text: string, least: number): string =>
  "`".repeat(Math.max(least, ...(text.match(/`+/g) ?? []).map(({ length }) => length + 1)));

function code(text: string): string {
  const fence = fenceFor(text, 1);
  return [fence, printable(text), fence].join(fence.length > 1 ? " " : "");
}

function fenced(lines: readonly string[]): string[] {
  const fence = fenceFor(lines.join(), 3);
  return lines.length > 0 ? [`${fence}text`, ...lines.map(printable), fence] : [];
}

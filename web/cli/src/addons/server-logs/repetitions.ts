// Leaves out what a report on logs has said before. In a terminal, it is read from top to bottom.

import type { Item, Outline } from "@splitbrain/shared/addons/server-logs/outline.js";
import { sentencesOf } from "@splitbrain/shared/format.js";

/** Keeps the first of equal sentences. Records are equal only if they are about the same lines. */
export function withoutRepetitions({ alerts, summary, sections }: Outline): Outline {
  const printed = new Set<string>();

  function isNew(key: string): boolean {
    const wasPrinted = printed.has(key);
    printed.add(key);
    return !wasPrinted;
  }

  /** What follows a label, such as “The longest:”, has been said too. Only advice is the same under any label. */
  function isNewSentence(sentence: string, isAdvice = false): boolean {
    const key = sentence.toLowerCase();
    const unlabelled = key.replace(/^.*?: /, "");
    if (printed.has(key)) return false;
    const isNews = isNew(unlabelled) || !isAdvice;
    printed.add(key);
    return isNews;
  }

  function newText({ text, link, isRecord, label, cited, quoted, isAdvice }: Item): string {
    const isNewItem = isNew(JSON.stringify([text, link, cited ?? quoted ?? label]));
    if (isRecord || link) return isNewItem ? text : "";
    return sentencesOf(text)
      .filter((sentence) => isNewSentence(sentence, isAdvice))
      .join(" ");
  }

  function shorten(item: Item): Item[] {
    const text = newText(item) || (item.name ?? "");
    const items = item.items?.flatMap(shorten) ?? [];
    return text || items.length > 0 ? [{ ...item, text, items }] : [];
  }

  return {
    alerts: alerts.flatMap(shorten),
    summary: summary.flatMap(shorten),
    sections: sections.map(({ title, items }) => ({ title, items: items.flatMap(shorten) })),
  };
}

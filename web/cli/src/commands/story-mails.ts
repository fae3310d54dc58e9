// Reads mails as a mail program saves them: one in a file `.eml`, or several in a mailbox.

import { decodeLossy, withLineFeeds } from "@splitbrain/shared/decode.js";
import { beginsSavedRun } from "@splitbrain/shared/saved-run.js";
import PostalMime, { type Attachment } from "postal-mime";
import { type FoundLink, isStory, linksIn } from "./story-links.js";

export interface Mail {
  readonly sender: string | undefined;
  /** Its links and its attached runs. A run that it has twice counts once. */
  readonly links: readonly FoundLink[];
}

/** The line with which each mail in a mailbox begins. */
const SEPARATOR = /^From \S+ .*\d:\d\d.*\n/m;

/** Returns true if a text begins with the header of a mail. */
export function isSavedMail(text: string): boolean {
  const [header = ""] = text.split("\n\n", 1);
  return (
    /^(From |[\w-]+:)/.test(header) && /^(MIME-Version|Message-ID|Content-(Type|Transfer-Encoding)):/im.test(header)
  );
}

export async function mailsIn(text: string): Promise<Mail[]> {
  const sources = text.startsWith("From ") ? text.split(SEPARATOR) : [text];
  const mails: Mail[] = [];
  for (const source of sources) if (source !== "") mails.push(await readMail(source));
  return mails;
}

async function readMail(source: string): Promise<Mail> {
  const { from, text, html, attachments } = await PostalMime.parse(source);
  const inText = await linksIn(withLineFeeds(text ?? ""));
  // The plain form of a mail may have only the words of a link.
  const hasRun = inText.some((link) => !isStory(link));
  const links = hasRun ? inText : [...inText, ...(await linksIn(withLineFeeds(html ?? "")))];
  for (const attachment of attachments) links.push(...(await linksAttached(attachment)));

  const byContent = new Map(links.map((link) => [link.content, link]));
  return { sender: from?.address, links: [...byContent.values()] };
}

async function linksAttached({ content, mimeType, filename }: Attachment): Promise<FoundLink[]> {
  const isText = /^text\/|json$/.test(mimeType) || /\.(json|txt)$/i.test(filename ?? "");
  if (!isText) return [];
  const text = typeof content === "string" ? content : decodeLossy(new Uint8Array(content));
  return beginsSavedRun(text) ? [{ line: 1, content: text }] : linksIn(withLineFeeds(text));
}

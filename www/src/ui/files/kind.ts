// Tells from a file's name and beginning which part of the page opens it.

/** `lab` is a program in Go, compiled or not, and `run` a saved run. Any file that is not recognised is a `log`. */
export type FileKind = "lab" | "run" | "protocol" | "story" | "history" | "log";

/** The first call of a history in each of its forms. */
const HISTORY = [
  // Jepsen's events as EDN, as JSON, and as lines of its log.
  /:type[\s,]+:invoke\b|"type"\s*:\s*":?invoke"|\s:invoke\s+:\w/,
  // The header of the same events as CSV.
  /^\s*(?=(?:.*[,;\t])?[ ":]*process[ "]*(?:[,;\t\r\n]))(?=(?:.*[,;\t])?[ ":]*f[ "]*(?:[,;\t\r\n]))/i,
  // An operation as JSON, and one of etcd's reports.
  /^[\s[]*\{(?=.{0,2000}"call"\s*:)(?=.{0,2000}"called"\s*:)/s,
  /^[\s[]*\{(?=.{0,2000}"ClientId"\s*:)(?=.{0,2000}"Input"\s*:)/s,
  /^\s*<.{0,2000}<title>Porcupine/is,
];

/** Looks only at the first 64 KB, and never rejects: the part that opens the file says what is wrong with it. */
export async function kindOf(file: File): Promise<FileKind> {
  const head = await file
    .slice(0, 1 << 16)
    .text()
    .catch(() => "");
  if (/\.(wasm|go)$/i.test(file.name) || head.startsWith("\0asm")) return "lab";
  // All that is looked for is ASCII. In UTF-16 it stands between zero bytes, after a mark that is not UTF-8.
  const start = head.replace(/[\0\ufffd]/g, "");
  // A saved run may quote a history, in the input of a job.
  if (/^\s*\{\s*"splitbrain"\s*:/.test(start)) return "run";
  if (/\.m?js$/i.test(file.name)) return "protocol";
  // Comments may stand above the title of a story.
  if (/\.txt$/i.test(file.name) && /^title \S/.test(start.replace(/^#.*$/gm, "").trimStart())) return "story";
  if (/\.edn$/i.test(file.name) || HISTORY.some((form) => form.test(start))) return "history";
  // A log in JSON has a record in each line.
  if (!/\.json$/i.test(file.name) || /\}\r?\n\{/.test(start)) return "log";
  // Only a history can be a JSON array.
  return /^\s*\[/.test(start) ? "history" : "run";
}

// Joins a user's code and the exam of a challenge into one protocol, and splits them again. The user's lines keep their
// numbers. The exam is our code that sends the challenge's requests and checks the answers.

/**
 * Stands before the first line. It switches off the user's own requests and properties, which would disturb the exam.
 */
const BEFORE = "const client = () => {}, always = client, eventually = client; ";

/** Stands between the user's code and the exam. */
const BETWEEN = "\n// ---- The exam ----\n;";

/** Returns a protocol that runs `code` under an exam, which is one JavaScript statement. */
export const withExam = (code: string, exam: string): string => BEFORE + code + BETWEEN + exam;

/** Returns the user's part of a protocol; all of it if it has no exam. */
export const withoutExam = (protocol: string): string => splitExam(protocol)?.code ?? protocol;

/** Returns `code` under the exam that another protocol has; `code` itself if that has none. */
export function underSameExam(code: string, protocol: string): string {
  const parts = splitExam(protocol);
  return parts ? withExam(code, parts.exam) : code;
}

/** Splits a protocol that `withExam` has made into the user's code and the exam; null for any other protocol. */
function splitExam(protocol: string): { code: string; exam: string } | null {
  const end = protocol.lastIndexOf(BETWEEN);
  if (!protocol.startsWith(BEFORE) || end < 0) return null;
  return { code: protocol.slice(BEFORE.length, end), exam: protocol.slice(end + BETWEEN.length) };
}

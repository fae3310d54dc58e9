// Opens a link of `splitbrain test --watch`: it fetches a student's program and a run of it from the page's own server,
// and gives both to the Go labs as if they had been dropped on the page.

import { FAILURES, servedFailureIn } from "@splitbrain/shared/failure-link.js";
import { droppedPrograms } from "../../ui/files/drops.js";

const GONE =
  "This failure is not served any more. Its link works while “splitbrain test --watch” runs, for the last few builds";

/** Opens the failure that the URL fragment names. Throws if the link is damaged, or if its files cannot be fetched. */
export async function openServedFailure(fragment: string): Promise<void> {
  const failure = servedFailureIn(fragment);
  if (!failure) throw new Error("This link to a failure is incomplete. Copy it again from the terminal");
  droppedPrograms.files = await Promise.all(
    [failure.program, failure.run].map((name) => fetchFile(failure.hash, name)),
  );
  droppedPrograms.arrived();
}

async function fetchFile(hash: string, name: string): Promise<File> {
  const response = await fetch(`${FAILURES}/${hash}/${name}`, { mode: "same-origin" }).catch(() => null);
  if (!response?.ok) throw new Error(GONE);
  return new File([await response.blob()], name);
}

// `splitbrain merge`: joins the shards of `splitbrain grade --shard` into the results that one grading of the whole
// class would write.

import { existsSync, realpathSync } from "node:fs";
import { list } from "@splitbrain/shared/format.js";
import type { Arguments } from "../../../arguments.js";
import { type Outcome, UsageError } from "../../../command.js";
import { isFolder } from "../../../io/input.js";
import { basisOf, Gradebook, type Receipt, type SubmissionId, shareOf } from "./gradebook.js";
import type { Sheet } from "./marks.js";
import { isGraded } from "./points.js";

/** A complete shard, and the gradebook that has it. */
interface FoundShard extends Receipt {
  readonly gradebook: Gradebook;
}

/** Merges the folders that the arguments name. Nothing is written unless all shards fit together. */
export function run({ values, operands, given }: Arguments<"merge">): Outcome {
  const shards = operands.flatMap(shardsIn);
  const [first] = shards;
  if (!first) throw new UsageError("Which shards? Name their folders, as in “splitbrain merge shards/*”.");
  for (const other of shards) refuseUnlike(first, other);
  refuseMissingOrDoubled(shards, first.shard.of);
  const results = shards.flatMap((shard) =>
    shareOf(shard.entrants, shard.shard).map((submission) => ({
      from: shard.gradebook,
      sheet: sheetIn(shard, submission),
    })),
  );

  const merged = new Gradebook(values.out);
  if (!given.includes("out")) merged.refuseOtherGrading(first.entrants, results[0]?.sheet.items ?? []);
  const target = existsSync(merged.folder) ? realpathSync.native(merged.folder) : null;
  // Feedback without a total is written again in its own folder too, because release 86b51139 gave it 0 points.
  const copies = results.filter(
    ({ from, sheet }) => realpathSync.native(from.folder) !== target || !isGraded(sheet.items),
  );
  merged.begin(
    null,
    copies.map(({ from, sheet: { student } }) => {
      const files = from.filesOf(student);
      return { student, mayWrite: (name) => files.includes(name) };
    }),
  );
  for (const { from, sheet } of copies) merged.copyFrom(from, sheet);
  const sheets = new Map(results.map(({ sheet }) => [sheet.student, sheet]));
  // The machines of the shards can differ in what they skip, such as .DS_Store.
  const skipped = new Map(shards.flatMap(({ skipped = [] }) => skipped.map((entry) => [entry.name, entry])));
  return merged.close(
    first.entrants.flatMap(({ student }) => sheets.get(student) ?? []),
    [...skipped.keys()].sort().flatMap((name) => skipped.get(name) ?? []),
  );
}

/** Returns the complete shards in a folder. Throws `UsageError` if there are none. */
function shardsIn(folder: string): FoundShard[] {
  if (!isFolder(folder))
    throw new UsageError(`${folder} ${existsSync(folder) ? "is not a folder" : "does not exist"}.`);
  const gradebook = new Gradebook(folder);
  const receipts = gradebook.receipts();
  if (receipts.length === 0)
    throw new UsageError(
      `${folder} has no complete shard. If its “splitbrain grade --shard” was interrupted, run it again.`,
    );
  return receipts.map((receipt) => ({ ...receipt, gradebook }));
}

/** Names a shard for a message: `shard 2/3 in shards/2`. */
const nameOf = ({ shard, gradebook }: FoundShard): string => `shard ${shard.index}/${shard.of} in ${gradebook.folder}`;

/** Throws `UsageError` unless two shards are of the same grading. */
function refuseUnlike(one: FoundShard, other: FoundShard): void {
  const differences = [
    ...(one.shard.of === other.shard.of ? [] : ["numbers of shards"]),
    ...Object.keys(one.settings).filter((name) => one.settings[name] !== other.settings[name]),
    ...(JSON.stringify(one.entrants) === JSON.stringify(other.entrants) ? [] : ["submissions"]),
  ];
  if (differences.length > 0)
    throw new UsageError(
      `The ${nameOf(one)} and the ${nameOf(other)} have different ${list(differences)}. Grade one again like the other.`,
    );
}

/** Throws `UsageError` unless each of the shards 1 to `of` is there exactly once. */
function refuseMissingOrDoubled(shards: readonly FoundShard[], of: number): void {
  for (let index = 1; index <= of; index++) {
    const folders = shards.filter(({ shard }) => shard.index === index).map(({ gradebook }) => gradebook.folder);
    if (folders.length === 0)
      throw new UsageError(`Shard ${index}/${of} is missing. Grade it, or name its folder too.`);
    if (folders.length > 1)
      throw new UsageError(`Shard ${index}/${of} is in ${list(folders)}. Name only one of these.`);
  }
}

/** Reads a student's sheet from a shard. Throws `UsageError` if it is missing, or of another grading. */
function sheetIn(found: FoundShard, submission: SubmissionId): Sheet {
  const sheet = found.gradebook.sheetOf(submission.student, basisOf(found.settings, submission));
  if (sheet) return sheet;
  throw new UsageError(`The ${nameOf(found)} lacks the result of “${submission.student}”. Grade that shard again.`);
}

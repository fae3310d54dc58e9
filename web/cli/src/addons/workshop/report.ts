// The lines that `splitbrain search` prints.

import { count, sentence } from "@splitbrain/shared/format.js";
import {
  ALL_ASSUMPTIONS,
  ASSUMPTIONS_QUESTION,
  faultsNotTried,
  faultsTried,
  runsLeftOut,
} from "@splitbrain/shared/search-verdict.js";
import { nameOf } from "../../io/input.js";
import type { Counterexample } from "./counterexample.js";
import type { Options } from "./options.js";
import type { Protocol } from "./protocol.js";
import type { Result } from "./searcher.js";

const LABEL_WIDTH = 14;

/** The verdict or the table comes last, where a terminal still shows it after a long link. */
export function report(protocol: Protocol, options: Options, results: readonly Result[]): string[] {
  const named = ({ id, title }: Protocol["assumptions"][number]) => `${title} (${id})`;
  const { assumptions, properties, nodes } = protocol;
  const { source, seeds, shard, without, needs } = options;
  const titleOf = (result: Result) => assumptions.filter(({ id }) => id === result.without).map(named)[0];
  const share = shard ? `, shard ${shard.index}/${shard.of}` : "";
  const heading = [
    `${nameOf(source.name)} on ${count(nodes, "node")}: up to ${count(seeds.count, "run")} from seed ${seeds.from}${share}`,
    ...labelled("Properties", properties),
    ...labelled("Assumes", assumptions.filter(({ id }) => id !== without).map(named)),
    ...labelled("Without", assumptions.filter(({ id }) => id === without).map(named)),
  ];
  if (!needs) return [...heading, ...results.flatMap((result) => [...details(result), "", conclusion(result)])];

  const rows = results.map((result) => ({ result, title: titleOf(result) ?? ALL_ASSUMPTIONS }));
  const width = Math.max(...rows.map(({ title }) => title.length));
  const notDropped = assumptions.length + 1 - rows.length;
  return [
    ...heading,
    ...rows.flatMap(({ result, title }) => ["", `== ${result.without ? "Without: " : ""}${title}`, ...details(result)]),
    "",
    ASSUMPTIONS_QUESTION,
    ...rows.map(({ result, title }) => `  ${title.padEnd(width)}  ${result.verdict.text}`),
    ...(notDropped > 0 ? [`The search ended here, with ${count(notDropped, "assumption")} left to drop.`] : []),
  ];
}

const labelled = (label: string, lines: readonly string[]): string[] =>
  lines.map((line, index) => `${(index === 0 ? label : "").padEnd(LABEL_WIDTH)}${line}`);

const details = (result: Result): string[] => [
  ...labelled("Faults tried", [faultsTried(result.faults)]),
  ...labelled("Not tried", faultsNotTried(result.faults)),
  ...labelled("Left out", runsLeftOut(result)),
  ...(result.counterexample ? counterexampleLines(result.counterexample) : []),
];

const counterexampleLines = ({ seed, events, notShrunk, link, savedRun, test }: Counterexample): string[] => [
  "",
  ...(link === null
    ? [`To watch it, type “splitbrain play”, and drop ${savedRun} on the page.`]
    : ["To watch the counterexample in the page, which “splitbrain play” serves:", `  ${link}`]),
  "",
  `The run of seed ${seed}, ${notShrunk === null ? "shrunk" : `not shrunk (${notShrunk})`}:`,
  ...events.map((event) => `  ${event}`),
  ...(test ? ["", "This test fails until the protocol survives that run:", `  ${test.command}`] : []),
];

function conclusion({ verdict, counterexample, without }: Result): string {
  if (!counterexample) return sentence(verdict.text);
  const violated = `“${counterexample.property}” is violated.`;
  return without === null ? violated : `${violated} The assumption ${without}: ${verdict.text}.`;
}

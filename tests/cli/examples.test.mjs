// Each example program gives the same lines in the page, with `job` and with `stream`.

import assert from "node:assert/strict";
import { test } from "node:test";
import { IN_PROOFS } from "../support/proofs.mjs";
import { examples, inputFiles, sortedLines } from "./examples.mjs";
import { Folder } from "./support.mjs";

const folder = new Folder(inputFiles);
const lines = (line) => sortedLines(folder.run(line, 0).stdout);

// Outside the proofs, every third example runs. Their seeds are odd and even in turn, and so cover both sets of options.
const chosen = [...examples.entries()].filter(([seed]) => IN_PROOFS || seed % 3 === 0);

for (const [seed, { name, code, words, files, linesInPage }] of chosen)
  test(`${name} gives the same lines everywhere`, () => {
    const inputs = files.map(({ name }) => name).join(" ");
    const expected = linesInPage();
    assert.notEqual(expected.length, 0);
    const faults = `--faults all --seed ${seed} --combiner on ${seed % 2 ? "--local-disks" : "--backup-tasks"}`;
    // A unit test of the trial shows too that no example has a finding for --strict.
    const variants = IN_PROOFS || seed === 0 ? ["--strict", faults] : [faults];
    for (const options of variants)
      assert.deepEqual(lines(`splitbrain job ${words} ${inputs} ${options} --out -`), expected);
    const [map, combine, reduce] = ["map", "combine", "reduce"].map((step) => `splitbrain stream ${step} ${words}`);
    const combiner = seed % 2 ? `| ${combine}` : "";
    const stream = /const steps|readFile/.test(code)
      ? `splitbrain stream all ${words} ${inputs}`
      : `${map} ${inputs} ${combiner} | LC_ALL=C sort | ${reduce}`;
    assert.deepEqual(lines(`${stream} --plain`), expected);
  });

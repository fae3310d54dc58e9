// For each example protocol, by real clicks: its first change breaks the claim that it names, the search finds that,
// and the run is small.

import { expect } from "vitest";
import examples from "../../core/example-protocols/index.json";
import { test } from "./support/visit.js";
import { Workshop } from "./support/workshop.js";

for (const { name, changes } of examples)
  test(`one change breaks ${name} in a run of at most 12 actions`, async ({ arrive }) => {
    const workshop = await Workshop.of(await arrive({ hash: `#protocol=${name}` }));
    await workshop.change();
    const began = performance.now();
    const { broken, acts } = await workshop.search();
    console.log(
      `${name}: ${((performance.now() - began) / 1000).toFixed(1)} s, ${acts} acts, “${broken.join("”, “")}”`,
    );
    expect(broken).toContain(changes[0]?.claim);
    expect(acts).toBeLessThanOrEqual(12);
  });

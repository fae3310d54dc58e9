// The files of a job as they are on the disks: their names, their writers and their text.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Lab, TEXTS } from "./support.mjs";

const WORDS = { app: "word-count", inputs: TEXTS };
const list = (lab, node, query) => lab.reader.files(lab.run, { node, offset: 0, limit: 500, ...query });
const read = (lab, source, query) => lab.reader.fileText(lab.run, { source, offset: 0, limit: 65_536, ...query });
const names = ({ files }) => files.map(({ name }) => name);

test("Storage lists every file, page by page, and each can be read as it is stored", () => {
  const lab = new Lab(WORDS);
  const { store } = lab.finish();
  const all = list(lab, store.id);
  assert.equal(
    names(all).join(" "),
    "mr-out-0 mr-out-1 mr-0-0 mr-0-1 mr-1-0 mr-1-1 mr-2-0 mr-2-1 split-0 split-1 split-2",
  );
  assert.deepEqual(list(lab, store.id, { offset: 1, limit: 2 }), { ...all, files: all.files.slice(1, 3) });
  for (const { source, bytes } of all.files) assert.equal(read(lab, source).text.length, bytes);

  const source = { kind: "intermediate", map: 0, reduce: 0 };
  const lines = lab.records(source).rows.map(({ key, value }) => `{"Key":"${key}","Value":"${value}"}\n`);
  assert.equal(read(lab, source).text, lines.join(""));
  assert.equal(read(lab, source, { limit: lines[0].length + 3 }).text, lines[0]);
  assert.equal(read(lab, { kind: "groups", reduce: 0 }), null);
  assert.equal(list(lab, 999).total, 0);
});

test("slices are bounded, split no character, and add up to the file", () => {
  const text = `${"é😀 ".repeat(30_000)}\nend`;
  const lab = new Lab({ app: "word-count", inputs: [{ name: "long", text }] });
  lab.until(({ job }) => job.phase === "map");
  const source = { kind: "split", map: 0 };

  let whole = "";
  for (let offset = 0; offset !== null; ) {
    const slice = read(lab, source, { offset, limit: 1_000_000 });
    assert.ok(Buffer.byteLength(slice.text) <= 65_536);
    whole += slice.text;
    offset = slice.next;
  }
  assert.equal(whole, text);
  assert.equal(read(lab, source, { offset: 1_000_000 }).text, "");
});

for (const intermediate of ["shared", "local"]) {
  test(`a crash leaves orphans on a ${intermediate} disk, and the next attempt renames its own files`, () => {
    const lab = new Lab(WORDS, { intermediate });
    const writing = lab.until(({ maps }) => maps[0].attempts[0]?.temporary?.bytes > 0, 200);
    const [{ worker, temporary }] = writing.maps[0].attempts;
    assert.equal(list(lab, temporary.at).orphans, 0);

    lab.run.act({ do: "crash", node: worker });
    assert.notEqual(lab.flow.job.version, writing.job.version);
    const [orphan] = list(lab, temporary.at).files;
    assert.deepEqual(
      [orphan.name, orphan.finalName, orphan.orphan, orphan.writer.worker],
      ["tmp-map-0-1-0", "mr-0-0", true, worker],
    );
    assert.equal(read(lab, orphan.source).bytes, orphan.bytes);

    const [{ attempts, output }] = lab.until(({ maps }) => maps[0].state === "done").maps;
    const final = list(lab, output.at).files.find(({ name }) => name === "mr-0-0");
    assert.deepEqual(final.writer, { worker: attempts[1].worker, attempt: 2, ordinal: 2 });
    assert.equal(final.renamedFrom, `${attempts[1].temporaryPrefix}0`);
    assert.equal(attempts[0].renamedAt, null);
    assert.ok(attempts[1].renamedAt > attempts[1].from);
    assert.equal(list(lab, temporary.at).orphans, 2);
  });
}

// Makes the files with which a lab is built in place of those of Go's encoding/gob. The edits let gob call the functions in types.go and
// entries.go. They keep every line in its place, so stack traces stay right.

/**
 * The versions of Go for which tests/go/versions.proof.mjs shows that our files write gob's bytes. They rely on its private names and on the
 * layout of values in memory, so any other version keeps its own gob, even if they would compile.
 */
const VERSIONS = /^go1\.2[1-7](?!\d)/;

/** For each of gob's files, the texts to replace. */
const EDITS = {
  "type.go": [["func validUserType(", "func originalValidUserType("]],
  "encoder.go": [
    ["type Encoder struct {", "type Encoder struct { shared *sentTypes"],
    [") sendTypeDescriptor(", ") originalSendTypeDescriptor("],
  ],
  "decoder.go": [
    ["type Decoder struct {", "type Decoder struct { shared *receivedTypes"],
    [") recvType(", ") originalRecvType("],
  ],
  "decode.go": [
    [") decodeInterface(", ") originalDecodeInterface("],
    ["dec.err = dec.getDecEnginePtr(", "dec.err = dec.sharedEngine("],
    // A shared engine must not refer to the decoder that has compiled it.
    ["\tdec.decodeStruct(*enginePtr, value)", "\tstate.dec.decodeStruct(*enginePtr, value)"],
  ],
};

/**
 * Returns the texts of the files to replace or add, by their names in gob's folder. It returns none if this Go's gob is not as expected.
 * @param {string} version such as `go1.22.3`
 * @param {(name: string) => string} original reads one of gob's files
 * @param {{ types: string, entries: string }} ours the texts of our two files
 * @returns {Record<string, string>}
 */
export function gobFiles(version, original, { types, entries }) {
  if (!VERSIONS.test(version)) return {};
  /** @type {Record<string, string>} */
  const files = { "splitbrain_types.go": types, "splitbrain_entries.go": entries };
  for (const [name, edits] of Object.entries(EDITS)) {
    let text = original(name);
    for (const [find = "", replacement] of edits) {
      const parts = text.split(find);
      if (parts.length !== 2) return {};
      text = parts.join(replacement);
    }
    files[name] = text;
  }
  return files;
}

const COLUMNS = {
  node: "text",
  distance: "number",
  to: "optional",
};

// Each round reaches one hop further.
function map(key, line, emit) {
  const rows = parseRows(line, COLUMNS);
  for (const row of rows) {
    const { node, distance: d, to } = row;
    emit(node, [d, to]);
    if (d === Infinity) continue;
    for (const next of listOf(to))
      emit(next, d + 1);
  }
}

function listOf(edges) {
  if (/[^,\s]\s+[^,\s]|[;|]/.test(edges))
    throw Error("write edges as b,c");
  return edges.match(/[^,\s]+/g) ?? [];
}

function reduce(id, all) {
  const rows = all.filter(Array.isArray);
  if (rows.length > 1)
    throw Error(`${id} has several rows`);
  const [old = Infinity, to = ""] =
    rows[0] ?? [];
  const hops = all.filter(Number.isFinite);
  const best = Math.min(old, ...hops);
  if (best < old) count("changed");
  return `${best}\t${to}`;
}

const until = ({ changed }) => !changed;
export const steps = [
  { map, reduce, until },
];

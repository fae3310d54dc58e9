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
    if (d === Infinity || !to) continue;
    for (const next of to.split(","))
      emit(next.trim(), d + 1);
  }
}

function reduce(id, all) {
  const [old = Infinity, to = ""] =
    all.find(Array.isArray) ?? [];
  const hops = all.filter(Number.isFinite);
  const best = Math.min(old, ...hops);
  if (best < old) count("changed");
  return `${best}\t${to}`;
}

const until = ({ changed }) => !changed;
export const steps = [
  { map, reduce, until },
];

const COLUMNS = {
  page: "text",
  rank: "number",
  links: "optional",
};

// A page shares its rank among its links,
// and sends itself its own record.
function map(key, line, emit) {
  const rows = parseRows(line, COLUMNS);
  for (const row of rows) {
    const { page, rank, links } = row;
    emit(page, [rank, links]);
    const to = listOf(links);
    for (const link of to)
      emit(link, rank / to.length);
  }
}

function listOf(links) {
  if (/[^,\s]\s+[^,\s]|[;|]/.test(links))
    throw Error("write links as b,c");
  return links.match(/[^,\s]+/g) ?? [];
}

// The output has the form of the input.
function reduce(page, all) {
  const rows = all.filter(Array.isArray);
  if (rows.length > 1)
    throw Error(`${page} has several rows`);
  const [old, to] = rows[0] ?? [0, ""];
  const got = all.filter(Number.isFinite);
  let rank = 0.15;
  for (const x of got) rank += 0.85 * x;
  const change = Math.abs(rank - old);
  count("change", Math.round(100 * change));
  return `${rank.toFixed(2)}\t${to}`;
}

// The counter is in hundredths.
const until = ({ change }) => change < 10;
export const steps = [
  { map, reduce, until },
];

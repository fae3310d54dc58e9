// Every round reads the same points, and
// the centres of the round before.
const centres = JSON.parse(
  readFile("centres.json"),
);
for (const x of centres.flat())
  if (Number.isNaN(Number.parseFloat(x)))
    throw Error(`a centre has ${x}`);
for (const line of previous.lines) {
  const [i, centre] = line.split("\t");
  centres[i] = JSON.parse(centre);
}

const dist = ([x, y], [u, v]) =>
  (x - u) ** 2 + (y - v) ** 2;

function nearest(p) {
  const d = centres.map((c) => dist(p, c));
  return `${d.indexOf(Math.min(...d))}`;
}

const POINT = { x: "number", y: "number" };

function map(key, line, emit) {
  const points = parseRows(line, POINT);
  for (const { x, y } of points)
    emit(nearest([x, y]), [x, y]);
}

function reduce(i, points) {
  const mean = (n) =>
    points.reduce((s, p) => s + p[n], 0) /
    points.length;
  const centre = [mean(0), mean(1)];
  if (dist(centre, centres[i]) > 1e-6)
    count("moved");
  return centre;
}

const until = ({ moved }) => moved === 0;
export const steps = [
  { map, reduce, until, input: "original" },
];

// A model of histories.
const initial = 0;

function step(count, { f, input, output, pending, process, key }) {
  if (process === undefined || key === undefined) throw new Error("a field is missing");
  if (f === "add") return [true, count + input];
  return [pending || output === count, count];
}

const reads = ({ f }) => f === "read";

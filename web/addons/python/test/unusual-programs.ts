// Right programs in unusual styles, whose text could be taken for a wrong form. Each has the output that it gives for `ROWS`.

export const ROWS = `{"crop":"rye","yield":3,"status":"sold","tags":[{"name":"a"}],"at":"http://crops.example/1"}
{"crop":"rye","yield":4,"status":"stored","tags":[{"name":"a"},{"name":"b"}]}
{"crop":"oat","yield":2,"status":"sold","tags":[]}
`;

const CROP = "JSON.parse(line).crop";
const MAP = `function map(key, line, emit) { emit(${CROP}, 1); }`;
const TONS = "function map(key, line, emit) { const row = JSON.parse(line); emit(row.crop, row.yield); }";
const STATUS = "function map(key, line, emit) { emit(JSON.parse(line).status, 1); }";
const COUNT = "const reduce = (key, ones) => ones.length;";

const COUNTS = "oat 1 rye 2";
const SUMS = "oat 2 rye 7";

export const UNUSUAL: Record<string, readonly [code: string, output: string]> = {
  "two slashes in a regular expression": [
    String.raw`const map = (key, line, emit) => /https?:\/\//.test(line) && emit(${CROP}, 1); ${COUNT}`,
    "rye 1",
  ],
  "a negated regular expression with two slashes": [
    String.raw`const map = (key, line, emit) => !/^https?:\/\//.test(line) && emit(${CROP}, 1); ${COUNT}`,
    COUNTS,
  ],
  "two slashes in a class of characters": [
    `const map = (key, line, emit) => /[//]/.test(line) && emit(${CROP}, 1);\n${COUNT}`,
    "rye 1",
  ],
  "a quote in a regular expression": [
    `const map = (key, line, emit) => /"/.test(line) && emit(line.split('"')[3], 1); ${COUNT}`,
    COUNTS,
  ],
  "two slashes in a template": [
    `const map = (key, line, emit) => line.includes(\`://\`) && emit(${CROP}, 1);\n${COUNT}`,
    "rye 1",
  ],
  "a field called yield": [`${TONS} const reduce = (crop, tons) => tons.reduce((a, b) => a + b);`, SUMS],
  "a field called yield in a pattern": [
    `function map(key, line, emit) { const { crop, yield: tons } = JSON.parse(line); emit(crop, { yield: tons }); }
     const reduce = (crop, rows) => rows.reduce((sum, row) => sum + row.yield, 0);`,
    SUMS,
  ],
  "the word yield in a template": [
    `${MAP} const reduce = (crop, ones) => \`yield \${ones.length}\`;`,
    "oat yield 1 rye yield 2",
  ],
  "a key whose name ends with s": [`${STATUS} const reduce = (status) => status;`, "sold sold stored stored"],
  "another key whose name ends with s": [`${MAP} function reduce(species) { return species; }`, "oat oat rye rye"],
  "a method of the only parameter": [`${MAP} const reduce = (crop) => crop.toUpperCase();`, "oat OAT rye RYE"],
  "the letters of the only parameter": [`${MAP} const reduce = (crop) => new Set([...crop]).size;`, "oat 3 rye 3"],
  "an array as the only parameter": [
    `function map(key, line, emit) { emit([${CROP}, 0], 1); } const reduce = (parts) => parts[0];`,
    '["oat",0] oat ["rye",0] rye',
  ],
  "a loop that hides the line": [
    `function map(key, value, emit) { const { tags } = JSON.parse(value); for (const value of tags) emit(value.name, 1); }
     ${COUNT}`,
    "a 2 b 1",
  ],
  "a callback that hides the line": [
    `function map(key, row, emit) { JSON.parse(row).tags.forEach(function (row) { emit(row.name, 1); }); } ${COUNT}`,
    "a 2 b 1",
  ],
  "an arrow that hides the values": [
    `function map(key, line, emit) { emit(${CROP}, JSON.parse(line)); }
     const reduce = (crop, row) => row.map((row, i) => row.yield).reduce((a, b) => a + b);`,
    SUMS,
  ],
  "a method added to strings": [
    `function map(key, line, emit) { String.prototype.crop = function () { return JSON.parse(this).crop; }; emit(line.crop(), 1); }
     ${COUNT}`,
    COUNTS,
  ],
  "a property added to the values": [
    `${MAP} function reduce(crop, ones) { ones.total = ones.length; return ones.total; }`,
    COUNTS,
  ],
  "emit with a default": [`function map(key, line, emit = () => {}) { emit(${CROP}, 1); } ${COUNT}`, COUNTS],
  "emit among the arguments": [`function map() { arguments[2](JSON.parse(arguments[1]).crop, 1); } ${COUNT}`, COUNTS],
  "emit under a name with a dollar": [`const map = (_, line, $) => $(${CROP}, 1); ${COUNT}`, COUNTS],
  "emit under a name that is not ASCII": [`const map = (_, line, émets) => émets(${CROP}, 1); ${COUNT}`, COUNTS],
  "emit as a method of a helper": [
    `function map(key, line, emit) { ({ emit, run() { this.emit(${CROP}, 1); } }).run(); } ${COUNT}`,
    COUNTS,
  ],
  "emit as the parameter of a callback": [
    `const map = (key, line, out) => [out].forEach((emit) => emit(${CROP}, 1)); ${COUNT}`,
    COUNTS,
  ],
  "a helper whose name begins with emit": [
    `const helpers = { emitCrop: (line, out) => out(${CROP}, 1) }, { emitCrop } = helpers;
     function map(key, line, out) { emitCrop(line, out); } ${COUNT}`,
    COUNTS,
  ],
  "a map that returns a helper's generator": [
    `function* pairs(line) { yield [${CROP}, 1]; } const map = (key, line) => pairs(line); ${COUNT}`,
    COUNTS,
  ],
  "a generator as a method": [
    `const map = (key, line) => ({ *pairs() { yield [${CROP}, 1]; } }).pairs(); ${COUNT}`,
    COUNTS,
  ],
  "a map that counts the lines of each file": [
    `function* map(place) { yield [place.split(":")[0], 1]; } ${COUNT}`,
    "0.txt 3",
  ],
  "a first parameter called line that is not used": [
    `function* map(line) { yield [fileName(), 1]; } ${COUNT}`,
    "0.txt 3",
  ],
  "a bound method": [
    `class Job { field = "crop"; map(key, line, emit) { emit(JSON.parse(line)[this.field], 1); } }
     const job = new Job(), map = job.map.bind(job); ${COUNT}`,
    COUNTS,
  ],
  "a map made by a function": [
    `const by = (field) => (key, line, emit) => emit(JSON.parse(line)[field], 1); const map = by("crop"); ${COUNT}`,
    COUNTS,
  ],
  "a prefix before the values": [
    `${MAP} const mark = "#"; const reduce = (crop, ones) => mark + ones;`,
    "oat #1 rye #1,1",
  ],
  "the key before the values": [`${MAP} const reduce = (key, values) => key + values;`, "oat oat1 rye rye1,1"],
  "a reduce that drops most keys": [
    `${MAP} const reduce = (crop) => (crop.startsWith("r") ? "kept" : undefined);`,
    "rye kept",
  ],
  "comments among the parameters": [
    `function map(/* file:line */ key, line /* JSON */, emit) { emit(${CROP}, 1); } ${COUNT}`,
    COUNTS,
  ],
  "no line breaks or spaces": [
    "const map=(a,b,c)=>c(JSON.parse(b).crop,JSON.parse(b).yield),reduce=(a,b)=>b.reduce((a,b)=>a+b)",
    SUMS,
  ],
  "methods of steps": [
    `export const steps = [
       { map(key, line, emit) { emit(${CROP}, 1); }, reduce(crop) { return crop.length; } },
       { *map(_, line) { yield line.split("\\t").reverse(); }, reduce: (letters, crops) => crops.length },
     ];`,
    "3 2",
  ],
  "a Python script that reads bytes": [
    "import json, os\nfor line in os.read(0, 999).splitlines() + open(0, 'rb').readlines(): print(json.loads(line)['crop'])",
    "oat rye rye",
  ],
  "a Python script that reads with fileinput": [
    "import fileinput, json\nfor line in fileinput.input(): print(json.loads(line)['yield'], 1, sep='\\t')",
    "2 1 3 1 4 1",
  ],
  "a Python script that calls input": [
    "import json\ntry:\n  while True: print(json.loads(input())['status'])\nexcept EOFError: pass",
    "sold sold stored",
  ],
};

// The exercises that courses set, each with a small input, and the challenges in which the user writes the program.

export interface Exercise {
  readonly title: string;
  /** The exercise's idea, or the task of a challenge. */
  readonly about: string;
  readonly group: "tables" | "texts" | "graphs" | "challenges";
  /** The input files, each as its lines. The default is the three short texts. */
  readonly input?: { readonly title: string; readonly files: Readonly<Record<string, readonly string[]>> };
  readonly combine?: boolean;
  /** For a challenge: the program to begin with, and the right lines of output. */
  readonly challenge?: { readonly code: string; readonly expected: readonly string[] };
}

/** Returns the program with which a challenge begins. `fields` takes a line apart, and `more` follows the functions. */
const starter = (fields: string, more = ""): string => `function map(key, line, emit) {
  const ${fields};
  // emit(…, …);
}

function reduce(key, values, emit) {
  // emit(…, …);
}
${more}`;

export const EXERCISES: Readonly<Record<string, Exercise>> = {
  join: {
    title: "Join",
    about: "Rows of two tables meet under the key that they share.",
    group: "tables",
    input: {
      title: "Shops and their sales",
      files: { "shops.csv": ["1,Harbour", "2,Mill", "3,Tower"], "sales.csv": ["1,rope", "2,flour", "1,net", "4,salt"] },
    },
  },
  filter: {
    title: "Filter (no reduce)",
    about: "Map keeps the failed requests, and its pairs are the output.",
    group: "tables",
    input: {
      title: "Paths and status codes",
      files: { "a.log": ["/cart 500", "/home 200", "/pay 503"], "b.log": ["/cart 500", "/help 404"] },
    },
  },
  mean: {
    title: "Mean with a combiner",
    about: "Sums and counts can be combined, but means cannot.",
    group: "tables",
    combine: true,
    input: {
      title: "Rain at two places",
      files: { "may.csv": ["pier,1", "pier,2", "pier,3", "hill,4"], "june.csv": ["pier,10", "hill,8"] },
    },
  },
  "secondary-sort": {
    title: "Secondary sort",
    about: "The key is [place, day], so the shuffle sorts the days of each place.",
    group: "tables",
    input: {
      title: "Place, day and temperature",
      files: { "a.csv": ["pier,10,4", "mill,9,-2", "pier,2,7"], "b.csv": ["mill,11,0", "pier,9,5", "mill,1,3"] },
    },
  },
  "matrix-product": {
    title: "Matrix product",
    about: "Each element is sent to every cell of the product that needs it.",
    group: "tables",
    input: {
      title: "Two sparse matrices",
      files: {
        "a.jsonl": ['["A",0,0,2]', '["A",0,1,1]', '["A",1,1,3]'],
        "b.jsonl": ['["B",0,0,1]', '["B",0,1,5]', '["B",1,1,4]'],
      },
    },
  },
  distinct: {
    title: "Distinct words",
    about: "The shuffle brings duplicates together, and reduce writes the key once.",
    group: "texts",
  },
  "stop-words": {
    title: "Stop words (a side file)",
    about: "Every map task reads stop.txt, and leaves out its words.",
    group: "texts",
    input: {
      title: "Two texts and stop.txt",
      files: {
        "a.txt": ["rain on the roof", "rain in the yard"],
        "b.txt": ["the sun on the yard"],
        "stop.txt": ["the", "on", "in"],
      },
    },
  },
  "top-k": {
    title: "Top k words (two steps)",
    about: "One job counts the words, and a second picks the most frequent.",
    group: "texts",
  },
  "tf-idf": {
    title: "TF-IDF (two steps)",
    about: "One job counts the files. In a second, reduce sees all files of a word, and emits a score for each.",
    group: "texts",
  },
  pairs: {
    title: "Next word: pairs",
    about: "A word's total sorts before its pairs, so reduce can divide by it.",
    group: "texts",
  },
  stripes: {
    title: "Next word: stripes",
    about: "One object counts all words that follow a word, so there are fewer keys.",
    group: "texts",
    combine: true,
  },
  "mutual-friends": {
    title: "Mutual friends",
    about: "Two friends send their lists to the same key, and reduce intersects them.",
    group: "graphs",
    input: { title: "Users and their friends", files: { "a.txt": ["a b c d", "b a c"], "b.txt": ["c a b", "d a"] } },
  },
  pagerank: {
    title: "PageRank",
    about: "Each page shares its rank among its links, until the ranks settle.",
    group: "graphs",
    input: {
      title: "Page, rank and links",
      files: { "1.tsv": ["a\t1\tb,c", "b\t1\tc"], "2.tsv": ["c\t1\ta", "d\t1\ta,c"] },
    },
  },
  "breadth-first-search": {
    title: "Breadth-first search",
    about: "Each round reaches one hop further, until no distance changes.",
    group: "graphs",
    input: {
      title: "Node, distance and edges",
      files: {
        "1.tsv": ["a\t0\tb,c", "b\tInfinity\td"],
        "2.tsv": ["c\tInfinity\td", "d\tInfinity\te", "e\tInfinity\ta"],
      },
    },
  },
  "k-means": {
    title: "k-means",
    about: "Map finds the nearest centre of each point, and reduce moves the centres.",
    group: "graphs",
    input: {
      title: "Points and centres.json",
      files: { "a.csv": ["0,0", "1,2", "9,6"], "b.csv": ["2,1", "8,8", "10,10"], "centres.json": ["[[0,0],[1,2]]"] },
    },
  },
  "warm-places": {
    title: "Find the warm places",
    about:
      "Each line is place,degrees. Write each place with its highest temperature, but only if that is at least 10.",
    group: "challenges",
    input: {
      title: "Temperatures",
      files: {
        "may.csv": ["pier,9", "hill,-3", "mill,10", "farm,8"],
        "june.csv": ["pier,21", "hill,7", "farm,14", "pier,3"],
      },
    },
    challenge: { code: starter('[place, degrees] = line.split(",")'), expected: ["farm 14", "mill 10", "pier 21"] },
  },
  "unsold-items": {
    title: "Find the unsold items",
    about:
      "items.csv has id,name and orders.csv has day,id. Write the id and the name of each item without an order. fileName() tells the tables apart.",
    group: "challenges",
    input: {
      title: "Items and orders",
      files: { "items.csv": ["1,rope", "2,tar", "3,net", "4,oil"], "orders.csv": ["Mon,3", "Mon,1", "Tue,3", "Wed,7"] },
    },
    challenge: { code: starter('[first, second] = line.split(",")'), expected: ["2 tar", "4 oil"] },
  },
  "count-degrees": {
    title: "Count the degrees",
    about:
      "Each line is an edge between two nodes. Write each degree with the number of nodes that have it. Use two steps.",
    group: "challenges",
    input: { title: "Edges of a graph", files: { "a.txt": ["a b", "a c", "b c"], "b.txt": ["a d", "c e", "a f"] } },
    challenge: {
      code: starter(
        '[from, to] = line.split(" ")',
        "\n// A second step gets this one's output as\n// lines: a key, a tab and a value.\nexport const steps = [{ map, reduce }];\n",
      ),
      expected: ["1 3", "2 1", "3 1", "4 1"],
    },
  },
};

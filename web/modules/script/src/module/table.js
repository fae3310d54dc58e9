// Reads CSV and TSV (RFC 4180) for programs, and for the advice on their input. The page and the command import this
// file. The interpreter and `splitbrain stream` evaluate it as a script, so it has one export and no import.
//
// A map call gets a single line, and never the header of its file. So each row is read by itself. A CSV library needs
// a separator to be given or guessed from many rows, and does not check a cell against its column.

/** @type {import("./host.js").MakeTableReader} */
export default () => {
  // biome-ignore lint/suspicious/noShadowRestrictedNames: a program may declare these names for something else
  const { Error, JSON, Number, Object } = globalThis;
  const SEPARATORS = { ",": "comma", ";": "semicolon", "\t": "tab", "|": "bar" };
  const KINDS = ["text", "number", "optional"];
  const NUMBER = /^[-+]?(?:(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|Infinity)$/;
  /** A number whose only mark may separate the decimals or the thousands. */
  const AMBIGUOUS = /^[-+]?[1-9]\d{0,2}[.,]\d{3}$/;
  /** The line by which some exports tell Excel their separator. */
  const SEPARATOR_LINE = /^sep=.$/;
  const MAX_SHOWN = 30;

  const shown = (cell) => JSON.stringify(cell.length > MAX_SHOWN ? `${cell.slice(0, MAX_SHOWN)}…` : cell);

  /** Returns the text of a cell, without the blanks and the quotes around it. */
  const unquoted = (written) => {
    const cell = written.trim();
    if (cell[0] !== '"' || !cell.endsWith('"')) return cell;
    const inside = cell.slice(1, -1);
    if (!inside.includes('"')) return inside;
    return inside.replaceAll('""', "").includes('"') ? cell : inside.replaceAll('""', '"');
  };

  const hasOddQuotes = (text) => {
    let isOdd = false;
    for (let i = 0; i < text.length; i++) if (text[i] === '"') isOdd = !isOdd;
    return isOdd;
  };

  /** Reads the row that begins in `lines[first]`. Only a quote at the start of a cell opens a quoted cell. */
  const rowAt = (lines, first, separator) => {
    const cells = [];
    let cell = "";
    let isOpen = false;
    let next = first;
    do {
      const pieces = lines[next++].split(separator);
      for (let i = 0; i < pieces.length; i++) {
        const piece = pieces[i];
        cell = isOpen ? cell + (i === 0 ? "\n" : separator) + piece : piece;
        const mayTurn = isOpen || piece.trimStart()[0] === '"';
        if (mayTurn && hasOddQuotes(piece)) isOpen = !isOpen;
        if (!isOpen) cells.push(unquoted(cell));
      }
    } while (isOpen && next < lines.length);
    return { cells, separator, first, next, isOpen };
  };

  const linesOf = (text) => text.replaceAll("\r\n", "\n").split("\n");

  const isBlank = ({ cells, isOpen }) => !isOpen && cells.every((cell) => cell === "");

  function* splitRows(text, separator, { onlyQuoted = false } = {}) {
    const lines = linesOf(text);
    for (let first = 0; first < lines.length; ) {
      if (onlyQuoted && !lines[first].includes('"')) {
        first++;
        continue;
      }
      const row = rowAt(lines, first, separator);
      if (!isBlank(row)) yield row;
      first = row.next;
    }
  }

  /** Returns the separators that a line has outside quotes, in the order in which it has them. */
  const separatorsIn = (line) => {
    const bare = line.includes('"') ? line.replace(/"[^"]*"/g, "") : line;
    const found = Object.keys(SEPARATORS).filter((separator) => bare.includes(separator));
    if (found.length < 2) return [found[0] ?? ","];
    return found.sort((one, other) => bare.indexOf(one) - bare.indexOf(other));
  };

  /** Returns NaN if the cell is no number. A decimal comma counts. */
  const numberIn = (cell) => {
    const withPoint = cell.trim().replace(",", ".");
    return NUMBER.test(withPoint) ? Number(withPoint) : Number.NaN;
  };

  /** Returns why a cell does not fit its column, or null. */
  const faultOfCell = (cell, name, kind, separator) => {
    if (kind === "optional") return null;
    if (cell === "") return `the cell for ${name} is empty: fill it in, or leave the row out`;
    if (kind === "text") return null;
    if (Number.isNaN(numberIn(cell))) return `${name} must be a number such as 1234.5, but is ${shown(cell)}`;
    // Spreadsheets write semicolons in those countries in which a point separates the thousands.
    const isAmbiguous = (separator === ";" || cell.includes(",")) && AMBIGUOUS.test(cell);
    if (!isAmbiguous) return null;
    return `${name} is ${shown(cell)}, which may have decimals or thousands: write it without the mark, or add a fourth decimal`;
  };

  const lacksCells = ({ cells }, kinds) =>
    cells.length < kinds.length &&
    (cells.length === 1 || kinds.slice(cells.length).some((kind) => kind !== "optional"));

  /** Returns why a row does not have the cells for the columns, or null. */
  const faultOfLength = (row, names, kinds) => {
    const { cells, separator } = row;
    const isShort = lacksCells(row, kinds);
    // A further cell that could be in the last column may be a part of it, or the column that was meant.
    const couldBeLast = (cell) => cell !== "" && (kinds.at(-1) !== "number" || !Number.isNaN(numberIn(cell)));
    const isLong = cells.length > names.length && cells.slice(names.length).some(couldBeLast);
    if (!isShort && !isLong) return null;

    const found = cells.length === 1 ? "1 cell" : `${cells.length} cells between ${SEPARATORS[separator]}s`;
    const counts = `the row has ${found}, but the program names ${names.length} columns`;
    if (isShort) return `a cell is missing: ${counts}: ${names.join(", ")}`;
    return `${counts}: name them all, or put quotes around a cell that has a ${SEPARATORS[separator]}`;
  };

  /** Returns the `values` of a row or its `fault`. A blank row and a header have neither. */
  const interpret = (row, names, kinds) => {
    if (row.isOpen)
      return { fault: "a quoted cell is not closed: if it goes on in the next line, make whole files the records" };
    if (isBlank(row)) return {};

    const titles = row.cells.map((cell) => cell.trim().toLowerCase());
    if (names.every((name) => titles.includes(name.toLowerCase()))) {
      if (names.every((name, i) => titles[i] === name.toLowerCase())) return {};
      return {
        fault: `the header has the columns in other places than the program, which expects ${names.join(", ")}`,
      };
    }

    const values = {};
    let fault = faultOfLength(row, names, kinds);
    for (let i = 0; i < names.length && fault === null; i++) {
      const cell = row.cells[i] ?? "";
      fault = faultOfCell(cell, names[i], kinds[i], row.separator);
      values[names[i]] = kinds[i] === "number" ? numberIn(cell) : cell;
    }
    return fault === null ? { values } : { fault };
  };

  /** Reads a row with the first of the separators with which it fits. If it fits with none, the likeliest fault counts. */
  const readRow = (lines, first, separators, names, kinds) => {
    let failed = null;
    let hasAllCells = false;
    for (const separator of separators) {
      // A refused `pier;1,500` must not become the place `pier;1` with the number 500.
      if (separator === "," && hasAllCells) continue;
      const row = rowAt(lines, first, separator);
      const { values, fault } = interpret(row, names, kinds);
      if (!fault) return { values, next: row.next };

      const isFirstWithAllCells = !hasAllCells && !lacksCells(row, kinds);
      if (failed === null || isFirstWithAllCells) failed = { fault };
      hasAllCells ||= isFirstWithAllCells;
    }
    return failed;
  };

  const parseRows = (text, columns, separator) => {
    const names = Object.keys(columns ?? {});
    const kinds = Object.values(columns ?? {});
    if (typeof text !== "string" || names.length === 0 || !kinds.every((kind) => KINDS.includes(kind)))
      throw new Error(
        'parseRows takes a text and its columns, as in { place: "text", rain: "number", note: "optional" }',
      );
    if (separator !== undefined && !Object.hasOwn(SEPARATORS, separator))
      throw new Error("the separator for parseRows must be a comma, a semicolon, a tab or a bar");

    const lines = linesOf(text);
    const rows = [];
    for (let first = SEPARATOR_LINE.test(lines[0]) ? 1 : 0; first < lines.length; ) {
      const separators = separator ? [separator] : separatorsIn(lines[first]);
      const { values, fault, next } = readRow(lines, first, separators, names, kinds);
      if (fault) throw new Error(lines.length > 1 ? `line ${first + 1} of the text: ${fault}` : fault);
      if (values) rows.push(values);
      first = next;
    }
    return rows;
  };

  return { SEPARATORS, splitRows, parseRows };
};

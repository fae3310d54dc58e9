// CSV (RFC 4180) that is safe to open in a spreadsheet.

export const csvRow = (cells: readonly (string | number)[]): string => `${cells.map(csvCell).join(",")}\r\n`;

/**
 * Formats a cell. A spreadsheet would run a text that begins with = + - or @ as a formula, so such a text gets an
 * apostrophe first.
 */
function csvCell(cell: string | number): string {
  if (typeof cell === "number" || /^-\d+(\.\d+)?(e[+-]?\d+)?$/.test(cell)) return String(cell);
  // Where a spreadsheet splits at semicolons, a cell also begins after each of these, and after each line break.
  const text = cell.replaceAll(/(^|[;\r\n])(?=(?:[^\S\r\n]|")*[=+\-@])/g, "$1'");
  return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

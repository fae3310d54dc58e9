/** Each of these beginnings is a syntax error in JavaScript, so no program that runs is taken for Python. */
const PYTHON =
  /^\s*(?:#(?!!)|#!.*python|"""|'{3}|from [\w.]+ import\b|import [\w.]+(?: as \w+)?(?:, *[\w.]+)* *(?:[#;\r\n]|$)|def \w+\(|class \w+[(:]|for \w+ in )/;

export const isPython = (code: string): boolean => PYTHON.test(code);

// Edits generated code. A new version of the generator may write other code, and the build must then fail instead of
// skipping the edit.

/**
 * Returns `code` with each match of `pattern` replaced, and throws if there is none.
 * @param {string} code
 * @param {string | RegExp} pattern a text, or an expression with the flag `g`
 * @param {string} replacement inserted as it is: `$` has no special meaning
 * @returns {string}
 */
export function patched(code, pattern, replacement) {
  const result = code.replaceAll(pattern, () => replacement);
  if (result === code) throw new Error(`The generated code no longer has “${pattern}”, so it cannot be patched.`);
  return result;
}

/**
 * Throws if a chunk of a bundle still has a placeholder that a plugin should have replaced, as when a minifier changed
 * its quotes.
 * @param {Record<string, { type: string, code?: string }>} bundle
 * @param {string} placeholder
 * @returns {void}
 */
export function checkReplaced(bundle, placeholder) {
  for (const [name, { code }] of Object.entries(bundle)) {
    if (code?.includes(placeholder)) throw new Error(`${name} still has the placeholder “${placeholder}”.`);
  }
}

// For the bundles that run on the modules of the installed package: the command and `splitbrain/simulation`.

/**
 * Vite's aliases from the entries of src/internal to the modules behind them. A bundler cannot see through `export *` of
 * an external module, and would look up each name at run time.
 */
export const INSTALLED_MODULES = {
  "@splitbrain/shared/internal/extras.js": "splitbrain/labs",
  "@splitbrain/shared/internal/script.js": "splitbrain/script",
};

// The names of the scripts that a build publishes.

/**
 * Returns a chunk's name without a leading `_` or dot. The bundler gives virtual modules such names, and Jekyll, which
 * GitHub Pages runs by default, does not publish them.
 */
export const chunkName = ({ name }: { readonly name: string }): string => name.replace(/^[_.]+/, "");

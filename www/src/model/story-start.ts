// Recognises a story among other texts, at a time when no engine may have been downloaded.

/** Returns true if a text begins with a story's title. Comments may stand above it. */
export const beginsStory = (text: string): boolean => /^title \S/.test(text.replace(/^[ \t]*#.*$/gm, "").trimStart());

// Our tutorials name their stories as any author does, and readers' drafts are stored under those names. The files
// themselves have a hash in their names, so that an open tab never gets the story of another release.

/** The address of each file with a hash, by the address that an element names. */
export const hashedFiles = new Map<string, string>();

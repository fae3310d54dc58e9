// The tutorials: pages of ours that use the element as the pages of others do. After the first visit they need no
// network either.

import "./splitbrain.js";
import "./navigation/tutorial-bar.js";
import { hashedFiles } from "../engine/hashed-files.js";
import { preloadEngine } from "../engine/preload.js";
import { askToKeepDrafts } from "../ui/drafts/persistence.js";
import { cacheRemainingFiles, registerWorker } from "./offline.js";

const STORIES = import.meta.glob<string>("./*.txt", {
  base: "../../learn/stories",
  query: "?url",
  import: "default",
  eager: true,
});
for (const [name, hashed] of Object.entries(STORIES))
  hashedFiles.set(new URL(`stories/${name}`, location.href).href, hashed);

askToKeepDrafts();

// The service worker starts after the engine's download, so that it finds the engine in the browser's cache. It then
// caches the scripts, and the stories of this tutorial.
void preloadEngine()
  .then(() => registerWorker(new URL("..", location.href)))
  .then((isRegistered) => (isRegistered ? cacheRemainingFiles() : undefined))
  .catch(() => {});

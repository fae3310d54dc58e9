// Gives `connection.story` its type. The engine layer knows only the few members that it calls.

import type { OpenStory } from "../features/lessons/open-story.js";

declare module "../engine/story-guard.js" {
  interface Register {
    story: OpenStory;
  }
}

// The panels, dialogs and menus that the page loads after its first picture: they are shown only after a click.

import "../panels/checks.js";
import "../panels/history.js";
import "../panels/inspector.js";
import "../panels/key-value.js";
import "../panels/mit.js";
import "../panels/logs.js";
import "../panels/mapreduce.js";
import "../panels/rules.js";
import "../panels/steps.js";
import "../panels/stories.js";
import "../dialogs/break-menu.js";
import "../lessons/feat-card.js";
import "../dialogs/consent.js";
import "../dialogs/help.js";
import "../dialogs/link-menu.js";
import "../lessons/narrator.js";
import "../dialogs/new-run.js";
import "../dialogs/members.js";
import "../dialogs/partition.js";
import "../dialogs/share.js";
import "../timeline/draw.js";

export { command } from "../embed/commands.js";
export { goOn, nextLesson } from "../lessons/contents.js";
export { openLinked, reopen } from "../lessons/linked.js";
export { watch } from "../lessons/quiz.js";

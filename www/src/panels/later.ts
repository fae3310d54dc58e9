// The panels, dialogs and menus that the page loads after its first picture: they are shown only after a click.

import "./checks.js";
import "./history.js";
import "./inspector.js";
import "./key-value.js";
import "./mit.js";
import "./logs.js";
import "./mapreduce.js";
import "./rules.js";
import "./steps.js";
import "./stories.js";
import "../dialogs/break-menu.js";
import "../lessons/feat.js";
import "../dialogs/consent.js";
import "../dialogs/keys.js";
import "../dialogs/link-menu.js";
import "../lessons/narrator.js";
import "../dialogs/new-run.js";
import "../dialogs/members.js";
import "../dialogs/partition.js";
import "../dialogs/share.js";

export { command } from "../embed/commands.js";
export { goOn, nextLesson } from "../lessons/contents.js";
export { openLinked } from "../lessons/linked.js";
export { watch } from "../lessons/quiz.js";
export { reopen } from "../lessons/reopen.js";

// The panels, dialogs and menus that the page loads after its first picture: they are shown only after a click.

import "../../features/search/checks-panel.js";
import "../../features/history/panel.js";
import "../../features/inspector/inspector.js";
import "../../features/key-value/panel.js";
import "../../features/labs/panel.js";
import "../../features/raft/logs-panel.js";
import "../../features/mapreduce/panel.js";
import "../../features/raft/rules-panel.js";
import "../../features/steps/panel.js";
import "../../features/lessons/achievement-card.js";
import "../../features/runs/consent.js";
import "./beside-ring.js";
import "./help.js";
import "../../features/faults/link-menu.js";
import "../../features/lessons/narrator.js";
import "../../features/runs/new-run.js";
import "../../features/raft/members-dialog.js";
import "../../features/faults/partition.js";
import "../share/share.js";

export { openLinked, reopen } from "../../features/lessons/linked.js";
export { watch } from "../../features/lessons/quiz.js";

// The commands of an author's text that are about the program of a protocol: `change "disk" to "memory"`, `find`.

import { cut } from "@splitbrain/shared/format.js";
import type { ReactiveController } from "lit";
import { refusal } from "../../features/addons/workshop/check.js";
import type { EditorPane } from "../../features/addons/workshop/editor/editor-pane.js";
import { lineAt, toggled } from "../../features/addons/workshop/edits.js";
import { type Workshop, workshopOf } from "../../features/addons/workshop/workshop.js";
import { type Host, needsConsent } from "./opening.js";

/** A text in quotes, as in the line `change` of a story: as in JSON, or as it is between single quotes. */
const QUOTED = String.raw`("(?:[^"\\]|\\.)*"|'[^']*')`;
const CHANGE = new RegExp(`^${QUOTED}\\s+to\\s+${QUOTED}$`);
const SHOW = new RegExp(`^${QUOTED}$`);

/**
 * Runs the command `word` (find, show, change, restore or rerun) with its arguments `autoPause`. Throws if it is wrong or no
 * protocol runs. It acts on the workshop, which holds the editor's `text` and the original program (`source`).
 */
export async function runProgramCommand(host: Host, word: string, rest: string): Promise<void> {
  const { connection, workspace } = host;
  const workshop = workshopOf(connection);
  if (!connection.view?.config.protocol) throw new Error(`“${word}” needs a protocol, and this cluster runs none.`);
  const playback = connection.deferPlayback();
  // The workshop takes over the protocol of a story or a link a moment after it is open. `working.whole` is the full
  // code that it has.
  await waitUntil(workshop, () => workshop.working.whole === (connection.view?.config.protocol?.script.code ?? ""));
  const { source, text } = workshop;
  if (!source) return;
  // Shows a line in the editor, if the page has one.
  const reveal = (line: number) =>
    workspace.renderRoot.querySelector<EditorPane>("sb-editor-pane")?.editor?.reveal(line);
  switch (word) {
    case "find":
      // This searches for a counterexample, and shows it.
      return workshop.find();
    case "show": {
      const [part = ""] = quotedArguments(rest, SHOW, `show "const acceptor"`);
      if (text.includes(part)) return reveal(lineAt(text, text.indexOf(part)));
      // If only the original program has the text, the reader has edited it away. That is no error.
      if (source.code.includes(part)) return;
      throw new Error(`“${cut(part, 60)}” is not in the program.`);
    }
    case "change": {
      const [from = "", to = ""] = quotedArguments(rest, CHANGE, `change "acceptor = disk" to "acceptor = memory"`);
      // `source.changes` are the edits that come with the protocol. Any other edit would run a stranger's code without
      // consent.
      if (needsConsent(host.element) && !source.changes.some((known) => known.from === from && known.to === to))
        throw new Error(
          "This cluster asks before it runs code, so a command can make only the changes of “Change one thing”.",
        );
      // `toggled` returns the text with the change, and its line. `isMade` is true if the editor's text has the change
      // already.
      const next = toggled(source.code, text, { from, to });
      if (!next) throw new Error(whyUnchanged(text, from, source.code));
      if (!next.isMade) {
        workshop.set({ text: next.text });
        await waitUntilRun(workshop);
      }
      reveal(next.line);
      connection.autoPause();
      await connection.seek(0, 0);
      return playback.play();
    }
    case "restore":
      workshop.replace(source.code);
      await waitUntilRun(workshop);
  }
  // `restore` ends as `rerun` does.
  // `open` plays the editor's text, with the reader's changes, from the start.
  await workshop.open(source);
  playback.play();
}

/**
 * Returns the texts in quotes that follow a command's word. Throws an error with the `example` if they do not have the
 * `form`.
 */
function quotedArguments(rest: string, form: RegExp, example: string): string[] {
  try {
    const quoted = form.exec(rest)?.slice(1) ?? [];
    const texts = quoted.map((one) => (one.startsWith("'") ? one.slice(1, -1) : (JSON.parse(one) as string)));
    if (texts[0]) return texts;
  } catch {
    // A wrong escape gets the same answer.
  }
  throw new Error(`Write this command as in: ${example}. Single quotes work too.`);
}

/** Says why `from` cannot be replaced in the editor's `text`, which began as `original`. */
function whyUnchanged(text: string, from: string, original: string): string {
  const quote = `“${cut(from, 60)}”`;
  if (text.includes(from)) return `${quote} occurs more than once in the program: quote more of its line.`;
  const advice = original.includes(from) ? " any more. “Restore the original” brings it back" : "";
  return `${quote} is not in the program${advice}.`;
}

/** Waits until the stage runs the editor's new text. Throws if it cannot run. */
async function waitUntilRun(workshop: Workshop): Promise<void> {
  // The workshop tries each new text, and `isPending` is true until it has. An error in "loading" means that the text
  // cannot run.
  await waitUntil(workshop, () => !workshop.isPending);
  if (workshop.mistake?.where === "loading") throw refusal(workshop.mistake);
}

/**
 * Resolves as soon as `condition` returns true. It is asked at once and after each change of the workshop, with no
 * timeout.
 */
function waitUntil(workshop: Workshop, condition: () => boolean): Promise<void> {
  return new Promise((done) => {
    if (condition()) return done();
    // `redraws` expects a Lit element. This stand-in receives the workshop's changes as calls of `requestUpdate`.
    const controllers: ReactiveController[] = [];
    workshop.redraws({
      addController(controller) {
        controllers.push(controller);
        controller.hostConnected?.();
      },
      removeController() {},
      requestUpdate() {
        if (!condition()) return;
        for (const controller of controllers) controller.hostDisconnected?.();
        done();
      },
      updateComplete: Promise.resolve(true),
    });
  });
}

// The story that the visitor writes. There is one, and this browser keeps it.

import type { ScriptProblem } from "splitbrain";
import { store, stored } from "../dom/storage.js";
import { type Connection, Handled } from "../engine/connection.js";
import { extras } from "../engine/extras.js";
import { errorText, sentence } from "../text/format.js";
import { openStory } from "./contents.js";
import { listedAs } from "./linked.js";

const KEY = "splitbrain-story";
const TITLE = "My story";

class Draft {
  text = stored(KEY) ?? "";
  /** An error in the text, at its line if it has one. */
  problem: ScriptProblem | null = null;
  busy = false;
  /** True until a text that was just written has been brought into view. */
  isNew = false;
  /** Called whenever any of this changed. */
  changed: () => void = () => {};

  /** Replaces the story's text, clears its error, and saves the text in local storage. */
  set(text: string): void {
    this.text = text;
    this.problem = null;
    store(KEY, text);
    this.changed();
  }

  /** Puts another text in the place of this one. */
  replace(text: string, connection: Connection): void {
    if (this.text) connection.say("Ctrl Z in the editor brings back the story that was there.");
    this.set(text);
  }

  /** Writes the run on the stage as a story, up to this moment. */
  async write(connection: Connection): Promise<void> {
    connection.pause();
    await this.working(async () => {
      const text = await extras.writeStory(await connection.script(), TITLE);
      this.isNew = true;
      this.replace(text, connection);
    });
  }

  /** Opens the text as a story and runs it. An error is stored in `problem`. */
  async run(connection: Connection): Promise<void> {
    await this.working(() => openStory(connection, listedAs(this.text)));
  }

  /** Does something with the text, one thing at a time, and shows an error at its line. */
  async working(work: () => Promise<void>): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.problem = null;
    this.changed();
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Handled)) this.fail(errorText(error));
    } finally {
      this.busy = false;
      this.changed();
    }
  }

  /** Shows an error of the scenario language, which begins with its line: `line 4: …`. */
  fail(message: string): void {
    const found = /^line (\d+): (.*)$/s.exec(message);
    this.problem = { line: found ? Number(found[1]) : null, column: null, message: sentence(found?.[2] ?? message) };
    this.changed();
  }
}

export const draft = new Draft();

// Starts and ends the presentation, on the whole screen if the browser allows it, else in the whole window.

import { html, nothing } from "lit";
import { tracked } from "../../engine/clock.js";
import type { Selection } from "../../model/selection.js";
import type { Theme } from "../../ui/style/palette.js";
import { Controller, redraws } from "./controller.js";

export class Presenter extends Controller {
  @redraws isOn = false;

  set(on: boolean): void {
    const { workspace } = this;
    if (on === this.isOn || !workspace.connection.view) return;
    this.isOn = on;
    if (on) {
      void workspace.requestFullscreen?.().catch(() => {});
      tracked(import("../../features/presentation/present.js")).catch((error: unknown) => {
        this.set(false);
        workspace.connection.showError(error);
      });
    } else if (workspace.matches(":fullscreen")) void document.exitFullscreen();
  }

  /** Ends the presentation when the browser leaves full-screen mode. The page gets no key event for that Escape. */
  readonly onFullscreenChange = () => {
    if (!this.workspace.matches(":fullscreen")) this.set(false);
  };

  draw(theme: Theme) {
    const { connection, selection, scenes } = this.workspace;
    if (!connection.view || !this.isOn) return nothing;
    return html`<sb-present .connection=${connection} .view=${connection.view} .selected=${selection.selected} .theme=${theme}
      .showsJob=${scenes.isAboutJob && scenes.shown !== "ring"}
      @sb-select=${(event: CustomEvent<Selection>) => selection.select(event.detail)} @sb-close=${() => this.set(false)}></sb-present>`;
  }
}

// The workshop of protocols as a person uses it.

import type { Locator, Page } from "playwright-core";
import { Lab, until } from "./lab.js";

export class Workshop extends Lab {
  /** Waits for the editor. */
  static async of(page: Page): Promise<Workshop> {
    const workshop = new Workshop(page);
    await workshop.editor.waitFor();
    return workshop;
  }

  get editor(): Locator {
    return this.page.getByRole("textbox", { name: /^Program: / });
  }

  /** The line below the editor that says what has become of the text. */
  get status(): Locator {
    return this.page.getByRole("region", { name: "Program" }).getByRole("status");
  }

  get properties(): Locator {
    return this.page.getByRole("group", { name: "Properties" });
  }

  /** Waits until a node has this label under it. */
  async labelled(node: string, label: string): Promise<void> {
    await this.server(node).filter({ hasText: label }).waitFor();
  }

  /** Takes one step, and waits until the page shows it. The panel Steps must list all steps. */
  async stepOnce(): Promise<void> {
    const current = () =>
      this.page.locator("[aria-current=step]").evaluateAll((all) => all[0]?.getAttribute("data-step"));
    const before = await current();
    await this.button("Step").click();
    await until(current, (step) => step !== before, "a step is taken");
  }

  /** Types a text in place of all that is in the editor. */
  async write(text: string): Promise<void> {
    await this.editor.focus();
    await this.page.keyboard.press("ControlOrMeta+a");
    await this.page.keyboard.press("Delete");
    await this.page.keyboard.insertText(text);
  }

  /** Chooses an entry of the menu by its title, and waits until it is in the editor. */
  async choose(title: string): Promise<void> {
    await this.page.getByTitle(/^Choose a protocol/).click();
    const menu = this.page.getByRole("dialog", { name: "Choose a protocol" });
    await menu
      .getByRole("button")
      .filter({ has: this.page.getByText(title, { exact: true }) })
      .click();
    await this.page.getByRole("textbox", { name: `Program: ${title}`, exact: true }).waitFor();
  }

  /** Makes the first change that the example offers, or takes it back. */
  async change(button: "Make this change" | "Undo this change" = "Make this change"): Promise<void> {
    await this.button("Change one thing…").click();
    await this.button(button).first().click();
  }

  /**
   * Searches, and returns the violated properties and the number of actions of the counterexample. Throws if none is
   * found.
   */
  async search(): Promise<{ broken: string[]; acts: number }> {
    await this.button("Find a counterexample").click();
    const end = this.properties.getByText(/^\s*(Found in|No failure|Cannot tell)/).or(this.page.getByRole("alert"));
    const text = (await end.first().textContent({ timeout: 120_000 })) ?? "";
    const acts = /Shrunk to (\d+) action/.exec(text)?.[1];
    if (acts === undefined) throw new Error(text);
    await this.broken.first().waitFor();
    return { broken: await this.broken.locator("strong").allTextContents(), acts: Number(acts) };
  }

  /** The properties that are violated at the moment shown. */
  get broken(): Locator {
    return this.properties.getByRole("listitem").filter({ has: this.page.getByRole("img", { name: "violated" }) });
  }
}

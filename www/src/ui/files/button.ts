// A button that opens the browser's file chooser. The file input is hidden, because it cannot be styled like the other
// buttons.

import { html, nothing, type TemplateResult } from "lit";

interface FileButton {
  readonly label: string;
  readonly title?: string;
  readonly style?: string;
  /** The accessible name of the file input. */
  readonly name: string;
  readonly accept?: string;
  readonly chooses?: "files" | "folder";
}

const openChooser = ({ currentTarget }: Event) =>
  ((currentTarget as Element).nextElementSibling as HTMLElement).click();

export function drawFileButton(button: FileButton, onChange: (event: Event) => unknown): TemplateResult {
  const { label, title, style, name, accept, chooses } = button;
  return html`<button class=${style ?? nothing} title=${title ?? nothing} @click=${openChooser}>${label}</button>
    <input type="file" hidden aria-label=${name} accept=${accept ?? nothing} ?multiple=${chooses === "files"}
      ?webkitdirectory=${chooses === "folder"} @change=${onChange} />`;
}

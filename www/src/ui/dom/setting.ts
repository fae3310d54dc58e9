// Leads the user to one field of a form.

/** Unfolds, shows and focuses the field in the label whose `data-setting` is `name`, if the form has it. */
export function focusSetting(form: ParentNode, name: string): void {
  const label = form.querySelector(`[data-setting="${name}"]`);
  if (!label) return;

  label.closest("details")?.setAttribute("open", "");
  label.scrollIntoView({ block: "center" });
  const field = label.querySelector<HTMLElement>("input, select");
  field?.focus({ preventScroll: true });
  if (field instanceof HTMLInputElement) field.select();
}

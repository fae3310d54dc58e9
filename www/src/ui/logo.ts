import { html } from "lit";

export const LOGO = html`<span class="logo">split<b>/</b>brain</span>`;

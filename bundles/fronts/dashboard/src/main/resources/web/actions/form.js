// A button with a dialog, for actions that have no plan.

import { fromBytes } from '../api.js';
import { html, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { InCluster } from '../ui/cluster-name.js';
import { bytes } from '../ui/format.js';
import { announceChange } from '../ui/live.js';
import { Pending } from '../ui/page.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';
import { DialogButton } from './action.js';

/**
 * @typedef {object} Props
 * @property {string} label of the button, and of the confirmation
 * @property {string} [subject]
 * @property {string} [explanation]
 * @property {(form: FormData) => Promise<unknown>} [submit] without it, the dialog only informs; a text as its result is shown
 * @property {boolean} [danger]
 * @property {unknown} [children] the fields
 */

/** In base64 this fits into one frame of the WebSocket. */
const LARGEST_UPLOAD = 2 << 20;

/** @param {Props & import('./action.js').ButtonProps} props */
export const FormAction = (props) => html`<${DialogButton} ...${props} Content=${Form} />`;

/** @param {Props & {onClose: () => void}} props */
function Form({ label, subject, explanation, submit, danger, children, onClose }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [{ busy, error, result }, setState] = useState(
    /** @type {{busy?: boolean, error?: Error, result?: string}} */ ({}),
  );
  const close = () => dialog.current?.close();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  function submitted(/** @type {Event & {currentTarget: HTMLFormElement}} */ event) {
    event.preventDefault();
    setState({ busy: true });
    submit?.(new FormData(event.currentTarget))
      .then(
        (result) => (typeof result === 'string' ? setState({ result }) : close()),
        (error) => setState({ error }),
      )
      .then(announceChange);
  }
  return html`
    <dialog class="small" ref=${dialog} aria-labelledby="action-title" onClose=${onClose}>
      <form onSubmit=${submitted} autocomplete="off">
        <div>
          <h2 id="action-title">${label}${subject && html`: <${Text} value=${subject} limit=${120} />`}<${InCluster} /></h2>
          ${explanation && html`<p class="muted">${explanation}</p>`}
        </div>
        ${children}
        ${error && html`<${Pending} error=${error} />`}
        ${result && html`<${Notice} tone="good">${result}<//>`}
        <footer>
          <button type="button" onClick=${close}>${submit && !result ? 'Cancel' : 'Close'}</button>
          ${submit && !result && html`<button class=${danger ? 'danger' : 'primary'} disabled=${busy}>${label}</button>`}
        </footer>
      </form>
    </dialog>`;
}

/** Further properties become attributes. @param {{label: string, hint?: string, rows?: number}} props rows: for several lines */
export const Field = ({ label, hint, ...attributes }) => html`
  <label class="field">
    ${label}
    <${attributes.rows ? 'textarea' : 'input'} spellcheck=${false} autocapitalize="off" ...${attributes} />
    ${hint && html`<small class="muted"><${Text} value=${hint} /></small>`}
  </label>`;

/** The fields of a form that has only texts. @param {FormData} form */
export const texts = (form) => /** @type {Record<string, string>} */ (Object.fromEntries(form));

/** The entries of a list with commas or spaces. @param {string} text */
export const entries = (text) => text.split(/[\s,]+/).filter(Boolean);

/** @param {Blob[]} files */
export function checkSize(files) {
  if (files.reduce((sum, file) => sum + file.size, 0) > LARGEST_UPLOAD)
    throw new Error(`A page uploads at most ${bytes(LARGEST_UPLOAD)} at once.`);
}

/** @param {Blob} file @returns {Promise<string>} the value of a `bytes` field */
export async function encoded(file) {
  checkSize([file]);
  return fromBytes(new Uint8Array(await file.arrayBuffer()));
}

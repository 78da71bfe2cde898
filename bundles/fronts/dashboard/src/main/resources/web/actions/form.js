// A button with a dialog, for actions that have no plan.

import { fromBytes } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { InCluster } from '../ui/cluster-name.js';
import { bytes } from '../ui/format.js';
import { announceChange } from '../ui/live.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';
import { DialogButton } from './action.js';
import { Failure, failureText, useDialog } from './dialog.js';
import { useFormDraft } from './drafts.js';

/**
 * @typedef {object} Props
 * @property {string} label of the button, and of the confirmation
 * @property {string} [subject]
 * @property {string} [explanation]
 * @property {(form: FormData) => unknown} [submit] without it, the dialog only informs; a text as its result is shown
 * @property {boolean} [danger]
 * @property {unknown} [children] the fields
 * @property {unknown} [basis] the object whose values the fields show; it is kept with their draft
 */

/** In base64 this fits into one frame of the WebSocket. */
const LARGEST_UPLOAD = 2 << 20;

/** @param {Props & import('./action.js').ButtonProps} props */
export const FormAction = (props) => html`<${DialogButton} ...${props} Content=${Form} />`;

/** @param {{label: string, subject?: string}} props */
export const draftKey = ({ label, subject = '' }) => `form ${label} ${subject}`;

/** @param {Props & {onClose: () => void}} props */
export function Form({ label, subject, explanation, submit, danger, children, basis, onClose }) {
  const { attributes, ref, busy, run, close } = useDialog(onClose);
  const draft = useFormDraft(draftKey({ label, subject }), ref, basis);
  function cancel() {
    draft.discard();
    close();
  }
  const [{ failure, result }, setState] = useState(/** @type {{failure?: string, result?: string}} */ ({}));
  function submitted(/** @type {Event & {currentTarget: HTMLFormElement}} */ event) {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    setState({});
    run(async () => {
      try {
        const result = await submit?.(form);
        draft.discard();
        if (typeof result !== 'string') return true;
        setState({ result });
      } catch (error) {
        setState({ failure: failureText(error) });
      } finally {
        announceChange();
      }
      return false;
    });
  }
  return html`
    <dialog class="small" ...${attributes} aria-labelledby="action-title">
      <form onSubmit=${submitted} onInput=${draft.save} autocomplete="off">
        <div>
          <h2 id="action-title">${label}${subject && html`: <${Text} value=${subject} limit=${120} />`}<${InCluster} /></h2>
          ${explanation && html`<p class="muted">${explanation}</p>`}
        </div>
        ${children}
        <${Failure} text=${failure} />
        ${result && html`<${Notice} tone="good">${result}<//>`}
        <footer>
          <button type="button" onClick=${cancel}>${submit && !result ? 'Cancel' : 'Close'}</button>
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
    throw new Error(
      `The upload is larger than ${bytes(LARGEST_UPLOAD)}, the dashboard's limit. Use the osmia command for larger files.`,
    );
}

/** @param {Blob} file @returns {Promise<string>} the value of a `bytes` field */
export async function encoded(file) {
  checkSize([file]);
  return fromBytes(new Uint8Array(await file.arrayBuffer()));
}

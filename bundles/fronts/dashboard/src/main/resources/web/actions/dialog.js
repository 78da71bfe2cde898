// What all dialogs with a submit button have in common: no error of a change is lost.
import { Unanswered } from '../api.js';
import { html, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';

/** A modal dialog. If the user closes it during a change, it opens again when it has something to report. @param {() => void} onClose */
export function useDialog(onClose) {
  const ref = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const running = useRef(false);
  const [busy, setBusy] = useState(false);
  useLayoutEffect(() => ref.current?.showModal(), []);

  /** @param {() => Promise<boolean>} change resolves to whether the dialog is finished; reports its own errors */
  async function run(change) {
    running.current = true;
    setBusy(true);
    const finished = await change();
    running.current = false;
    if (finished) {
      ref.current?.close();
      return onClose();
    }
    setBusy(false);
    if (ref.current?.open === false) ref.current.showModal();
  }
  const closed = () => running.current || ref.current?.open || onClose();
  return { attributes: { ref, onClose: closed }, ref, busy, run, close: () => ref.current?.close() };
}

/** The message for an error of a change. @param {unknown} error */
export function failureText(error) {
  if (error instanceof Unanswered) return `${error.message} The change may have been made. Check before you repeat it.`;
  return (error instanceof Error && error.message) || `The action failed: ${error}`;
}

/** An error that scrolls into view, since a form may be longer than its dialog. @param {{text?: string}} props */
export function Failure({ text }) {
  const ref = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    ref.current?.scrollIntoView({ block: 'center' });
  }, [text]);
  return text && html`<div ref=${ref}><${Notice} tone="bad"><${Text} value=${text} limit=${1000} /><//></div>`;
}

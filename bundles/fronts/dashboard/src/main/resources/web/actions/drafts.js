// The input of a form outlasts Escape and a visit to another page. It may contain passwords, so it is kept only in memory.
import { connection } from '../api.js';
import { useLayoutEffect, useState } from '../lib/preact.js';

/** @type {Map<string, object>} */
const drafts = new Map();

addEventListener('beforeunload', (event) => {
  if (drafts.size && connection().state !== 'refused') event.preventDefault();
});

/**
 * @template {object} T
 * @param {string} key names the form @param {T} initial
 * @param {(values: T) => boolean} isEdited whether the values have input to keep
 * @returns {{values: T, edited: boolean, change: (values: Partial<T>) => void, discard: () => void}}
 */
export function useDraft(key, initial, isEdited) {
  const [values, setValues] = useState(/** @type {T | undefined} */ (drafts.get(key)) ?? initial);
  function change(/** @type {Partial<T>} */ changed) {
    setValues((old) => {
      const next = { ...old, ...changed };
      if (isEdited(next)) drafts.set(key, next);
      else drafts.delete(key);
      return next;
    });
  }
  function discard() {
    drafts.delete(key);
    setValues(initial);
  }
  return { values, edited: isEdited(values), change, discard };
}

/**
 * @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Control
 * @typedef {{fields: Record<string, string | boolean | File[]>, basis?: unknown}} FormDraft the edited fields, by name
 */

/** The object whose values the form showed when its input was typed. @param {string} key */
export const basisOf = (key) => /** @type {FormDraft | undefined} */ (drafts.get(key))?.basis;

/**
 * The draft of a dialog whose fields have names, and keep their own values.
 * @param {string} key @param {{current: HTMLElement | null}} dialog @param {unknown} [basis] see {@link basisOf}
 */
export function useFormDraft(key, dialog, basis) {
  const controls = () => /** @type {Control[]} */ ([...(dialog.current?.querySelectorAll('[name]') ?? [])]);
  function restore() {
    const { fields = {} } = /** @type {FormDraft | undefined} */ (drafts.get(key)) ?? {};
    for (const control of controls()) if (Object.hasOwn(fields, control.name)) fill(control, fields[control.name]);
  }
  useLayoutEffect(() => {
    restore();
    // The options of a list may arrive later.
    const observer = new MutationObserver(restore);
    for (const list of dialog.current?.querySelectorAll('select') ?? []) observer.observe(list, { childList: true });
    return () => observer.disconnect();
  }, []);
  function save() {
    const edited = controls().filter(isEdited);
    const fields = Object.fromEntries(edited.map((control) => [control.name, content(control)]));
    if (edited.length) drafts.set(key, { fields, basis });
    else drafts.delete(key);
  }
  return { save, discard: () => drafts.delete(key) };
}

/** @param {Control} control */
function isEdited(control) {
  if (control instanceof HTMLSelectElement) return control.selectedIndex > 0;
  if (control instanceof HTMLInputElement && control.type === 'checkbox')
    return control.checked !== control.defaultChecked;
  return control.value !== control.defaultValue;
}

/** @param {Control} control */
function content(control) {
  if (!(control instanceof HTMLInputElement)) return control.value;
  if (control.files) return [...control.files];
  return control.type === 'checkbox' ? control.checked : control.value;
}

/** @param {Control} control @param {FormDraft['fields'][string]} value */
function fill(control, value) {
  if (typeof value === 'string') Object.assign(control, { value });
  else if (typeof value === 'boolean') Object.assign(control, { checked: value });
  else {
    const chosen = new DataTransfer();
    for (const file of value) chosen.items.add(file);
    Object.assign(control, { files: chosen.files });
  }
}

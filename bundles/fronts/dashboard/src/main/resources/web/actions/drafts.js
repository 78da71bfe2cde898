// The input of a form outlasts a visit to another page. It may contain passwords, so it is kept only in memory.
import { connection } from '../api.js';
import { useState } from '../lib/preact.js';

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

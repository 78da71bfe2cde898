// Addresses have the form #/services/ID/logs?find=error, so a filter or a tab can be bookmarked.
import { useEffect, useState } from '../lib/preact.js';

/** @param {...string} parts */
export const href = (...parts) => `#/${parts.map(encodeURIComponent).join('/')}`;

/** @param {...string} parts */
export const go = (...parts) => location.assign(href(...parts));

function current() {
  const [path = '', query = ''] = location.hash.replace(/^#\/?/, '').split('?');
  return { parts: path.split('/').filter(Boolean).map(decode), path, query: new URLSearchParams(query) };
}

/** @param {string} part */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** The present address; the component is drawn again when it changes. */
export function useRoute() {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const changed = () => setHash(location.hash);
    addEventListener('hashchange', changed);
    changed();
    return () => removeEventListener('hashchange', changed);
  }, []);
  return current();
}

/**
 * A parameter of the address as state. A change makes no entry in the browser's history.
 * @param {string} name
 * @returns {[string, (value: string) => void]}
 */
export function useParameter(name) {
  /** @param {string} value */
  function set(value) {
    const { path, query } = current();
    if (value) query.set(name, value);
    else query.delete(name);
    location.replace(`#/${path}${query.size ? `?${query}` : ''}`);
  }
  return [useRoute().query.get(name) ?? '', set];
}

/** Replaces the name of an object in the address by its id, once that is known. @param {string | undefined} id */
export function useRedirect(id) {
  useEffect(() => {
    if (id) location.replace(location.hash.replace(/(?<=^#\/?\w+\/)[^/?]+/, id));
  }, [id]);
}

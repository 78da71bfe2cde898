// A form changes only what its user has changed. It may have been open for long, so it never writes back the values that it has shown.

/**
 * One value of a form.
 * @template T
 * @typedef {object} Part
 * @property {string} name for messages, such as "the ports"
 * @property {(object: T) => unknown} get the value as the form holds it
 * @property {(object: T, value: any) => unknown} set throws an error for the user if the value is invalid
 * @property {(initial: any, mine: any, theirs: any) => unknown} [merge] for a list whose entries can be changed separately
 */

/** @param {unknown} one @param {unknown} other */
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @param {string} name */
export const conflict = (name) =>
  new Error(
    `Someone else changed ${name} while this form was open. Undo your edit there, or cancel and open the form again to see the new value.`,
  );

/**
 * Writes the edited values into the newest state of an object. Throws if that would overwrite a change by someone else.
 * @template T
 * @param {Part<T>[]} parts @param {T} shown the object when the form was opened @param {unknown[]} values one for each part
 * @param {T} current is changed
 */
export function applyEdits(parts, shown, values, current) {
  for (const [index, part] of parts.entries()) {
    const [initial, value, stored] = [part.get(shown), values[index], part.get(current)];
    if (same(value, initial) || same(value, stored)) continue;
    if (same(stored, initial)) part.set(current, value);
    else if (part.merge) part.set(current, part.merge(initial, value, stored));
    else throw conflict(part.name);
  }
}

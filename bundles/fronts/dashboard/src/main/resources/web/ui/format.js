// Numbers, sizes and times as text. Protocol buffers write 64-bit numbers as strings and leave out zeros.

/** @typedef {number | string | undefined} Amount */

const WHOLE = new Intl.NumberFormat('en');
const SHORT = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });
const FINE = new Intl.NumberFormat('en', { maximumFractionDigits: 2 });
const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** @param {Amount} amount */
export const number = (amount) => Number(amount ?? 0);

/** @param {Amount} amount */
export const count = (amount) => WHOLE.format(number(amount));

/** @param {Amount} amount @param {string} noun in the singular */
export const counted = (amount, noun) => `${count(amount)} ${noun}${number(amount) === 1 ? '' : 's'}`;

/** @param {Amount} amount */
export function bytes(amount) {
  const power = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, number(amount))) / 10));
  return `${SHORT.format(number(amount) / 1024 ** power)} ${UNITS[power]}`;
}

/** @param {Amount} nanoCpus */
export const cores = (nanoCpus) =>
  `${FINE.format(number(nanoCpus) / 1e9)} ${number(nanoCpus) === 1e9 ? 'core' : 'cores'}`;

/** @param {Amount} part @param {Amount} whole */
export const percent = (part, whole) => `${number(whole) ? Math.round((100 * number(part)) / number(whole)) : 0} %`;

/** A length of time in its largest unit. @param {number} millis */
export function span(millis) {
  const seconds = Math.floor(Math.abs(millis) / 1000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} days`;
}

/** @param {string} time */
export const clock = (time) => new Date(time).toLocaleTimeString('en-GB');

/** The constant ROLLBACK_PAUSED as "rollback paused". @param {string} constant */
export const words = (constant) => constant.toLowerCase().replaceAll('_', ' ');

/** An image without its digest. @param {string | undefined} image */
export const imageName = (image) => (image ?? '').replace(/@sha256:[0-9a-f]+$/, '');

/** As it would be typed in a shell. @param {{command: string[], args: string[]}} [container] */
export const commandLine = (container) =>
  [...(container?.command ?? []), ...(container?.args ?? [])]
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');

/** Orders names as people do: web-2 before web-10. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;

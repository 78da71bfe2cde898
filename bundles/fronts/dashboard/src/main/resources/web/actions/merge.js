// A three-way merge of texts, by lines.

/** @typedef {{start: number, end: number, lines: string[]}} Hunk replaces the lines of the base from `start` to before `end` */

/** Beyond this size of the comparison table, all between the first and the last changed line is one hunk. */
const MOST_CELLS = 16_000_000;

/**
 * Adds the changes from `base` to `theirs` to my text, except for those that overlap my own changes.
 * @param {string} base @param {string} mine @param {string} theirs
 * @returns {{text: string, base: string, conflicts: {removed: string[], added: string[]}[]}}
 *   base: with the same changes added, so that the next merge finds the conflicts again
 */
export function merge(base, mine, theirs) {
  const lines = base.split('\n');
  const own = hunks(lines, mine.split('\n'));
  const {
    common = [],
    conflicting = [],
    separate = [],
  } = Object.groupBy(hunks(lines, theirs.split('\n')), (hunk) => {
    if (own.some((other) => JSON.stringify(other) === JSON.stringify(hunk))) return 'common';
    return own.some((other) => overlap(hunk, other)) ? 'conflicting' : 'separate';
  });
  return {
    text: patched(lines, [...own, ...separate]),
    base: patched(lines, [...common, ...separate]),
    conflicts: conflicting.map((hunk) => ({ removed: lines.slice(hunk.start, hunk.end), added: hunk.lines })),
  };
}

/** Two insertions at one place overlap too. @param {Hunk} a @param {Hunk} b */
const overlap = (a, b) => (a.start < b.end && b.start < a.end) || (a.start === b.start && a.end === b.end);

/** @param {string[]} base @param {Hunk[]} changes they do not overlap */
function patched(base, changes) {
  const parts = [];
  let at = 0;
  for (const { start, end, lines } of changes.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    parts.push(base.slice(at, start), lines);
    at = end;
  }
  return [...parts, base.slice(at)].flat().join('\n');
}

/** @param {string[]} base @param {string[]} changed @returns {Hunk[]} */
function hunks(base, changed) {
  const found = [];
  let [start, from] = [0, 0];
  for (const [end, to] of [...commonLines(base, changed), [base.length, changed.length]]) {
    if (end > start || to > from) found.push({ start, end, lines: changed.slice(from, to) });
    [start, from] = [end + 1, to + 1];
  }
  return found;
}

/** The positions in both lists of a longest common subsequence. @param {string[]} a @param {string[]} b */
function commonLines(a, b) {
  const most = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < most && a[head] === b[head]) head++;
  while (head + tail < most && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  const middle = search(a.slice(head, a.length - tail), b.slice(head, b.length - tail));
  return [
    ...Array.from({ length: head }, (_, n) => [n, n]),
    ...middle.map(([i, k]) => [head + i, head + k]),
    ...Array.from({ length: tail }, (_, n) => [a.length - tail + n, b.length - tail + n]),
  ];
}

/** As {@link commonLines}, by dynamic programming. @param {string[]} a @param {string[]} b */
function search(a, b) {
  if (a.length * b.length > MOST_CELLS) return [];
  const lengths = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let k = b.length - 1; k >= 0; k--) {
      lengths[i][k] = a[i] === b[k] ? lengths[i + 1][k + 1] + 1 : Math.max(lengths[i + 1][k], lengths[i][k + 1]);
    }
  }
  const pairs = [];
  for (let i = 0, k = 0; i < a.length && k < b.length;) {
    if (a[i] === b[k]) pairs.push([i++, k++]);
    else if (lengths[i + 1][k] >= lengths[i][k + 1]) i++;
    else k++;
  }
  return pairs;
}

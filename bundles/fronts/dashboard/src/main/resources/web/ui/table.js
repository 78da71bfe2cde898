import { html, useEffect, useState } from '../lib/preact.js';
import { sorted } from './sorting.js';
import { Text, visible } from './text.js';
import { useWindow } from './window.js';

// As the height of a cell in parts.css.
const ROW_HEIGHT = 34;

/**
 * @template T
 * @typedef {object} Column
 * @property {string} name
 * @property {(row: T) => unknown} cell a string counts as users' text
 * @property {string} [width] such as "20%"; the other columns share the rest
 * @property {'medium' | 'wide' | 'widest'} [from] the narrowest screen that shows the column
 * @property {boolean} [number]
 * @property {boolean} [actions] it has buttons, and no visible name
 * @property {((row: T) => string | number) | false} [key] sorts the rows; by default the text of the cell does
 */

/** @param {{from?: string, number?: boolean, actions?: boolean}} column */
const classes = (column) =>
  `${column.from ? `from-${column.from}` : ''} ${column.number || column.actions ? 'number' : ''}`;

/**
 * A table that draws only the rows near the screen. If the manager has the rows, `rows` are those from `offset` on, of `total`,
 * `onRange` asks for others, and `onOrder` for another order.
 * @template {object} T
 * @param {{label: string, columns: Column<T>[], rows: T[], offset?: number, total?: number,
 *   onRange?: (range: {offset: number, limit: number}) => void, onOrder?: (column: Column<T>, descending: boolean) => void}} props
 */
export function Table({ label, columns, rows, offset = 0, total = rows.length, onRange, onOrder }) {
  const { ref, from, to } = useWindow();
  const wanted = { offset: Math.floor(from / ROW_HEIGHT), limit: Math.ceil((to - from) / ROW_HEIGHT) };
  useEffect(() => onRange?.(wanted), [wanted.offset, wanted.limit, total]);
  const first = Math.min(total, Math.max(offset, wanted.offset));
  const [order, setOrder] = useState({ name: '', descending: false });
  const by = columns.find((column) => column.name === order.name);
  function heading(/** @type {Column<T>} */ column) {
    const { name } = column;
    function sort() {
      const descending = column === by && !order.descending;
      setOrder({ name, descending });
      onOrder?.(column, descending);
    }
    const title =
      total > 1 && column.key !== false
        ? html`<button aria-label="Sort by ${name}" onClick=${sort}>${name}</button>`
        : name;
    return html`
      <th scope="col" class=${classes(column)} style=${{ width: column.width }}
        aria-sort=${column === by ? (order.descending ? 'descending' : 'ascending') : undefined}>
        ${column.actions ? html`<span class="unseen">${name}</span>` : title}
      </th>`;
  }
  const shown = (by && !onOrder ? sorted(rows, by, order.descending) : rows).slice(
    first - offset,
    Math.max(0, wanted.offset + wanted.limit - offset),
  );
  const gap = (/** @type {number} */ size) =>
    size > 0 && html`<tr class="gap" aria-hidden="true" style=${{ height: `${size * ROW_HEIGHT}px` }}><td /></tr>`;
  return html`
    <div class="table" ref=${ref}>
      <table aria-label=${label} aria-rowcount=${total + 1}>
        <thead>
          <tr aria-rowindex="1">
            ${columns.map(heading)}
          </tr>
        </thead>
        <tbody>
          ${gap(first)}
          ${shown.map(
            (row, index) => html`
              <tr key=${'id' in row ? row.id : first + index} aria-rowindex=${first + index + 2}>
                ${columns.map((column) => cell(column, row))}
              </tr>`,
          )}
          ${gap(total - first - shown.length)}
        </tbody>
      </table>
    </div>`;
}

/** @template T @param {Column<T>} column @param {T} row */
function cell(column, row) {
  const value = column.cell(row);
  return typeof value === 'string'
    ? html`<td class=${classes(column)} title=${value.length > 20 ? visible(value) : undefined}><${Text} value=${value} /></td>`
    : html`<td class=${classes(column)}>${value}</td>`;
}

/**
 * A short table whose texts wrap and are never cut. In a narrow window each row becomes a block.
 * @template T @param {{label: string, columns: Column<T>[], rows: T[]}} props
 */
export const WrappingTable = ({ label, columns, rows }) => html`
  <div class="table wrapping">
    <table aria-label=${label}>
      <thead><tr>${columns.map(({ name, width }) => html`<th scope="col" style=${{ width }}>${name}</th>`)}</tr></thead>
      <tbody>${rows.map((row) => html`<tr>${columns.map((column) => cell(column, row))}</tr>`)}</tbody>
    </table>
  </div>`;

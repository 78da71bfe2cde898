import { byName } from './format.js';

/** The text of a cell; components such as Text, Time and TaskState have theirs in a property. @param {any} cell @returns {string} */
function textOf(cell) {
  if (Array.isArray(cell)) return cell.map(textOf).join('');
  if (cell?.props) return textOf(cell.props.value ?? cell.props.datetime ?? cell.props.state ?? cell.props.children);
  return cell ? `${cell}` : '';
}

/** @template T @param {T[]} rows @param {import('./table.js').Column<T>} column @param {boolean} descending */
export function sorted(rows, column, descending) {
  const text = (/** @type {T} */ row) => textOf(column.cell(row)).replace(/(?<=\d),(?=\d{3})/g, '');
  return rows
    .map((row) => ({ row, key: (column.key || text)(row) }))
    .sort(
      (a, b) => (descending ? -1 : 1) * (typeof a.key === 'number' ? a.key - Number(b.key) : byName(a.key, `${b.key}`)),
    )
    .map(({ row }) => row);
}

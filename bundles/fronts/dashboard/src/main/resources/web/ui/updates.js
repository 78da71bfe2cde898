// Newer images and commits belong to plugins, so the pages run their commands. Without a plugin, its section is absent.
import { runCommand } from '../api.js';
import { html } from '../lib/preact.js';
import { link } from './links.js';
import { useAnswer } from './live.js';
import { Section } from './page.js';
import { Failures } from './state.js';
import { Table } from './table.js';

/** @typedef {import('./table.js').Column<{words: string[]}>[]} Columns */

const PERIOD_MILLIS = 15000;

/** @param {string} command @param {Record<string, string[]>} values */
function useRows(command, values) {
  const { data } = useAnswer(() => runCommand(command, values), [], PERIOD_MILLIS);
  return (data ?? []).flatMap((output) => output.table?.rows ?? []);
}

/** @type {Columns} */
const IMAGES = [
  { name: 'Service', cell: ({ words }) => link('service', words[0]) },
  { name: 'Image', from: 'medium', cell: ({ words }) => words[1] },
  { name: 'Age', width: '7rem', cell: ({ words }) => words[2] },
  { name: 'Update', from: 'medium', cell: ({ words }) => words[5] },
  { name: 'Newer tags', from: 'medium', cell: ({ words }) => words[6] },
];

/** @param {{services: Wire.ServiceSummary[]}} props */
export function OutdatedImages({ services }) {
  const names = new Set(services.map((service) => service.name));
  const rows = useRows('image outdated', { '--cached': ['true'] }).filter(({ words }) => names.has(words[0]));
  if (!rows.length) return null;
  return html`<${Section} title="Outdated images"><${Table} label="Outdated images" columns=${IMAGES} rows=${rows} /><//>`;
}

/** @type {Columns} */
const COMMITS = [
  { name: 'Stack', cell: ({ words }) => link('stack', words[0]) },
  { name: 'Repository', from: 'wide', cell: ({ words }) => words[1] },
  { name: 'Branch', from: 'wide', width: '8rem', cell: ({ words }) => words[2] },
  { name: 'Commit', width: '8rem', cell: ({ words }) => words[3] },
  { name: 'State', width: '9rem', cell: ({ words }) => words[4] },
  { name: 'Difference', from: 'medium', cell: ({ words }) => words[5] },
];

/** @param {{stack?: string}} props without a stack, all are listed */
export function Commits({ stack }) {
  const rows = useRows('git ls', {}).filter(({ words }) => !stack || words[0] === stack);
  if (!rows.length) return null;
  return html`
    <${Section} title="Git">
      <${Failures} failures=${rows.map(({ words }) => [words[0], words[6]])} />
      <${Table} label="Git" columns=${COMMITS} rows=${rows} />
    <//>`;
}

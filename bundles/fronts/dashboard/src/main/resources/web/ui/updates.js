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
  return rowsOf(data ?? []);
}

/** @param {Wire.Answer<'Commands/RunCommand'>[]} outputs */
const rowsOf = (outputs) => outputs.flatMap((output) => output.table?.rows ?? []);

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

/** Without a stack, all are listed. @param {{stack?: string, problems?: Wire.Concern[]}} props problems: those that the page shows */
export function Commits({ stack, problems = [] }) {
  const rows = useRows('git ls', {}).filter(({ words }) => !stack || words[0] === stack);
  if (!rows.length) return null;
  const reported = problems.some(({ code }) => ['git-commit-failed', 'git-sync-failing'].includes(code));
  return html`
    <${Section} title="Git">
      ${!reported && html`<${Failures} failures=${rows.map(({ words }) => [words[0], words[6]])} />`}
      <${Table} label="Git" columns=${COMMITS} rows=${rows} />
    <//>`;
}

/** Says what will undo a change of one of the stack's services. @param {string} stack empty for none, which needs no warning */
export async function undoWarning(stack) {
  if (!stack) return '';
  const followed = (await runCommand('git ls', {}).then(rowsOf, () => [])).find(({ words }) => words[0] === stack);
  if (!followed)
    return `The next deployment of the stack ${stack} undoes this change. To keep it, also make the change in the Compose file.`;
  const [, repository, branch] = followed.words;
  return `The stack ${stack} is deployed from the branch ${branch} of ${repository}. The next commit that changes the stack undoes this change. To keep it, commit it.`;
}

import { call } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { number } from '../ui/format.js';
import { entries, Field, FormAction, texts } from './form.js';

const CORE = 1e9;
const GIB = 2 ** 30;

/** @param {{first: number, last: number}} range */
export const rangeText = ({ first, last }) => (first === last ? `${first}` : `${first}-${last}`);

/** @param {string} text */
function range(text) {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  if (!first) throw new Error(`Write the ports '${text}' as 8080 or 8000-8099.`);
  return { first: Number(first), last: Number(last) };
}

/** @param {FormData} form */
function save(form) {
  const values = texts(form);
  return call('Teams/SetTeam', {
    version: values.version,
    team: {
      name: values.name,
      stacks: entries(values.stacks || values.name),
      hosts: entries(values.hosts.toLowerCase()),
      ports: entries(values.ports).map(range),
      folders: values.folders.split('\n').filter(Boolean),
      networks: entries(values.networks),
      secrets: entries(values.secrets),
      configs: entries(values.configs),
      maxPriority: Number(values.maxPriority),
      quota: {
        nanoCpus: Math.round(Number(values.cpu) * CORE),
        memoryBytes: Math.round(Number(values.memory) * GIB),
        tasks: Number(values.tasks),
      },
    },
  });
}

export const CreateTeam = () => html`
  <${FormAction} forOperators primary label="Create a team" submit=${save} explanation="The team also gets the existing stacks that match.">
    <${TeamFields} status=${{ version: '0' }} />
  <//>`;

/** @param {{status: Wire.TeamStatus}} props */
export const TeamActions = ({ status }) => html`
  <${FormAction} forOperators label="Change" subject=${status.team.name} submit=${save} explanation="A change applies at once, and stops no task.">
    <${TeamFields} status=${status} />
  <//>
  <${FormAction} forOperators danger label="Remove" subject=${status.team.name} submit=${() => call('Teams/RemoveTeam', { name: status.team.name })}
    explanation="Revoke its certificates too: they would be valid for a new team of this name." />`;

/** Keeps the version that it has shown first, so that a change by somebody else is not overwritten. @param {{status: Wire.TeamStatus}} props */
function TeamFields({ status }) {
  const [{ team, version }] = useState(status);
  const limit = (/** @type {keyof Wire.TeamResources} */ field, unit = 1) => ({
    type: 'number',
    min: 0,
    step: unit === 1 ? 1 : 'any',
    placeholder: 'no limit',
    defaultValue: number(team?.quota?.[field]) / unit || '',
  });
  return html`
    <input type="hidden" name="version" value=${version} />
    <input type="hidden" name="maxPriority" value=${team?.maxPriority ?? 0} />
    <div class="fields">
      <${Field} label="Name" name="name" required readonly=${Boolean(team)} defaultValue=${team?.name} />
      <${Field} label="Stacks" name="stacks" placeholder="shop*" defaultValue=${team?.stacks.join(', ')} />
    </div>
    <div class="fields">
      <${Field} label="Cores" name="cpu" ...${limit('nanoCpus', CORE)} />
      <${Field} label="Memory in GiB" name="memory" ...${limit('memoryBytes', GIB)} />
      <${Field} label="Tasks" name="tasks" ...${limit('tasks')} />
    </div>
    <div class="fields">
      <${Field} label="Hosts" name="hosts" placeholder="*.shop.example.org" defaultValue=${team?.hosts.join(', ')} />
      <${Field} label="Ports" name="ports" placeholder="8000-8099" defaultValue=${team?.ports.map(rangeText).join(', ')} />
    </div>
    <div class="fields">
      <${Field} label="Shared networks" name="networks" defaultValue=${team?.networks.join(', ')} />
      <${Field} label="Shared secrets" name="secrets" defaultValue=${team?.secrets.join(', ')} />
      <${Field} label="Shared configs" name="configs" defaultValue=${team?.configs.join(', ')} />
    </div>
    <${Field} label="Folders" name="folders" rows=${2} hint="For bind mounts, one in each line." defaultValue=${team?.folders.join('\n')} />`;
}

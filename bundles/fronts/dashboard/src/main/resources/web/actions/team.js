import { call } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { number } from '../ui/format.js';
import { DialogButton } from './action.js';
import { basisOf } from './drafts.js';
import { applyEdits } from './edits.js';
import { draftKey, entries, Field, Form, FormAction, texts } from './form.js';

const CORE = 1e9;
const GIB = 2 ** 30;

/** @param {{first: number, last: number}} range */
export const rangeText = ({ first, last }) => (first === last ? `${first}` : `${first}-${last}`);

/** @param {string} text such as "80, 9000 - 9010" */
function ranges(text) {
  return entries(text.replace(/\s*[-–]\s*/g, '-')).map((entry) => {
    const [, first, last = first] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(entry) ?? [];
    if (!first) throw new Error(`'${entry}' is not a port or a port range. Write it as 8080 or 8000-8099.`);
    return { first: Number(first), last: Number(last) };
  });
}

/** @typedef {import('./edits.js').Part<Wire.Team>} Part its value is the text of a field */

/** @param {'stacks' | 'hosts' | 'networks' | 'secrets' | 'configs'} key @param {(text: string) => string[]} parse @returns {Part} */
const list = (key, parse = entries) => ({
  name: `the team's ${key}`,
  get: (team) => team[key].join(', '),
  set: (team, text) => Object.assign(team, { [key]: parse(text) }),
});

/** @param {string} name @param {keyof Wire.TeamResources} field @returns {Part} */
const quota = (name, field, unit = 1) => ({
  name: `the ${name} quota`,
  get: (team) => `${number(team.quota?.[field]) / unit || ''}`,
  set: (team, text) => Object.assign(team, { quota: { ...team.quota, [field]: Math.round(Number(text) * unit) } }),
});

/** By the name of the field. @type {Record<string, Part>} */
const PARTS = {
  stacks: list('stacks'),
  hosts: list('hosts', (text) => entries(text.toLowerCase())),
  networks: list('networks'),
  secrets: list('secrets'),
  configs: list('configs'),
  cpu: quota('CPU', 'nanoCpus', CORE),
  memory: quota('memory', 'memoryBytes', GIB),
  tasks: quota('task', 'tasks'),
  ports: {
    name: "the team's ports",
    get: (team) => team.ports.map(rangeText).join(', '),
    set: (team, text) => Object.assign(team, { ports: ranges(text) }),
  },
  folders: {
    name: "the team's folders",
    get: (team) => team.folders.join('\n'),
    set: (team, text) => Object.assign(team, { folders: text.split('\n').filter(Boolean) }),
  },
  priority: {
    name: 'the highest priority',
    get: (team) => `${team.maxPriority || ''}`,
    set: (team, text) => Object.assign(team, { maxPriority: Number(text) }),
  },
};

/** @type {Wire.Team} */
const NEW_TEAM = {
  name: '',
  stacks: [],
  hosts: [],
  quota: /** @type {Wire.TeamResources} */ ({}),
  folders: [],
  ports: [],
  networks: [],
  maxPriority: 0,
  secrets: [],
  configs: [],
};

/** @param {Wire.Team} shown @param {FormData} form */
async function save(shown, form) {
  const values = texts(form);
  const { team, version } = shown.name
    ? await read(shown.name)
    : { team: { ...NEW_TEAM, name: values.name.trim() }, version: 0 };
  applyEdits(
    Object.values(PARTS),
    shown,
    Object.keys(PARTS).map((key) => values[key]),
    team,
  );
  await call('Teams/SetTeam', { version, team: team.stacks.length ? team : { ...team, stacks: [team.name] } });
}

/** @param {string} name */
async function read(name) {
  const [status] = (await call('Teams/ListTeams', { names: [name] })).teams;
  if (!status) throw new Error(`The team ${name} no longer exists.`);
  return status;
}

export const CreateTeam = () => html`
  <${DialogButton} forOperators primary label="Create a team" Content=${TeamForm} team=${NEW_TEAM}
    explanation="The team owns all stacks whose names match, including existing ones." />`;

/** @param {{status: Wire.TeamStatus}} props */
export const TeamActions = ({ status: { team } }) => html`
  <${DialogButton} forOperators label="Change" subject=${team.name} Content=${TeamForm} team=${team}
    explanation="The change applies immediately. Running tasks are not stopped." />
  <${FormAction} forOperators danger label="Remove" subject=${team.name} submit=${() => call('Teams/RemoveTeam', { name: team.name })}
    explanation="Also revoke the team's certificates. Otherwise they are valid for any new team with the same name." />`;

/** @param {{team: Wire.Team, label: string, subject?: string}} props */
function TeamForm({ team, ...props }) {
  const [shown] = useState(/** @type {Wire.Team | undefined} */ (basisOf(draftKey(props))) ?? team);
  const field = (/** @type {string} */ name) => ({ name, defaultValue: PARTS[name].get(shown) });
  const limit = { type: 'number', min: 0, placeholder: 'no limit' };
  return html`
    <${Form} ...${props} basis=${shown} submit=${(/** @type {FormData} */ form) => save(shown, form)}>
      <div class="fields">
        <${Field} label="Name" name="name" required readonly=${Boolean(shown.name)} defaultValue=${shown.name} />
        <${Field} label="Stacks" placeholder="shop*" ...${field('stacks')} />
        <${Field} label="Highest priority" type="number" min="0" placeholder="0" ...${field('priority')} />
      </div>
      <div class="fields">
        <${Field} label="Cores" step="any" ...${limit} ...${field('cpu')} />
        <${Field} label="Memory in GiB" step="any" ...${limit} ...${field('memory')} />
        <${Field} label="Tasks" ...${limit} ...${field('tasks')} />
      </div>
      <div class="fields">
        <${Field} label="Host names for routes" placeholder="*.shop.example.org" ...${field('hosts')} />
        <${Field} label="Ports" placeholder="8000-8099" ...${field('ports')} />
      </div>
      <div class="fields">
        <${Field} label="Shared networks" ...${field('networks')} />
        <${Field} label="Shared secrets" ...${field('secrets')} />
        <${Field} label="Shared configs" ...${field('configs')} />
      </div>
      <${Field} label="Folders" rows=${2} hint="Host folders that the team may bind-mount, one per line." ...${field('folders')} />
    <//>`;
}

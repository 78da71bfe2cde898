import { CreateTeam, rangeText, TeamActions } from '../actions/team.js';
import { html } from '../lib/preact.js';
import { bytes, cores, count, number } from '../ui/format.js';
import { link, listed } from '../ui/links.js';
import { useCall } from '../ui/live.js';
import { ReservedMeter } from '../ui/meter.js';
import { Empty, Facts, Page, Pending, Section } from '../ui/page.js';
import { Text, tags } from '../ui/text.js';

const PERIOD_MILLIS = 5000;

export function Teams() {
  const { data, error } = useCall('Teams/ListTeams', {}, undefined, PERIOD_MILLIS);
  if (!data) return html`<${Pending} error=${error} />`;
  return html`
    <${Page} title="Teams" actions=${html`<${CreateTeam} />`}>
      ${
        data.teams.length
          ? html`<div class="columns">${data.teams.map((status) => html`<${Team} key=${status.team.name} status=${status} />`)}</div>`
          : html`<${Empty} title="No teams yet">A team owns a set of stacks and has a resource quota. Its members cannot see other stacks.<//>`
      }
    <//>`;
}

/** Shows the member of a team what its stacks may use. @param {{trigger: unknown}} props */
export function OwnTeams({ trigger }) {
  const teams = useCall('Teams/ListTeams', {}, trigger).data?.teams ?? [];
  return teams.map((status) => html`<${Team} key=${status.team.name} status=${status} own />`);
}

/** @param {{status: Wire.TeamStatus, own?: boolean}} props */
function Team({ status, own }) {
  const { team, used, stacks } = status;
  const quota = (/** @type {keyof Wire.TeamResources} */ field, /** @type {(amount: string) => string} */ format) =>
    number(team.quota?.[field])
      ? html`${format(used?.[field])} <span class="muted">of ${format(team.quota[field])}</span><${ReservedMeter} reserved=${used?.[field]} capacity=${team.quota[field]} />`
      : html`${format(used?.[field])}<span class="muted">, no limit</span>`;
  return html`
    <${Section} title=${html`${own && 'Your team '}<${Text} value=${team.name} />`} tools=${html`<${TeamActions} status=${status} />`}>
      <${Facts} facts=${{
        CPU: quota('nanoCpus', cores),
        Memory: quota('memoryBytes', bytes),
        Tasks: quota('tasks', count),
        'Highest priority': team.maxPriority > 0 && count(team.maxPriority),
        'Stack names': tags(team.stacks),
        Stacks: listed(stacks.map((/** @type {string} */ stack) => link('stack', stack, stack))),
        Hosts: tags(team.hosts),
        Ports: tags(team.ports.map(rangeText)),
        Folders: tags(team.folders),
        'Shared networks': tags(team.networks),
        'Shared secrets': tags(team.secrets),
        'Shared configs': tags(team.configs),
      }} />
    <//>`;
}

// The list and the page of a kind of object that services use: networks, secrets, configs and volumes.
import { RemoveObject } from '../actions/objects.js';
import { html, useMemo } from '../lib/preact.js';
import { byName, count } from './format.js';
import { link, listed } from './links.js';
import { useAnswer, useChanges, useServices } from './live.js';
import { Empty, Facts, Gone, Page, Pending, Search, Section, useFound } from './page.js';
import { href, useRedirect } from './route.js';
import { ServiceTable } from './service-table.js';
import { Table } from './table.js';
import { labelTags, Time } from './text.js';

/** @typedef {Wire.Network | Wire.Secret | Wire.Config | Wire.Volume} Stored */
/**
 * @template [T=Stored]
 * @typedef {object} Kind
 * @property {string} title such as "Networks"
 * @property {string} name such as "network"
 * @property {string} purpose a sentence for the empty list
 * @property {string} create a command that creates one
 * @property {unknown} [createAction] a button that creates one
 * @property {(id: string) => Promise<unknown>} [remove]
 * @property {(name: string) => string} attach the flags of `service update` that add one to a service
 * @property {(service: Wire.ServiceSummary) => string[]} references
 * @property {(object: T) => string[]} [keys] the references that mean this object; by default its id
 * @property {import('./table.js').Column<T>[]} columns they are also the first facts of its page
 * @property {(filters?: {idPrefixes?: string[], names?: string[]}) => Promise<T[]>} list
 * @property {(props: {object: T}) => unknown} [Details]
 */

const NAMED_USERS = 3;

/** @param {Stored} object @returns {string} */
const nameOf = (object) => object.spec.annotations.name;

/** @param {{kind: Kind, id?: string}} props */
export function Objects({ kind, id }) {
  const { data, error } = useAnswer(
    () => kind.list(id ? { idPrefixes: [id] } : undefined),
    [kind, id, useChanges(kind.name)],
  );
  const services = useServices().data;
  const users = useMemo(
    () =>
      Map.groupBy(
        (services ?? []).flatMap((service) => kind.references(service).map((key) => ({ key, service }))),
        (use) => use.key,
      ),
    [services],
  );
  if (!data || !services) return html`<${Pending} error=${error} />`;
  const objects = data.toSorted((a, b) => byName(nameOf(a), nameOf(b)));
  const usersOf = (/** @type {Stored} */ object) => [
    ...new Set((kind.keys?.(object) ?? [object.id]).flatMap((key) => users.get(key) ?? []).map((use) => use.service)),
  ];
  if (!id) return html`<${List} kind=${kind} objects=${objects} usersOf=${usersOf} />`;
  const object = objects.find((each) => each.id === id);
  return object
    ? html`<${One} kind=${kind} object=${object} users=${usersOf(object)} />`
    : html`<${ByName} kind=${kind} name=${id} />`;
}

/** @param {{kind: Kind, name: string}} props */
function ByName({ kind, name }) {
  const { data, error } = useAnswer(() => kind.list({ names: [name] }), [kind, name]);
  const id = data?.[0]?.id;
  useRedirect(id);
  return data && !id ? html`<${Gone} kind=${kind.name} id=${name} />` : html`<${Pending} error=${error} />`;
}

/** @param {{kind: Kind, objects: Stored[], usersOf: (object: Stored) => Wire.ServiceSummary[]}} props */
function List({ kind, objects, usersOf }) {
  const found = useFound(objects, (object) => [nameOf(object), 'group' in object.spec ? object.spec.group : '']);
  if (!objects.length) {
    return html`<${Page} title=${kind.title} actions=${kind.createAction}><${Empty} title="No ${kind.name}s yet" command=${kind.create}>${kind.purpose}<//><//>`;
  }
  /** @type {import('./table.js').Column<Stored>[]} */
  const columns = [
    { name: 'Name', cell: (object) => link(kind.name, object.id, nameOf(object)) },
    ...kind.columns,
    { name: 'Used by', cell: (object) => usedBy(usersOf(object)) },
    {
      name: 'Created',
      from: 'wide',
      width: '7.5rem',
      cell: (object) => html`<span class="muted"><${Time} value=${object.meta.createdAt} /></span>`,
    },
  ];
  return html`
    <${Page} title=${kind.title} actions=${html`<${Search} label="Find a ${kind.name}" />${kind.createAction}`}>
      ${found.length ? html`<${Table} label=${kind.title} columns=${columns} rows=${found} />` : html`<${Empty} title="No ${kind.name} matches" />`}
    <//>`;
}

/** @param {Wire.ServiceSummary[]} users */
function usedBy(users) {
  const named = listed(users.slice(0, NAMED_USERS).map((service) => link('service', service.id, service.name)));
  if (!named) return html`<span class="muted">no service</span>`;
  return html`${named}${users.length > NAMED_USERS && ` and ${count(users.length - NAMED_USERS)} more`}`;
}

/** @param {{kind: Kind, object: Stored, users: Wire.ServiceSummary[]}} props */
const One = ({ kind, object, users }) => html`
  <${Page} title=${nameOf(object)} crumbs=${[[kind.title, href(`${kind.name}s`)]]}
    actions=${kind.remove && html`<${RemoveObject} kind=${kind} object=${object} />`}>
    <${Facts} facts=${{
      ...Object.fromEntries(kind.columns.map((column) => [column.name, column.cell(object)])),
      Labels: labelTags(object.spec.annotations.labels),
      Created: html`<${Time} value=${object.meta.createdAt} />`,
      Id: html`<code>${object.id}</code>`,
    }} />
    ${kind.Details && html`<${kind.Details} object=${object} />`}
    <${Section} title="Used by">
      ${
        users.length
          ? html`<${ServiceTable} services=${users} />`
          : html`<${Empty} title="No service uses this ${kind.name}"
              command="osmia service update SERVICE ${kind.attach(nameOf(object))}" />`
      }
    <//>
  <//>`;

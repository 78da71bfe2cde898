import { html } from '../lib/preact.js';
import { EventTable } from '../ui/event-table.js';
import { Page, Search } from '../ui/page.js';

export const Events = () =>
  html`<${Page} title="Events" actions=${html`<${Search} label="Find an event" />`}><${EventTable} /><//>`;

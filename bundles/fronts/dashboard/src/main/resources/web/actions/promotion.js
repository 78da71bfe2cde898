// Shows which version a promotion would roll out. It may no longer be the one that the user has tested.
import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { Changes, differences } from '../ui/changes.js';
import { imageName } from '../ui/format.js';
import { Text, Time } from '../ui/text.js';

/** @param {string} serviceId */
export async function describePromotion(serviceId) {
  const [{ revisions }, { service }, { tasks }] = await Promise.all([
    call('Revisions/ListRevisions', { serviceId }),
    call('Control/GetService', { serviceId }),
    call('Control/ListTasks', { filters: { serviceIds: [serviceId], desiredStates: ['RUNNING'] } }),
  ]);
  const revision = revisions.at(-1);
  const { annotations, task } = service.spec;
  const oldest = tasks.toSorted((a, b) => Number(a.specVersion?.index) - Number(b.specVersion?.index))[0];
  // Pull options have the password of a registry.
  const fields = differences(oldest?.spec ?? task, task, 'task').filter(({ path }) => !path.includes('pullOptions'));
  return html`
    <div class="card stack">
      <div>
        <h3>Promotes revision ${revision?.number} of <${Text} value=${annotations.name} /></h3>
        <p class="muted">
          <${Text} value=${imageName(task.container?.image)} />, changed <${Time} value=${revision?.time} />
          ${revision?.author && html` by <${Text} value=${revision.author} />`}
        </p>
      </div>
      <${Changes} fields=${fields} />
    </div>`;
}

// The spec of a service: its main parts for people, then all fields.
import { html } from '../lib/preact.js';
import { number, words } from '../ui/format.js';
import { Facts, Section } from '../ui/page.js';
import { labelTags, tags, visible } from '../ui/text.js';

const SHOWN_CHARACTERS = 500_000;

/** @param {{spec: Wire.ServiceSpec}} props */
export function Spec({ spec }) {
  const { container, placement, restart } = spec.task;
  const health = container?.healthcheck;
  return html`
    <div class="columns">
      <${Part} title="Program" otherwise="This service does not run containers." facts=${{
        Image: container?.image,
        Command: tags(container?.command),
        Arguments: tags(container?.args),
        User: container?.user,
        'Working directory': container?.dir,
        Labels: labelTags(container?.labels),
      }} />
      <${Part} title="Environment" otherwise="Only the variables of the image." facts=${{ Variables: tags(container?.env) }} />
    </div>
    <div class="columns">
      <${Part} title="Health check" otherwise="The image's health check, if it has one." facts=${{
        Test: tags(health?.test),
        Interval: given(health?.interval),
        Timeout: given(health?.timeout),
        Retries: health?.retries,
        'Start period': given(health?.startPeriod),
      }} />
      <${Part} title="Mounts" otherwise="None." facts=${{
        'Volumes and bind mounts': tags(container?.mounts?.map(mountText)),
        Secrets: tags(container?.secrets?.map(fileText)),
        Configs: tags(container?.configs?.map(fileText)),
      }} />
    </div>
    <div class="columns">
      <${Part} title="Placement" otherwise="On any node." facts=${{
        Constraints: tags(placement?.constraints),
        'Spread over': tags(placement?.preferences?.map((each) => each.spread?.spreadDescriptor ?? '')),
        'Max replicas per node': number(placement?.maxReplicas),
        Platforms: tags(placement?.platforms?.map((each) => `${each.os}/${each.architecture}`)),
      }} />
      <${Part} title="Restart and stop" otherwise="The defaults." facts=${{
        Condition: restart?.condition && words(restart?.condition),
        Delay: restart?.delay,
        Attempts: number(restart?.maxAttempts),
        'Stop signal': container?.stopSignal,
        'Grace period': container?.stopGracePeriod,
      }} />
    </div>
    <details>
      <summary>All fields</summary>
      <pre class="content card" tabindex="0">${visible(JSON.stringify(spec, withoutCredentials, 2), SHOWN_CHARACTERS)}</pre>
    </details>`;
}

/** @param {{title: string, facts: Record<string, unknown>, otherwise: string}} props */
const Part = ({ title, facts, otherwise }) => html`
  <${Section} title=${title}>
    ${Object.values(facts).some(Boolean) ? html`<${Facts} facts=${facts} />` : html`<p class="card muted">${otherwise}</p>`}
  <//>`;

/** In a health check, zero stands for the default. @param {string | undefined} duration */
const given = (duration) => duration !== '0s' && duration;

/** @param {Wire.Mount} mount */
const mountText = ({ type, source, target, readonly }) =>
  `${words(type)} ${source} at ${target}${readonly ? ', read-only' : ''}`;

/** @param {Partial<Wire.SecretReference & Wire.ConfigReference>} reference */
const fileText = ({ secretName, configName, file }) => `${secretName ?? configName}${file ? ` as ${file.name}` : ''}`;

/** @param {string} key @param {unknown} value */
const withoutCredentials = (key, value) => (key === 'registryAuth' && value ? '(hidden)' : value);

import { html } from '../lib/preact.js';
import { useCall, useWholeCluster } from '../ui/live.js';
import { Empty, Page, Pending, Search, Section, useFound } from '../ui/page.js';
import { ProblemList } from '../ui/problem-list.js';
import { Alerts } from './alerts.js';

// The summary announces changes of only the first problems.
const PERIOD_MILLIS = 10_000;

/** @param {{summary: Wire.ClusterSummary}} props */
export function Problems({ summary }) {
  const { data, error } = useCall('Problems/ListProblems', {}, JSON.stringify(summary.concerns), PERIOD_MILLIS);
  const past = useCall('Problems/ListProblems', { ended: true }, '', PERIOD_MILLIS).data;
  const all = [...(data?.problems ?? []), ...(past?.problems ?? [])];
  const found = useFound(all, (problem) => [problem.name, problem.code, problem.reason]);
  const wholeCluster = useWholeCluster();
  if (!data) return html`<${Pending} error=${error} />`;
  const { open, known, ended } = Object.groupBy(found, (problem) =>
    problem.ended ? 'ended' : problem.acknowledgement ? 'known' : 'open',
  );
  return html`
    <${Page} title="Problems" actions=${html`<${Search} label="Find a problem" />`}>
      ${open ? html`<${ProblemList} problems=${open} folded=${20} />` : html`<${Empty} title=${found.length < all.length ? 'No open problem matches' : 'Nothing needs attention'} />`}
      ${known && html`<${Section} title="Acknowledged"><${ProblemList} problems=${known} /><//>`}
      ${ended && html`<${Section} title="Resolved"><${ProblemList} problems=${ended} /><//>`}
      ${wholeCluster && html`<${Alerts} />`}
    <//>`;
}

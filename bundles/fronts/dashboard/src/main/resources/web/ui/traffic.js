// The requests that routes have got in the last five minutes.
import { html } from '../lib/preact.js';
import { count, counted, number } from './format.js';
import { useCall } from './live.js';

const PERIOD_MILLIS = 10_000;

/** @param {Wire.RequestCounts} counts */
function text({ requests, errors, seconds }) {
  if (!number(requests)) return 'no requests';
  const latency = Math.round((1000 * seconds) / number(requests));
  return `${counted(requests, 'request')}, ${count(errors)} with 5xx, ${count(latency)} ms on average`;
}

/** One line for each route. @param {{service: Wire.ServiceSummary}} props */
export function Traffic({ service }) {
  const { data } = useCall('Statistics/ListRouteTraffic', { serviceId: service.id }, service.version, PERIOD_MILLIS);
  const routes = Object.entries(data?.routes ?? {}).sort();
  if (!routes.length) return html`<span class="muted">–</span>`;
  return routes.map(
    ([route, counts]) => html`<div key=${route}>${routes.length > 1 && `${route}: `}${text(counts)}</div>`,
  );
}

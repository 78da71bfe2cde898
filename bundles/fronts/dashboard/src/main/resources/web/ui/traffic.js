// The requests that routes have got in the last five minutes.
import { html } from '../lib/preact.js';
import { count, counted, number } from './format.js';
import { useCall } from './live.js';

const PERIOD_MILLIS = 10_000;

/** @param {{requests: string, errors: string, latency: string}} traffic requests is empty if the proxy has no counters */
export function trafficText({ requests, errors, latency }) {
  if (!number(requests)) return html`<span class="muted">${requests ? 'no requests' : '–'}</span>`;
  return `${counted(requests, 'request')}, ${count(errors)} with 5xx, ${latency} on average`;
}

/** One line for each route. @param {{service: Wire.ServiceSummary}} props */
export function Traffic({ service }) {
  const { data } = useCall('Statistics/ListRouteTraffic', { serviceId: service.id }, service.version, PERIOD_MILLIS);
  const routes = Object.entries(data?.routes ?? {}).sort();
  if (!routes.length) return html`<span class="muted">–</span>`;
  return routes.map(([route, { requests, errors, seconds }]) => {
    const latency = `${count((1000 * seconds) / number(requests))} ms`;
    return html`<div key=${route}>${routes.length > 1 && `${route}: `}${trafficText({ requests, errors, latency })}</div>`;
  });
}

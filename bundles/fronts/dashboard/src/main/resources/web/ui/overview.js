// The messages of osmia/overview.proto in their JSON form. A Problem is called Concern there.

/**
 * @typedef {{waiting: number, starting: number, running: number, completed: number, failed: number}} TaskCounts
 * @typedef {{severity: string, kind: string, id: string, name: string, reason: string, nextStep: string, command: string,
 *   taskId: string, code: string, key: string, since?: string, ended?: string, acknowledgement?: {by: string, until?: string}}} Problem
 * @typedef {{leaderId: string, managers: number, reachableManagers: number, nodes: number, readyNodes: number, services: number,
 *   tasks: TaskCounts, concerns: Problem[], concernsTotal: number}} ClusterSummary
 * @typedef {{serviceId: string, serviceName: string, tasks: TaskCounts}} ServiceTasks
 * @typedef {{id: string, hostname: string, role: string, leader: boolean, reachable: boolean, state: string, message: string,
 *   availability: string, address: string, labels: Record<string, string>, engineLabels: Record<string, string>, nanoCpus: string,
 *   memoryBytes: string, reservedNanoCpus: string, reservedMemoryBytes: string, tasks: TaskCounts, services: ServiceTasks[]}} NodeSummary
 * @typedef {{protocol: string, targetPort: number, publishedPort: number, publishMode: string}} Port
 * @typedef {{id: string, name: string, stack: string, routes: string[], mode: string, image: string, desired: number, tasks: TaskCounts,
 *   outdated?: TaskCounts, updateStatus?: {state: string, message: string, startedAt?: string, completedAt?: string}, ports: Port[],
 *   networkIds: string[], secretIds: string[], configIds: string[], volumes: string[], version: string, updateCode: string,
 *   state: string}} ServiceSummary
 * @typedef {{id: string, name: string, serviceId: string, nodeId: string, hostname: string, state: string, desiredState: string,
 *   since?: string, message: string, err: string, image: string, outdated: boolean}} TaskSummary
 * @typedef {{time?: string, kind: string, id: string, name: string, action: string, detail: string, state: string}} ClusterEvent
 */

/** The tasks that have not completed. @param {TaskCounts} tasks */
export const active = (tasks) => tasks.waiting + tasks.starting + tasks.running + tasks.failed;

/** @param {NodeSummary} node */
export const nodeName = (node) => node.hostname || node.id;

/** @param {NodeSummary} node */
export function nodeRole(node) {
  if (node.role !== 'MANAGER') return 'worker';
  return node.leader ? 'leader' : node.reachable ? 'manager' : 'manager, unreachable';
}

/** @param {ServiceSummary} service */
export const isJob = (service) => service.mode.endsWith('job');

/** @param {Port} port */
export const portText = (port) =>
  `${port.publishedPort || 'any'}:${port.targetPort}/${port.protocol.toLowerCase()}${port.publishMode === 'HOST' ? ' (host)' : ''}`;

/** The texts by which a search finds a node. @param {NodeSummary} node */
export const nodeTexts = (node) => [
  node.hostname,
  node.id,
  node.address,
  nodeRole(node),
  node.state,
  node.availability,
  ...Object.entries(node.labels).map(([key, value]) => `${key}=${value}`),
];

// Plain texts for the refusals whose messages the API keeps for SwarmKit's clients.

const TRY_AGAIN = 'The cluster is changing its leader. Try again in a few seconds.';

/** By RefusalCode. @type {Record<string, ((message: string) => string) | undefined>} */
const TEXTS = {
  STALE_VERSION: (message) =>
    message.replace('update out of sequence', 'Someone else changed this object at the same time. Try again.'),
  NAME_TAKEN: (message) =>
    `${message.replace('name conflicts with an existing object', 'This name is already in use')}. Choose another name.`,
  INVALID_NAME: () =>
    'This name is not allowed. Use at most 63 letters, digits, hyphens and underscores, with a letter or digit at both ends.',
  TOO_LITTLE_MEMORY: () => 'The memory limit and the memory reservation must each be at least 4 MiB, or empty.',
  NETWORK_HAS_TASK: (message) =>
    `The ${message}. Remove the service from the network, or wait until the task has stopped.`,
  LAST_MANAGER: () => 'This node is the last manager. Make another node a manager first.',
  NO_MEMBER: () => 'This node has not finished joining the managers. Try again in a few seconds.',
  WRONG_ROLE: () => 'Your role does not allow this action. Ask an operator.',
  LEADER_CHANGED: () => TRY_AGAIN,
  SECOND_REDIRECT: () => TRY_AGAIN,
  STORE_STOPPED: () => 'This manager is shutting down. Open the dashboard of another manager.',
  OUTCOME_UNKNOWN: () =>
    'The leader changed during the request, so the change may have been made. Check before you repeat it.',
};

/** @param {string} reason a RefusalCode @param {string} message the manager's */
export const explained = (reason, message) => TEXTS[reason]?.(message) ?? message;

// Changes the image of a spec as `osmia service update --image` does.
import { call } from '../api.js';

/** The host in the reference of an image. @param {string} image */
export const registry = (image) =>
  /^(localhost|[^/]*[.:A-Z][^/]*)\//.exec(image)?.[1] ?? (/^osmia\/host(:|$)/.test(image) ? '' : 'docker.io');

/**
 * Sets the image with the digest and the platforms that its registry names now, or else its last pushed version.
 * @param {Wire.TaskSpec} task @param {string} image
 * @returns {Promise<string>} a warning, or empty
 */
export async function setImage(task, image) {
  const { container } = task;
  if (!container) throw new Error('This service does not run containers, so it has no image.');
  // The password of one registry must not be sent to another.
  if (registry(image) !== registry(container.image)) Object.assign(container, { pullOptions: undefined });
  // The platforms were resolved with the former digest.
  if (task.placement && container.image.includes('@') && container.image !== image) task.placement.platforms = [];
  const { digest, platforms, problem, pushedImage } = await call('Registries/ResolveImage', {
    image,
    registryAuth: container.pullOptions?.registryAuth,
  });
  if (pushedImage) {
    container.image = pushedImage;
    return '';
  }
  container.image =
    digest && !image.includes('@') ? `${image}${/:[^/]*$/.test(image) ? '' : ':latest'}@${digest}` : image;
  if (platforms.length) task.placement = { ...task.placement, platforms };
  return (
    problem &&
    `The image could not be resolved: ${problem}. Each node will try to pull it, or use its local image with that name.`
  );
}

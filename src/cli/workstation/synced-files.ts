/**
 * The size in bytes of the largest file that the page's editor opens. Larger files are unlikely to
 * be written by hand.
 */
export const editableSizeMax = 512 * 1024

/**
 * Whether the page syncs a file in the home directory with an editor tab. True for manifests and
 * Dockerfiles.
 */
export const isSyncedFile = (name: string) =>
  /^[^./][^/]*\.(ya?ml|json)$|^Dockerfile[^/]*$/.test(name)

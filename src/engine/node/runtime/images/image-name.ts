import { splitRegistry } from '../../../api/images/image-reference'
import { hash32 } from '../../../sim/random'

/** A parsed image reference, such as host `docker.io`, path `library/nginx` and tag `1.27`. */
export interface ImageName {
  readonly host: string
  readonly path: string
  readonly tag: string
  readonly digest: string
}

const defaultHost = 'docker.io'

/**
 * Parses an image reference and fills in Docker's defaults, like `ParseDockerRef` in
 * `distribution/reference`.
 */
export function parseImageName(image: string): ImageName {
  let rest = image
  let digest = ''
  const index = rest.indexOf('@')
  if (index >= 0) {
    digest = rest.slice(index + 1)
    rest = rest.slice(0, index)
  }
  let [host, path] = splitRegistry(rest)
  let tag = ''
  const colon = path.lastIndexOf(':')
  if (colon > path.lastIndexOf('/')) {
    tag = path.slice(colon + 1)
    path = path.slice(0, colon)
  }
  if (host === defaultHost && !path.includes('/')) path = `library/${path}`
  return { host, path, tag: tag || (digest ? '' : 'latest'), digest }
}

/** Returns an image's repository, such as `docker.io/library/nginx`. */
export function repositoryOf(name: ImageName): string {
  return `${name.host}/${name.path}`
}

/** Returns an image's name with all defaults filled in, such as `docker.io/library/nginx:1.27`. */
export function fullImageName(name: ImageName): string {
  const tag = name.tag ? `:${name.tag}` : ''
  const digest = name.digest ? `@${name.digest}` : ''
  return repositoryOf(name) + tag + digest
}

export const fullNameOf = (image: string): string => fullImageName(parseImageName(image))

/**
 * Returns a fake but stable `sha256:` digest: the same string always gives the same 64 hex digits.
 */
export function digestOf(text: string): string {
  let hex = ''
  let basis = 0x811c9dc5
  for (let i = 0; i < 8; i++) {
    basis = hash32(text, basis ^ Math.imul(i + 1, 0x9e3779b9))
    hex += basis.toString(16).padStart(8, '0')
  }
  return `sha256:${hex}`
}

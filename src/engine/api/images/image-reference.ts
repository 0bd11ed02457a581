// The grammar of image references, from the Go module `distribution/reference`.

const hostLabel = '[a-zA-Z0-9]+(?:-+[a-zA-Z0-9]+)*'
const host = `(?:${hostLabel}(?:\\.${hostLabel})*|\\[[a-fA-F0-9:]+\\])(?::\\d+)?`
const pathComponent = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const path = `${pathComponent}(?:/${pathComponent})*`
const algorithm = '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*'
const reference = new RegExp(
  `^(?:${host}/)?(${path})(?::\\w[\\w.-]{0,127})?(?:@(${algorithm}):([0-9a-fA-F]{32,}))?$`,
)

const pathLengthMax = 255
const digestLengths: ReadonlyMap<string, number> = new Map([
  ['sha256', 64],
  ['sha384', 96],
  ['sha512', 128],
])

/** Whether a string matches `ReferenceRegexp`, which is all that kubectl checks. */
export const isImageReference = (image: string): boolean => reference.test(image)

/** Returns the error of `ParseNormalizedNamed` for an image reference. Undefined if it is valid. */
export function validateImageReference(image: string): string | undefined {
  if (/^[a-f0-9]{64}$/.test(image))
    return `invalid repository name (${image}), cannot specify 64-byte hexadecimal strings`
  const [domain, remainder] = splitDomain(image)
  const [name = ''] = remainder.split(':')
  if (name !== name.toLowerCase())
    return `invalid reference format: repository name (${name}) must be lowercase`
  const [, matchedPath, digestAlgorithm, hex = ''] = reference.exec(`${domain}/${remainder}`) ?? []
  if (matchedPath === undefined) return 'invalid reference format'
  if (matchedPath.length > pathLengthMax)
    return `repository name must not be more than ${pathLengthMax} characters`
  if (digestAlgorithm === undefined) return undefined
  const length = digestLengths.get(digestAlgorithm)
  if (length === undefined) return 'unsupported digest algorithm'
  if (hex.length !== length) return 'invalid checksum digest length'
  return hex === hex.toLowerCase() ? undefined : 'invalid checksum digest format'
}

function splitDomain(image: string): readonly [domain: string, remainder: string] {
  const slash = image.indexOf('/')
  if (slash < 0) return ['docker.io', `library/${image}`]
  const first = image.slice(0, slash)
  if (first !== 'localhost' && !/[.:A-Z]/.test(first)) return ['docker.io', image]
  const remainder = image.slice(slash + 1)
  const isOfficial = first === 'docker.io' && !remainder.includes('/')
  return [first, isOfficial ? `library/${remainder}` : remainder]
}

/** Splits an image into its registry's host and the rest. Docker Hub is always `docker.io`. */
export function splitRegistry(image: string): readonly [host: string, path: string] {
  const first = image.slice(0, Math.max(0, image.indexOf('/')))
  if (!/[.:]|^localhost$/.test(first)) return ['docker.io', image]
  const isHub = first === 'index.docker.io' || first === 'registry-1.docker.io'
  return [isHub ? 'docker.io' : first, image.slice(first.length + 1)]
}

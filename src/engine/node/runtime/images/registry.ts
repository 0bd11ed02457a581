import { type Login, PRIVATE_REPOSITORY } from '../../../api/images/private-image'
import type { RegistryState } from '../../../lab/commands/registries'
import type { Micros } from '../../../sim/time'
import { baseLayerBytes } from '../../../userland/images/bases/layers'
import { findReleaseImage, isMalformedRelease } from '../../../userland/images/families/release'
import type { Image } from '../../../userland/images/image'
import type { Userland } from '../userland'
import { digestOf, fullImageName, type ImageName, repositoryOf } from './image-name'
import { registryExists } from './registry-hosts'

export interface ImageManifest {
  readonly image: Image
  /** The image's digest reference, such as `docker.io/library/nginx@sha256:…`. */
  readonly id: string
  readonly sizeBytes: number
  readonly layers: readonly { readonly digest: string; readonly bytes: number }[]
  /** Counts the user's builds from 1. Undefined for any other image. */
  readonly buildNumber?: number
}

/** Why an image cannot be pulled from a registry. Each runtime formats this as its own message. */
export interface PullFailure {
  readonly kind: 'absent' | 'denied' | 'unreachable' | 'down' | 'rate-limited'
  readonly why: string
  /** The error response, as CRI-O and Docker print it. Undefined unless the registry is failing. */
  readonly response?: string
  /** True if a registry would be taken to have the image, had the user not built it. */
  readonly isGuess?: true
}

/** The result of connecting to a registry: Go's error, or else the registry's state. */
export interface RegistryContact {
  /** The time that timeouts took. */
  readonly delay: Micros
  readonly error?: string
  readonly state?: RegistryState
}

export type ImageResolution =
  | { readonly ok: true; readonly manifest: ImageManifest }
  | { readonly ok: false; readonly failure: PullFailure }

/**
 * Resolves an image name against the simulated public registries. Some hosts fail in DNS; for
 * the others, the image catalog decides what exists.
 */
export function resolveImage(name: ImageName, userland: () => Userland): ImageResolution {
  const { host } = name
  if (host.startsWith('localhost') || host.startsWith('127.')) {
    const port = host.includes(':') ? '' : ':443'
    const address = `127.0.0.1${port || host.slice(host.indexOf(':'))}`
    return unreachable(name, `dial tcp ${address}: connect: connection refused`)
  }
  const bare = host.replace(/:\d+$/, '')
  if (!registryExists(bare)) return unreachable(name, `dial tcp: lookup ${bare}: no such host`)
  const repository = repositoryOf(name)
  if (isMalformedRelease(repository, name.tag)) return missingImage(name, 'tag')
  const release = findReleaseImage(repository, name.tag)
  if (release) return { ok: true, manifest: manifestOf(name, release) }
  const found = userland().findImage(repository, name.tag)
  if (found.ok) return { ok: true, manifest: manifestOf(name, found.image) }
  return missingImage(name, found.missing)
}

export function missingImage(
  name: ImageName,
  missing: 'repository' | 'tag',
): Extract<ImageResolution, { ok: false }> {
  // Docker Hub returns the same error for a private repository as for one that doesn't exist.
  if (missing === 'repository' && name.host === 'docker.io')
    return { ok: false, failure: { kind: 'denied', why: denied } }
  return { ok: false, failure: { kind: 'absent', why: `${fullImageName(name)}: not found` } }
}

/** Returns the manifest of an image under a name. Images with the same base share that layer. */
export function manifestOf(name: ImageName, image: Image): ImageManifest {
  const { sizeBytes, base = '' } = image
  const shared = baseLayerBytes(base)
  const topLayer = digestOf(`layer ${fullImageName(name)}`)
  const layers =
    shared > 0 && shared < sizeBytes
      ? [
          { digest: digestOf(`layer ${base}`), bytes: shared },
          { digest: topLayer, bytes: sizeBytes - shared },
        ]
      : [{ digest: topLayer, bytes: sizeBytes }]
  const repository = repositoryOf(name)
  const digest = name.digest || digestOf(`${repository}:${name.tag}`)
  return { image, id: `${repository}@${digest}`, sizeBytes, layers }
}

/** Returns what a pull gets in place of `found`, if the network or the registry fails. */
export function resolveThrough(
  { error, state }: RegistryContact,
  name: ImageName,
  found: ImageResolution,
): ImageResolution {
  if (error) return unreachable(name, error)
  if (state === 'down') {
    const why = `unexpected status from HEAD request to ${manifestUrl(name)}: 503 Service Unavailable`
    const response = 'received unexpected HTTP status: 503 Service Unavailable'
    return { ok: false, failure: { kind: state, why, response } }
  }
  if (state !== 'rate-limited' || !found.ok) return found
  const response = `toomanyrequests: ${name.host === 'docker.io' ? hubLimit : 'too many requests'}`
  const url = manifestUrl({ ...name, tag: '', digest: found.manifest.id.split('@')[1] ?? '' })
  const why = `httpReadSeeker: failed open: unexpected status from GET request to ${url}: 429 Too Many Requests\n${response}`
  return { ok: false, failure: { kind: state, why, response } }
}

/** Returns what a pull of the private image gets in place of `found`. */
export function resolveAs(login: Login, found: ImageResolution): ImageResolution {
  if (login === 'valid' || (!found.ok && found.failure.kind !== 'absent')) return found
  if (login === 'none') return { ok: false, failure: { kind: 'denied', why: denied } }
  const scope = encodeURIComponent(`repository:${PRIVATE_REPOSITORY}:pull`)
  const url = `https://auth.docker.io/token?scope=${scope}&service=registry.docker.io`
  const why = `failed to authorize: failed to fetch oauth token: unexpected status from GET request to ${url}: 401 Unauthorized`
  const response = 'unauthorized: incorrect username or password'
  return { ok: false, failure: { kind: 'denied', why, response } }
}

function unreachable(name: ImageName, dialError: string): ImageResolution {
  const why = `failed to do request: Head "${manifestUrl(name)}": ${dialError}`
  return { ok: false, failure: { kind: 'unreachable', why } }
}

function manifestUrl({ host, path, tag, digest }: ImageName): string {
  return `https://${apiHost(host)}/v2/${path}/manifests/${tag || digest}`
}

export function apiHost(host: string): string {
  return host === 'docker.io' ? 'registry-1.docker.io' : host
}

const hubLimit =
  'You have reached your unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit'
const denied =
  'pull access denied, repository does not exist or may require authorization: ' +
  'server message: insufficient_scope: authorization failed'

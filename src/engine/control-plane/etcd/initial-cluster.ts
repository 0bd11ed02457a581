// Derives the members and IDs of a new cluster from etcd's flags: etcd's `NewClusterFromURLsMap`
// and `ServerConfig.VerifyBootstrap`.
import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { bytesOf, toByteArray } from '../../std/bytes'
import type { Member } from './rpc'

export const defaultClusterToken = 'etcd-cluster'
const idDigits = 16

/** The IDs that a member keeps in its data directory. Both are 64-bit numbers in hexadecimal. */
export interface MemberIdentity {
  readonly clusterId: string
  readonly memberId: string
}

export interface InitialCluster extends MemberIdentity {
  readonly members: readonly Member[]
}

export interface InitialClusterFlags {
  readonly name: string
  /** `--initial-advertise-peer-urls`. */
  readonly peerUrls: readonly string[]
  /** `--initial-cluster`, such as `a=https://10.0.0.1:2380,b=https://10.0.0.2:2380`. */
  readonly cluster: string
  readonly token: string
}

/** Returns the cluster that the flags describe, or etcd's error message. */
export function parseInitialCluster(flags: InitialClusterFlags): InitialCluster | string {
  const { name, peerUrls, cluster, token } = flags
  const urlsByName = new Map<string, string[]>()
  for (const pair of cluster.split(',').filter(Boolean)) {
    const [member = '', url = ''] = pair.split('=')
    urlsByName.set(member, [...(urlsByName.get(member) ?? []), url])
  }
  const allUrls = [...urlsByName.values()].flat()
  const urlError = validateUrls([...peerUrls, ...allUrls])
  if (urlError) return urlError
  const ownUrls = urlsByName.get(name)
  if (!ownUrls) return `couldn't find local name "${name}" in the initial cluster configuration`
  const missing = ownUrls.filter((url) => !peerUrls.includes(url))
  if (missing.length > 0) {
    const listed = missing.map((url) => `${name}=${url}`).join()
    return `--initial-cluster has ${listed} but missing from --initial-advertise-peer-urls=${peerUrls.join()}`
  }
  const unlisted = peerUrls.filter((url) => !ownUrls.includes(url))
  if (unlisted.length > 0) {
    return `--initial-advertise-peer-urls has ${unlisted.join()} but missing from --initial-cluster=${cluster}`
  }
  if (new Set(allUrls).size < allUrls.length) return `initial cluster ${cluster} has duplicate url`
  const members = [...urlsByName].map(([member, urls]) => ({
    ...createMember(urls, token),
    name: member,
  }))
  const sortedIds = members.map(({ id }) => id.padStart(idDigits, '0')).sort()
  const clusterId = hashToId(hexToBytes(sortedIds.join('')))
  return { clusterId, memberId: createMember(ownUrls, token).id, members }
}

/**
 * Creates a voting member that hasn't started yet. `salt` is the cluster token for an initial
 * member, and the time in seconds for one that is added later.
 */
export function createMember(peerUrls: readonly string[], salt: string): Member {
  const sorted = [...peerUrls].sort()
  const id = hashToId(toByteArray(bytesOf(sorted.join('') + salt)))
  return { id, name: '', peerUrls: sorted, clientUrls: [], isLearner: false }
}

/** Validates URLs like etcd's `types.NewURLs`. Undefined if all are valid. */
export function validateUrls(urls: readonly string[]): string | undefined {
  for (const url of urls) {
    if (!/^https?:\/\//.test(url)) return `URL scheme must be http, https, unix, or unixs: ${url}`
    const [, path] = /^https?:\/\/[^/\s]+:\d{1,5}(\/.*)?$/.exec(url) ?? [undefined, null]
    if (path === null) return `URL address does not have the form "host:port": ${url}`
    if (path) return `URL must not contain a path: ${url}`
  }
  return undefined
}

function hashToId(bytes: Uint8Array): string {
  return bytesToHex(sha1(bytes)).slice(0, idDigits).replace(/^0+/, '')
}

// Encodes a run in a URL fragment, for share links.

import { packText, unpackText } from '../base/sharing/packed-text'
import { trimLink } from '../base/sharing/trim-link'

const PREFIX = '#run='
/** The link formats. Every later version of Kubarium must be able to open them. */
const PLAIN = `${PREFIX}1.`
const WITH_EXPANDED_RELEASES = `${PREFIX}2.`

const loadReleaseRecords = () => import('./release-records')

/** Uses format 2 only where it is needed, because versions before 0.10 can't open it. */
export async function encodeRunHash(text: string): Promise<string> {
  const hasReleases = text.includes('helm.sh/release.v1')
  const expanded = hasReleases ? (await loadReleaseRecords()).expandReleases(text) : text
  return (expanded === text ? PLAIN : WITH_EXPANDED_RELEASES) + (await packText(expanded))
}

export function isRunLink(hash: string): boolean {
  return hash.startsWith(PREFIX)
}

/**
 * Decodes a fragment written by `encodeRunHash`. Undefined if it is damaged, truncated, too long or
 * in a later format.
 */
export async function decodeRunHash(hash: string): Promise<string | undefined> {
  const format = [PLAIN, WITH_EXPANDED_RELEASES].find((start) => hash.startsWith(start))
  const text = format && (await unpackText(trimLink(hash).slice(format.length)))
  if (text === undefined || format === PLAIN) return text
  return (await loadReleaseRecords()).compressReleases(text)
}

// Encodes a run in a URL fragment, for share links.

import { packText, unpackText } from '../base/packed-text'
import { trimLink } from '../base/trim-link'

/** The version of the link format. Every later version of Kubarium must be able to open it. */
const VERSION = '1.'
const PREFIX = '#run='

export async function encodeRunHash(text: string): Promise<string> {
  return `${PREFIX}${VERSION}${await packText(text)}`
}

export function isRunLink(hash: string): boolean {
  return hash.startsWith(PREFIX)
}

/**
 * Decodes a fragment written by `encodeRunHash`. Undefined if it is damaged, truncated, too long or
 * in a later format.
 */
export async function decodeRunHash(hash: string): Promise<string | undefined> {
  if (!hash.startsWith(PREFIX + VERSION)) return undefined
  return unpackText(trimLink(hash).slice(PREFIX.length + VERSION.length))
}

// How an object that is encrypted at rest is stored. In memory it only names its key, in a field of
// its metadata that clients never see. It becomes ciphertext when a tool or a file needs its bytes.

import type { Bytes } from '../../std/bytes'
import { fnv1a32 } from '../../std/hash'
import type { KubeObject } from '../object'

/** Identifies a key as `PROVIDER:v1:NAME:CHECKSUM`, with a checksum of the key's secret. */
export type KeyId = string

type StoredObject = { readonly metadata?: { readonly encryptionKey?: KeyId } }

const ivBytes = 16

/** Returns the key of a value in etcd. Undefined if the value is plain text. */
export const encryptionKeyOf = (value: unknown): KeyId | undefined =>
  (value as StoredObject | undefined)?.metadata?.encryptionKey

export const withEncryptionKey = (object: KubeObject, encryptionKey: KeyId): KubeObject =>
  ({ ...object, metadata: { ...object.metadata, encryptionKey } }) as KubeObject

export function withoutEncryptionKey(value: KubeObject): KubeObject {
  if (encryptionKeyOf(value) === undefined) return value
  const { encryptionKey: _, ...metadata } = (value as StoredObject).metadata ?? {}
  return { ...value, metadata } as KubeObject
}

/** Returns the prefix of upstream's `PrefixTransformer`, such as `k8s:enc:aescbc:v1:key1:`. */
export const prefixOf = (key: KeyId): string => `k8s:enc:${key.slice(0, key.lastIndexOf(':') + 1)}`

/** XORs bytes with a xorshift stream. It only looks like a cipher, and protects nothing. */
function scramble(bytes: Bytes, seed: string): Bytes {
  let state = fnv1a32(seed) || 1
  return bytes.replace(/./gs, (byte) => {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    return String.fromCharCode(byte.charCodeAt(0) ^ ((state >>> 8) & 255))
  })
}

export function encrypt(bytes: Bytes, key: KeyId): Bytes {
  const iv = scramble('\0'.repeat(ivBytes), bytes)
  return prefixOf(key) + iv + scramble(bytes, key + iv)
}

export function decrypt(bytes: Bytes, key: KeyId): Bytes {
  const start = prefixOf(key).length + ivBytes
  return scramble(bytes.slice(start), key + bytes.slice(start - ivBytes, start))
}

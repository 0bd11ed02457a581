// Which key encrypts a resource's objects, and which keys can decrypt them: upstream's
// `value.NewPrefixTransformers` for each resource of an `EncryptionConfiguration`.
import { API_GROUPS } from '../../../api/machinery/discovery'
import { type KeyId, prefixOf } from '../../../api/machinery/encryption-at-rest'
import { registryPrefix, storagePrefix } from './keys'

/** The provider that stores plain text. */
export const identity = 'identity'

/** One entry of an `EncryptionConfiguration`. */
export interface EncryptionRule {
  /** Names such as `secrets`, `deployments.apps`, `*.apps`, `*.` and `*.*`. */
  readonly resources: readonly string[]
  /** The keys of all providers, or `identity`, in order. The first one is used for writes. */
  readonly keys: readonly KeyId[]
}

const plainText = [identity]

function covers(pattern: string, prefix: string): boolean {
  const [, resource = '', group = ''] = /^([^.]*)\.?(.*)$/.exec(pattern) ?? []
  if (resource !== '*') return storagePrefix(group, resource) === prefix
  if (group === '*' || prefix.startsWith(`${registryPrefix}${group}/`)) return true
  const { versions = [] } = API_GROUPS.find(({ name }) => name === group) ?? {}
  return versions.some(({ resources }) =>
    resources.some(({ name }) => storagePrefix(group, name) === prefix),
  )
}

/** Returns the keys for the resource with an etcd key prefix. The first matching rule applies. */
export function keysFor(rules: readonly EncryptionRule[], prefix: string): readonly KeyId[] {
  const rule = rules.find(({ resources }) => resources.some((name) => covers(name, prefix)))
  return rule?.keys ?? plainText
}

const providerOf = (key: KeyId): string => key.split(':')[0] ?? ''

const wrongSecretErrors: { readonly [provider: string]: string } = {
  aescbc: 'invalid padding on input',
  aesgcm: 'cipher: message authentication failed',
  secretbox: 'output array was not large enough for encryption',
}

/** Returns upstream's error if none of `keys` can read a value that was stored with `used`. */
export function decryptionError(keys: readonly KeyId[], used: KeyId): string | undefined {
  if (keys.includes(used)) return undefined
  const provider = providerOf(used)
  const candidates = keys.filter((key) => providerOf(key) === provider)
  if (candidates.some((key) => prefixOf(key) === prefixOf(used))) return wrongSecretErrors[provider]
  if (candidates.length > 0) {
    const name = provider === 'secretbox' ? 'Secretbox' : 'AES'
    return `no matching key was found for the provided ${name} transformer`
  }
  return keys.includes(identity)
    ? 'identity transformer tried to read encrypted data'
    : 'no matching prefix found'
}

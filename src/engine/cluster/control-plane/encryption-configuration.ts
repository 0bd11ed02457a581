// Reads the file of `--encryption-provider-config`: kube-apiserver's `LoadEncryptionConfig`.

import type { KeyId } from '../../api/machinery/encryption-at-rest'
import { type EncryptionRule, identity } from '../../control-plane/apiserver/storage/transformers'
import { decodedLength, invalidBase64Offset } from '../../std/base64'
import { type Gap, ProgramError, refusedGap } from '../../std/gap'
import { fnv1a32 } from '../../std/hash'
import { parseYaml } from '../../std/yaml-text'

type Fields = { readonly [name: string]: unknown }

/** The lengths of a valid secret, in bytes, by provider. */
const secretLengths = new Map([
  ['aescbc', [16, 24, 32]],
  ['aesgcm', [16, 24, 32]],
  ['secretbox', [32]],
])

class InvalidConfiguration extends ProgramError {}

/** Returns a field that must be a list with at least one item. */
function requireList(parent: unknown, name: string, path: string): readonly unknown[] {
  const list = (parent as Fields | null)?.[name]
  if (Array.isArray(list) && list.length > 0) return list
  throw new InvalidConfiguration(`${path}: Required value: at least one ${path} is required`)
}

function parseKey(provider: string, key: unknown, path: string): KeyId {
  const { name, secret } = (key ?? {}) as Fields
  if (typeof name !== 'string' || typeof secret !== 'string' || !name || !secret) {
    const field = typeof name === 'string' && name ? 'secret' : 'name'
    throw new InvalidConfiguration(
      `${path}.${field}: Required value: ${field} is a mandatory field for a key`,
    )
  }
  const invalid = (reason: string) =>
    new InvalidConfiguration(`${path}.secret: Invalid value: "REDACTED": ${reason}`)
  if (invalidBase64Offset(secret) >= 0) throw invalid('secrets must be base64 encoded')
  const [length, lengths = []] = [decodedLength(secret), secretLengths.get(provider)]
  if (!lengths.includes(length)) {
    const expected = `expected one of [${lengths.join(' ')}]`
    throw invalid(`secret is not of the expected length, got ${length}, ${expected}`)
  }
  return `${provider}:v1:${name}:${fnv1a32(secret).toString(16)}`
}

function parseProvider(entry: unknown, path: string): readonly KeyId[] {
  const [[name, settings] = [''], other] = Object.entries(entry ?? {})
  const invalid = (reason: string) => new InvalidConfiguration(`${path}: Invalid value: ${reason}`)
  if (other) {
    throw invalid(
      'more than one provider specified in a single element, should split into different list elements',
    )
  }
  if (name === identity) return [identity]
  if (name === 'kms')
    throw new InvalidConfiguration(
      refusedGap('field', name, "Kubarium doesn't simulate the provider kms"),
    )
  if (!secretLengths.has(name)) {
    throw invalid(
      'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity',
    )
  }
  const keysPath = `${path}.${name}.keys`
  return requireList(settings, 'keys', keysPath).map((key, index) =>
    parseKey(name, key, `${keysPath}[${index}]`),
  )
}

function parseRules(path: string, text: string | undefined): readonly EncryptionRule[] {
  const file = `encryption provider configuration file "${path}"`
  if (text === undefined) {
    const reason = `open ${path}: no such file or directory`
    throw new InvalidConfiguration(`error while loading file: error reading ${file}: ${reason}`)
  }
  const parsed = parseYaml(text)
  const { apiVersion, kind } = ((parsed.ok && parsed.value) || {}) as Fields
  if (
    !parsed.ok ||
    `${apiVersion} ${kind}` !== 'apiserver.config.k8s.io/v1 EncryptionConfiguration'
  ) {
    const unknown = `no kind "${kind ?? ''}" is registered for version "${apiVersion ?? ''}"`
    throw new InvalidConfiguration(`error decoding ${file}: ${parsed.ok ? unknown : parsed.error}`)
  }
  return requireList(parsed.value, 'resources', 'resources').map((rule, index) => {
    const providers = `resources[${index}].providers`
    return {
      resources: requireList(rule, 'resources', `resources[${index}].resources`).map(String),
      keys: requireList(rule, 'providers', providers).flatMap((entry, position) =>
        parseProvider(entry, `${providers}[${position}]`),
      ),
    }
  })
}

/** Returns the rules in a file, or kube-apiserver's error. `text` is undefined if it is missing. */
export function parseEncryptionConfiguration(
  path: string,
  text: string | undefined,
): readonly EncryptionRule[] | string | Gap {
  try {
    return parseRules(path, text)
  } catch (error) {
    if (!(error instanceof InvalidConfiguration)) throw error
    const notice = `error while parsing file: ${error.message}`
    return error.gap ? { ...error.gap, notice } : notice
  }
}

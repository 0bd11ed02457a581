import { decodeBase64, decodedLength, encodeBase64 } from '../../../std/base64'
import { bytesOf, textOf } from '../../../std/bytes'
import { parseJson } from '../../../std/json'
import type { ConfigMap, Secret, ServiceAccount } from '../../generated/core-v1'
import {
  type FieldError,
  forbidden,
  invalid,
  Path,
  required,
  tooLong,
  wholeObject,
} from '../../machinery/field'
import { byteLength, isConfigMapKey } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import { FIELD_IMMUTABLE, reportInvalid } from '../checks'
import { type KindStrategy, strategyOf } from '../strategy'

const sizeBytesMax = 1024 * 1024
const DATA = Path.of('data')
const BINARY_DATA = Path.of('binaryData')
const IMMUTABLE_SET = 'field is immutable when `immutable` is set'

type DataMap = Readonly<Record<string, string>>

function checkKeys(data: DataMap | undefined, path: Path, errors: FieldError[]): void {
  for (const key in data) {
    const messages = isConfigMapKey(key)
    if (messages.length > 0) reportInvalid(messages, key, path.key(key), errors)
  }
}

function checkImmutableData<T extends { readonly immutable?: boolean }>(
  next: T,
  old: T,
  fields: readonly (keyof T & string)[],
  errors: FieldError[],
): void {
  if (old.immutable !== true) return
  if (next.immutable !== true) errors.push(forbidden(Path.of('immutable'), IMMUTABLE_SET))
  for (const field of fields) {
    if (!semanticEqual(next[field] ?? {}, old[field] ?? {})) {
      errors.push(forbidden(Path.of(field), IMMUTABLE_SET))
    }
  }
}

function validateConfigMap(map: ConfigMap, errors: FieldError[]): void {
  checkKeys(map.data, DATA, errors)
  let size = 0
  for (const key in map.data) {
    if (map.binaryData && Object.hasOwn(map.binaryData, key)) {
      errors.push(invalid(DATA.key(key), key, 'duplicate of key present in binaryData'))
    }
    size += byteLength(map.data[key]!)
  }
  checkKeys(map.binaryData, BINARY_DATA, errors)
  for (const key in map.binaryData) size += decodedLength(map.binaryData[key]!)
  if (size > sizeBytesMax) errors.push(tooLong(wholeObject, sizeBytesMax))
}

/** The ConfigMap strategy (`pkg/registry/core/configmap`), with `ValidateConfigMap`. */
export const configMapStrategy: KindStrategy<ConfigMap> = strategyOf<ConfigMap>({
  revalidateMetadata: true,
  validate: validateConfigMap,
  validateUpdate(next, old, errors) {
    checkImmutableData(next, old, ['data', 'binaryData'], errors)
    validateConfigMap(next, errors)
  },
})

/** Merges a Secret's write-only `stringData` into `data`, and defaults `type` to Opaque. */
function secretDefaults(secret: Secret): Secret {
  let next = secret
  if (next.stringData) {
    const { stringData, ...rest } = next
    const data: Record<string, string> = { ...next.data }
    for (const key of Object.keys(stringData)) data[key] = encodeBase64(bytesOf(stringData[key]!))
    next = { ...rest, data } as Secret
  }
  return next.type ? next : { ...next, type: 'Opaque' }
}

/** The `data` keys that each Secret type requires. */
const REQUIRED_KEYS: { readonly [type: string]: readonly string[] } = {
  'kubernetes.io/tls': ['tls.crt', 'tls.key'],
  'kubernetes.io/dockercfg': ['.dockercfg'],
  'kubernetes.io/dockerconfigjson': ['.dockerconfigjson'],
}

function validateSecret(secret: Secret, errors: FieldError[]): void {
  const data = secret.data ?? {}
  checkKeys(data, DATA, errors)
  let size = 0
  for (const key in data) size += decodedLength(data[key]!)
  if (size > sizeBytesMax) errors.push(tooLong(DATA, sizeBytesMax))
  const type = secret.type ?? ''
  for (const key of REQUIRED_KEYS[type] ?? []) {
    if (!Object.hasOwn(data, key)) errors.push(required(DATA.key(key)))
    else if (key.startsWith('.docker')) checkJson(data[key]!, DATA.key(key), errors)
  }
  switch (type) {
    case 'kubernetes.io/service-account-token': {
      const name = 'kubernetes.io/service-account.name'
      if (secret.metadata.annotations?.[name]) return
      errors.push(required(Path.of('metadata', 'annotations').key(name)))
      return
    }
    case 'kubernetes.io/basic-auth':
      if (Object.hasOwn(data, 'username') || Object.hasOwn(data, 'password')) return
      errors.push(required(DATA.key('username')), required(DATA.key('password')))
      return
    case 'kubernetes.io/ssh-auth':
      if (!data['ssh-privatekey']) errors.push(required(DATA.key('ssh-privatekey')))
  }
}

function checkJson(base64: string, path: Path, errors: FieldError[]): void {
  const parsed = parseJson(textOf(decodeBase64(base64)))
  const value = parsed.ok ? parsed.value : undefined
  if (!parsed.ok) errors.push(invalid(path, '<secret contents redacted>', parsed.error))
  else if (typeof value !== 'object' || Array.isArray(value)) {
    const jsonType = Array.isArray(value)
      ? 'array'
      : typeof value === 'boolean'
        ? 'bool'
        : typeof value
    const detail = `json: cannot unmarshal ${jsonType} into Go value of type map[string]interface {}`
    errors.push(invalid(path, '<secret contents redacted>', detail))
  }
}

/** The Secret strategy (`pkg/registry/core/secret`), with `ValidateSecret`. */
export const secretStrategy: KindStrategy<Secret> = strategyOf<Secret>({
  revalidateMetadata: true,
  defaults: secretDefaults,
  validate: validateSecret,
  prepareForUpdate: (next, old) => (next.type ? next : { ...next, type: old.type }),
  validateUpdate(next, old, errors) {
    if (next.type !== old.type) errors.push(invalid(Path.of('type'), next.type, FIELD_IMMUTABLE))
    checkImmutableData(next, old, ['data'], errors)
    validateSecret(next, errors)
  },
})

/** The ServiceAccount strategy (`pkg/registry/core/serviceaccount`). Only metadata is validated. */
export const serviceAccountStrategy: KindStrategy<ServiceAccount> = strategyOf<ServiceAccount>({
  revalidateMetadata: true,
})

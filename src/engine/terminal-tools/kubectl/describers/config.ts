// kubectl's `ConfigMapDescriber`, `SecretDescriber` and `ServiceAccountDescriber`.
import type { ConfigMap, Secret, ServiceAccount } from '../../../api/generated/core-v1'
import { decodeBase64 } from '../../../std/base64'
import type { Description } from './description'
import { sortedKeys } from './values'

export function addConfigMap(to: Description, { metadata, data, binaryData }: ConfigMap): void {
  to.head(metadata).line(0, '').line(0, 'Data').line(0, '====')
  for (const key of sortedKeys(data)) {
    to.line(0, `${key}:`).line(0, '----').line(0, data?.[key]).line(0, '')
  }
  to.line(0, '').line(0, 'BinaryData').line(0, '====')
  for (const key of sortedKeys(binaryData)) {
    to.line(0, `${key}: ${decodedLength(binaryData?.[key])} bytes`)
  }
  to.line(0, '')
}

/** Returns the number of bytes that a base64 string decodes to. */
const decodedLength = (base64 = '') => Math.floor((base64.replace(/[=\s]/g, '').length * 3) / 4)

export function addSecret(to: Description, { metadata, type, data }: Secret): void {
  to.head(metadata).line(0, '').line(0, 'Type:', type)
  to.line(0, '').line(0, 'Data').line(0, '====')
  for (const key of sortedKeys(data)) {
    const isToken = key === 'token' && type === 'kubernetes.io/service-account-token'
    const value = data?.[key] ?? ''
    to.line(0, `${key}:`, isToken ? decodeBase64(value) : `${decodedLength(value)} bytes`)
  }
}

export function addServiceAccount(to: Description, account: ServiceAccount): void {
  const { metadata, imagePullSecrets = [] } = account
  const names = imagePullSecrets.map(({ name = '' }) => name)
  to.head(metadata).values('Image pull secrets', names)
}

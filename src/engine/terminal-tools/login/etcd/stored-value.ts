// The bytes that kube-apiserver's storage codecs write to etcd. Objects are stored by reference, and
// encoded only when a tool reads them.
import {
  encrypt,
  encryptionKeyOf,
  withoutEncryptionKey,
} from '../../../api/machinery/encryption-at-rest'
import type { KubeObject } from '../../../api/object'
import { writeProtobuf } from '../../../api/protobuf/envelope'
import { type Bytes, bytesOf, fromByteArray } from '../../../std/bytes'
import { goJson, sortKeys } from '../../../std/go-text'

/** The built-in API groups that are stored as JSON, like custom resources. */
const jsonGroups = /^(apiextensions|apiregistration)\.k8s\.io\//

/** Encodes a value: protobuf with the prefix `k8s\0` for a built-in kind, and otherwise JSON. */
export function encodeStoredValue(value: unknown): Bytes {
  if (typeof value !== 'object' || value === null) return String(value ?? '')
  const key = encryptionKeyOf(value)
  if (key) return encrypt(encodeStoredValue(withoutEncryptionKey(value as KubeObject)), key)
  const object = value as { readonly apiVersion?: string }
  const protobuf = jsonGroups.test(object.apiVersion ?? '') ? undefined : writeProtobuf(object)
  return protobuf ? fromByteArray(protobuf) : bytesOf(`${goJson(sortKeys(object))}\n`)
}

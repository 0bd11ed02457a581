// `kubectl create configmap`. Mirrors `ConfigMapOptions.createConfigMap` in k8s.io/kubectl.
import { encodeBase64 } from '../../../../api/machinery/base64'
import { goQuote } from '../../../../api/machinery/go-text'
import { isConfigMapKey } from '../../../../api/machinery/names'
import { bytesOf, textOf } from '../../../../userland/files/bytes'
import { Failure } from '../../failure'
import { sortKeys } from '../../printers/json'
import { nameSuffixHash } from '../../writing/name-hash'
import { creator, metadataOf } from './creator'
import { readKeys } from './key-sources'

export const createConfigMap = creator('create configmap', {
  resource: 'configmaps',
  failed: 'failed to create configmap: ',
  build(call, name) {
    const data: { [key: string]: string } = {}
    const binaryData: { [key: string]: string } = {}
    for (const { key, value } of readKeys(call, (one) => isConfigMapKey(one).length === 0)) {
      const faults = isConfigMapKey(key)
      if (faults.length > 0) {
        throw new Failure(
          `${goQuote(key)} is not a valid key name for a ConfigMap: ${faults.join(',')}`,
        )
      }
      for (const [held, where] of [
        [data, 'Data'],
        [binaryData, 'BinaryData'],
      ] as const) {
        if (!Object.hasOwn(held, key)) continue
        throw new Failure(
          `cannot add key ${goQuote(key)}, another key by that name already exists in ${where} for ConfigMap ${goQuote(name)}`,
        )
      }
      const text = textOf(value)
      if (bytesOf(text) === value) data[key] = text
      else binaryData[key] = encodeBase64(value)
    }
    const content = {
      ...(Object.keys(data).length > 0 ? { data: sortKeys(data) } : {}),
      ...(Object.keys(binaryData).length > 0 ? { binaryData: sortKeys(binaryData) } : {}),
    }
    const hashed = { kind: 'ConfigMap', name, data: null, ...content }
    const whole = call.flags.is('append-hash') ? `${name}-${nameSuffixHash(hashed)}` : name
    return {
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: metadataOf(call, whole),
      ...content,
    }
  },
})

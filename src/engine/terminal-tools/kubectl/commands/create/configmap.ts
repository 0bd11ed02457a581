// `kubectl create configmap`. Mirrors `ConfigMapOptions.createConfigMap` in k8s.io/kubectl.

import { isConfigMapKey } from '../../../../api/machinery/names'
import { encodeBase64 } from '../../../../std/base64'
import { bytesOf, textOf } from '../../../../std/bytes'
import { goQuote, sortKeys } from '../../../../std/go-text'
import { CliFailure } from '../../../cobra/failure'
import { nameSuffixHash } from '../../writing/name-hash'
import { readKeys } from './key-sources'
import { createSubcommand, metadataOf } from './subcommand'

export const createConfigMap = createSubcommand('create configmap', {
  resource: 'configmaps',
  errorPrefix: 'failed to create configmap: ',
  *build(call, name) {
    const data: { [key: string]: string } = {}
    const binaryData: { [key: string]: string } = {}
    for (const { key, value } of yield* readKeys(call, (one) => isConfigMapKey(one).length === 0)) {
      const errors = isConfigMapKey(key)
      if (errors.length > 0) {
        throw new CliFailure(
          `${goQuote(key)} is not a valid key name for a ConfigMap: ${errors.join(',')}`,
        )
      }
      for (const [entries, fieldName] of [
        [data, 'Data'],
        [binaryData, 'BinaryData'],
      ] as const) {
        if (!Object.hasOwn(entries, key)) continue
        throw new CliFailure(
          `cannot add key ${goQuote(key)}, another key by that name already exists in ${fieldName} for ConfigMap ${goQuote(name)}`,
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
    const hashInput = { kind: 'ConfigMap', name, data: null, ...content }
    const finalName = call.flags.is('append-hash') ? `${name}-${nameSuffixHash(hashInput)}` : name
    return {
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: metadataOf(call, finalName),
      ...content,
    }
  },
})

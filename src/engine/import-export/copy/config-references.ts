import type { PodSpec } from '../../api/generated/core-v1'
import { allContainersOf } from './pod-spec'

export interface ConfigReference {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
  readonly keys: readonly string[]
}

interface ConfigSource {
  readonly name?: string | undefined
  readonly optional?: boolean | undefined
  readonly key?: string
  readonly items?: readonly { readonly key: string }[] | undefined
}

/** The ConfigMaps and Secrets without which a pod doesn't start, with the keys that it names. */
export function configReferences(spec: PodSpec): readonly ConfigReference[] {
  const references: ConfigReference[] = []
  const add = (configMap: ConfigSource | undefined, secret: ConfigSource | undefined) => {
    const { name, optional, key, items = [] } = configMap ?? secret ?? {}
    const keys = key ? [key] : items.map((item) => item.key)
    if (name && !optional) references.push({ kind: configMap ? 'ConfigMap' : 'Secret', name, keys })
  }
  for (const { configMap, secret, projected } of spec.volumes ?? []) {
    add(configMap, secret && { ...secret, name: secret.secretName })
    for (const source of projected?.sources ?? []) add(source.configMap, source.secret)
  }
  for (const { envFrom = [], env = [] } of allContainersOf(spec)) {
    for (const { configMapRef, secretRef } of envFrom) add(configMapRef, secretRef)
    for (const { valueFrom } of env) add(valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef)
  }
  return references.filter(({ name }) => name !== 'kube-root-ca.crt')
}

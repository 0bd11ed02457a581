import type { ConfigMap, Pod, Secret, Service } from '../../api/generated/core-v1'
import type { Gateway } from '../../api/generated/gateway-v1'
import type { KubeObject } from '../../api/object'
import { isListedSecret } from '../../lab/host/attachment'
import { typeOf } from './object-type'
import { templateOf } from './pod-template'
import type { Part } from './reference'

/** Returns an object's keys, ports or listeners. Undefined if any value may be valid. */
export function partsOf(
  object: KubeObject,
  noun: Part['noun'],
  pods: readonly Pod[] = [],
): readonly unknown[] | undefined {
  const type = typeOf(object)
  if (noun === 'key') {
    if (isListedSecret(object)) return undefined
    const config = object as Pick<Secret, 'type' | 'data' | 'stringData'> &
      Pick<ConfigMap, 'binaryData'>
    // The token controller adds the keys.
    if (config.type === 'kubernetes.io/service-account-token') return undefined
    return Object.keys({ ...config.data, ...config.stringData, ...config.binaryData })
  }
  if (type === 'Service' || type === 'Gateway') {
    const { spec } = object as Service
    if (spec?.type === 'ExternalName') return undefined
    const ports = spec?.ports ?? (object as Gateway).spec?.listeners ?? []
    return ports.flatMap(({ name, port }) => [name, port])
  }
  const specs = [templateOf(object), ...pods].flatMap((pod) => pod?.spec ?? [])
  if (specs.length === 0) return undefined
  return specs
    .flatMap(({ containers, initContainers = [] }) => [
      ...containers,
      ...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always'),
    ])
    .flatMap(({ ports = [] }) => ports.map(({ name }) => name))
}

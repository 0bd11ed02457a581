import type { Pod, Secret, Service, ServicePort } from '../../api/generated/core-v1'
import { matchesBackendPort } from '../../api/networking/ingress-port'
import type { KubeObject } from '../../api/object'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import { isListedSecret } from '../../lab/host/attachment'
import { childAt, fieldOf } from '../../std/plain-object'
import { typeOf } from './object-type'
import { containersAt, templateOf } from './pod-template'
import { itemsAt, type ReferencedPart } from './reference'

const PORT_LISTS = new Map([
  ['Service', 'ports'],
  ['Gateway', 'listeners'],
])

export const valueAt = (root: unknown, path: FieldPath): unknown => path.reduce(childAt, root)

/** Returns the paths of an object's keys, or of the names and numbers of its ports or listeners. */
export function partFields(object: KubeObject, noun: ReferencedPart['noun']): readonly FieldPath[] {
  if (noun === 'key') {
    return ['data', 'stringData', 'binaryData'].flatMap((map) =>
      Object.keys(fieldOf(object, map) ?? {}).map((key) => [map, key]),
    )
  }
  const namesAndNumbers = (list: FieldPath, number: string) =>
    itemsAt(valueAt(object, list) as readonly unknown[] | undefined, ...list).flatMap(([, at]) => [
      [...at, 'name'],
      [...at, number],
    ])
  const list = PORT_LISTS.get(typeOf(object))
  if (list) return namesAndNumbers(['spec', list], 'port')
  return containersAt(object)
    .filter(([{ restartPolicy }, at]) => at.at(-2) === 'containers' || restartPolicy === 'Always')
    .flatMap(([, at]) => namesAndNumbers([...at, 'ports'], 'containerPort'))
}

/** Returns the port of a Service that ingress-nginx uses for a part. Undefined if it finds none. */
export function nginxPortFor(
  target: KubeObject | undefined,
  part: ReferencedPart,
): ServicePort | undefined {
  if (!part.isIngressBackend) return undefined
  return (target as Service | undefined)?.spec?.ports?.find((port) =>
    matchesBackendPort(port, part.value),
  )
}

/** Returns an object's keys, ports or listeners. Undefined if any value may be valid. */
export function partsOf(
  object: KubeObject,
  noun: ReferencedPart['noun'],
  pods: readonly Pod[] = [],
): readonly unknown[] | undefined {
  if (noun === 'key') {
    if (isListedSecret(object)) return undefined
    // The token controller adds the keys.
    if ((object as Secret).type === 'kubernetes.io/service-account-token') return undefined
    return [...new Set(partFields(object, noun).map((path) => path.at(-1)))]
  }
  if (PORT_LISTS.has(typeOf(object))) {
    if ((object as Service).spec?.type === 'ExternalName') return undefined
    return partFields(object, noun).map((path) => valueAt(object, path))
  }
  const owners = [object, ...pods].filter((one) => templateOf(one)?.spec)
  if (owners.length === 0) return undefined
  return owners.flatMap((one) =>
    partFields(one, noun)
      .filter((path) => path.at(-1) === 'name')
      .map((path) => valueAt(one, path)),
  )
}

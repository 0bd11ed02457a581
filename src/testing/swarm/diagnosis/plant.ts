// Plants a mistake in the app, and says which sources a diagnosis may name for it.
import type { KubeObject } from '#engine/api/object'
import type { FieldPath, Source } from '#engine/lab/diagnosis/diagnosis'
import { sourceText } from '#engine/lab/diagnosis/text'
import { idOf } from '../../checkers/health'
import { baseObjects, optionalObjects, type SwarmWorkloadKind, workload } from './app'
import type { FieldAddress, PlantedMistake } from './mistakes'

export const containerPaths = ['containers[0]', 'containers[1]', 'initContainers[0]'] as const

/** What the variables of a `FieldAddress` stand for. */
export interface FieldVariables {
  readonly kind: SwarmWorkloadKind
  readonly name: string
  readonly container: (typeof containerPaths)[number]
  readonly namespace: string
}

export interface Planted {
  readonly healthy: readonly KubeObject[]
  /** It shares the unchanged objects with `healthy`. */
  readonly broken: readonly KubeObject[]
  /** The id of the entry that is stuck. */
  readonly entry: string
  /** The broken field, and then the others that may be named, in the format of `sourceText`. */
  readonly sources: readonly string[]
}

/** Replaces the variables, and adds the namespace. */
function resolve(
  place: FieldAddress,
  { kind, name, container, namespace }: FieldVariables,
): string {
  const template = kind === 'Pod' ? '' : 'spec.template.'
  return place
    .replace('$container', `$pod.${container}`)
    .replace('$pod', `$workload ${template}spec`)
    .replace('$meta', `$workload ${template}metadata`)
    .replace('$workload', `${kind.toLowerCase()}/${name}`)
    .replace('/', namespace === 'default' ? '/' : `/${namespace}/`)
    .replace('$namespace', `namespace/${namespace}`)
}

export function withValue(parent: unknown, [key, ...rest]: FieldPath, value: unknown): unknown {
  if (key === undefined) return value
  const child = withValue((parent as Record<string, unknown>)[key], rest, value)
  if (Array.isArray(parent)) return Object.assign([...parent], { [key]: child })
  const { [key]: _, ...others } = parent as Record<string, unknown>
  return child === undefined ? others : { ...(parent as object), [key]: child }
}

/** Returns a copy with a field set, such as `spec.ports[0].port`. Undefined removes it. */
export const withField = (object: KubeObject, field: string, value: unknown): KubeObject =>
  withValue(object, field.match(/[^.[\]]+/g) ?? [], value) as KubeObject

export function withValueAt(
  objects: readonly KubeObject[],
  { at, value }: Pick<PlantedMistake, 'at' | 'value'>,
  site: FieldVariables,
): readonly KubeObject[] {
  const [id, field = ''] = resolve(at, site).split(' ')
  return objects.map((object) => (idOf(object) === id ? withField(object, field, value) : object))
}

export function plant(mistake: PlantedMistake, site: FieldVariables): Planted {
  const { at, or = [], given = {}, needs = [], entry = '$workload' } = mistake
  const { kind, name, namespace } = site
  const needed = optionalObjects.filter((object) => needs.includes(idOf(object)))
  const objects: readonly KubeObject[] = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    ...[...baseObjects, ...needed, workload(kind, name)]
      .map((object) => withField(object, 'metadata.namespace', namespace))
      // The Ingresses of all namespaces share one controller.
      .map((one) =>
        one.kind === 'Ingress' ? withField(one, 'spec.rules[0].host', `${namespace}.test`) : one,
      ),
  ]
  const healthy = Object.entries(given).reduce(
    (all, [place, value]) => withValueAt(all, { at: place, value }, site),
    objects,
  )
  // The source for a missing field is its parent.
  const parent = mistake.value === undefined ? [at.replace(/\.\w+$/, '')] : []
  return {
    healthy,
    broken: withValueAt(healthy, mistake, site),
    entry: resolve(entry, site),
    sources: [at, ...parent, ...or].map((place) => resolve(place, site)),
  }
}

/** Matches a source that is a whole object, pod or container. */
const unspecific = /^\S+( spec(\.template(\.spec)?)?(\.(initC|c)ontainers(\[\d+\])?)?)?$/
const isWithin = (child: string, parent: string) =>
  [`${parent}.`, `${parent}[`].some((prefix) => child.startsWith(prefix))

/** Whether a source is one of the mistake's, or a child or a parent of one that is still specific. */
export function isSourceOf({ sources }: Planted, source: Source): boolean {
  const named = sourceText(source)
  return sources.some(
    (one) =>
      named === one ||
      (isWithin(named, one) && !unspecific.test(one)) ||
      (isWithin(one, named) && !unspecific.test(named)),
  )
}

// Decides which objects and machines a stage direction's target names.
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import { API_GROUPS } from '../../api/machinery/discovery'
import { matchesLabels, parseLabelSelector } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import type { MachineState } from '../state'
import type { MachinesTarget, ObjectsTarget } from './stage-direction'

interface NamedResource {
  readonly group: string
  readonly kind: string
  /** The plural, as in the API's paths. */
  readonly resource: string
  /** Every name that kubectl accepts, in lowercase. */
  readonly names: readonly string[]
}

const builtInResources: readonly NamedResource[] = API_GROUPS.flatMap(({ name: group, versions }) =>
  (versions[0]?.resources ?? []).map(({ name: resource, kind, shortNames = [] }) => {
    return { group, kind, resource, names: [resource, kind.toLowerCase(), ...shortNames] }
  }),
)

/** Resolves a type such as `po` or `deployments.apps`, as kubectl does. Undefined if it is unknown. */
export function resolveResource(
  type: string,
  definitions: readonly CustomResourceDefinition[] = [],
): NamedResource | undefined {
  const custom = definitions.map(({ spec: { group, names } }) => {
    const { kind, plural: resource, singular = resource, shortNames = [] } = names
    return { group, kind, resource, names: [resource, singular, kind.toLowerCase(), ...shortNames] }
  })
  const [, name = '', prefix = ''] = /^([^.]*)(?:\.v\d\w*)?\.?(.*)$/.exec(type) ?? []
  return [...builtInResources, ...custom].find(
    ({ group, names }) => names.includes(name) && group.startsWith(prefix),
  )
}

/** Returns a predicate for the objects of the target's resource. */
export function objectMatcher(target: ObjectsTarget): (object: KubeObject) => boolean {
  const { name, selector = '', namespace = 'default' } = target
  const labels = parseLabelSelector(selector)
  return ({ metadata }) =>
    (name === undefined || metadata.name === name) &&
    (!metadata.namespace || namespace === '*' || metadata.namespace === namespace) &&
    labels.ok &&
    matchesLabels(labels.selector, metadata.labels)
}

export function matchesMachine(
  { id, role }: MachinesTarget,
  machine: Pick<MachineState, 'id' | 'role'>,
): boolean {
  return (id === undefined || machine.id === id) && (role === undefined || machine.role === role)
}

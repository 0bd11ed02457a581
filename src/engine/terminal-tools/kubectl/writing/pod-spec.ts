import type { Container, PodSpec } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { globMatcher } from '../../../std/regex/glob'
import { CliFailure } from '../../cobra/failure'

type Fields = { readonly [field: string]: unknown }

/** The path to the pod spec, for the kinds that don't keep it at `spec.template.spec`. */
const podSpecPaths: { readonly [kind: string]: readonly string[] } = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
}
const templateKinds = [
  'Deployment',
  'DaemonSet',
  'StatefulSet',
  'ReplicaSet',
  'Job',
  'ReplicationController',
]
const templatePath = ['spec', 'template', 'spec']

/**
 * Returns the object with `change` applied to its pod spec. All other fields are shared with the
 * original. kubectl's `updatePodSpecForObject`.
 */
export function withPodSpec<T extends KubeObject>(
  object: T,
  change: (spec: PodSpec) => PodSpec,
): T {
  const { apiVersion = '', kind = '' } = object
  const path = templateKinds.includes(kind) ? templatePath : podSpecPaths[kind]
  if (path) return updateAtPath(object as unknown as Fields, path, change) as unknown as T
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1)
  throw new CliFailure(
    `the object is not a pod or does not have a pod template: *${version}.${kind}`,
  )
}

function updateAtPath(
  fields: Fields,
  [field = '', ...rest]: readonly string[],
  change: (spec: PodSpec) => PodSpec,
): Fields {
  const before = (fields[field] ?? {}) as Fields
  const after =
    rest.length === 0 ? change(before as unknown as PodSpec) : updateAtPath(before, rest, change)
  return after === before ? fields : { ...fields, [field]: after }
}

/**
 * Returns a copy of a pod spec with `change` applied to each container and init container whose
 * name matches.
 */
export function withContainers(
  spec: PodSpec,
  matchesName: (name: string) => boolean,
  change: (container: Container) => Container,
): PodSpec {
  const mapContainers = (containers: readonly Container[] | undefined) =>
    containers?.map((container) => (matchesName(container.name) ? change(container) : container))
  const { containers, initContainers } = spec
  return {
    ...spec,
    containers: mapContainers(containers) ?? [],
    ...(initContainers ? { initContainers: mapContainers(initContainers)! } : {}),
  }
}

export function containersOf(object: KubeObject): readonly Container[] {
  let found: readonly Container[] = []
  withPodSpec(object, (spec) => {
    found = [...spec.containers, ...(spec.initContainers ?? [])]
    return spec
  })
  return found
}

/** Returns a matcher for container names. `*` matches any characters, as in `-c 'web*'`. */
export function containerNameMatcher(pattern: string): (name: string) => boolean {
  return globMatcher(pattern.replace(/[\\?[\]]/g, '\\$&'))
}

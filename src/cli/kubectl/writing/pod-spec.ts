import type { Container, PodSpec } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { globMatcher } from '../../../userland/regex/glob'
import { Failure } from '../failure'

type Parts = { readonly [field: string]: unknown }

/** The path to the pod spec, for the kinds that don't keep it at `spec.template.spec`. */
const paths: { readonly [kind: string]: readonly string[] } = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
}
const templated = [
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
  const path = templated.includes(kind) ? templatePath : paths[kind]
  if (path) return changedAt(object as unknown as Parts, path, change) as unknown as T
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1)
  throw new Failure(`the object is not a pod or does not have a pod template: *${version}.${kind}`)
}

function changedAt(
  parts: Parts,
  [field = '', ...below]: readonly string[],
  change: (spec: PodSpec) => PodSpec,
): Parts {
  const before = (parts[field] ?? {}) as Parts
  const after =
    below.length === 0 ? change(before as unknown as PodSpec) : changedAt(before, below, change)
  return after === before ? parts : { ...parts, [field]: after }
}

/**
 * Returns a copy of a pod spec with `change` applied to each container and init container whose
 * name matches.
 */
export function withContainers(
  spec: PodSpec,
  isMeant: (name: string) => boolean,
  change: (container: Container) => Container,
): PodSpec {
  const each = (containers: readonly Container[] | undefined) =>
    containers?.map((one) => (isMeant(one.name) ? change(one) : one))
  const { containers, initContainers } = spec
  return {
    ...spec,
    containers: each(containers) ?? [],
    ...(initContainers ? { initContainers: each(initContainers)! } : {}),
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
export function matcherOf(pattern: string): (name: string) => boolean {
  return globMatcher(pattern.replace(/[\\?[\]]/g, '\\$&'))
}

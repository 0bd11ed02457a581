import type { Container, PodSpec } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { globMatcher } from '../../../userland/regex/glob'
import { Failure } from '../failure'

type Parts = { readonly [field: string]: unknown }

/** Where kinds keep the pods that they make. */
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

/** The object with another pod spec; all else of it is shared. */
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

/** Each container and init container that is meant; the same spec when nothing changes. */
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

/** `*` stands for any letters, as in `-c 'web*'`. */
export function matcherOf(pattern: string): (name: string) => boolean {
  return globMatcher(pattern.replace(/[\\?[\]]/g, '\\$&'))
}

// Applies `labels`, `commonLabels` and `commonAnnotations`, at the fields that kustomize has built in.

import { withFields } from './field-specs'
import type { FieldSpec, Kustomization } from './kustomization'
import type { KustomizeResource } from './resource'

type Pairs = { readonly [key: string]: string }

const fields = (kinds: string, path: string, create = false): readonly FieldSpec[] =>
  kinds.split(' ').map((kind) => ({ kind, path, create }))

const workloads = 'Deployment ReplicaSet DaemonSet StatefulSet'

const templateFields = (name: string): readonly FieldSpec[] => [
  { path: `metadata/${name}`, create: true },
  ...fields(`${workloads} ReplicationController Job`, `spec/template/metadata/${name}`, true),
  ...fields('CronJob', `spec/jobTemplate/metadata/${name}`, true),
  ...fields('CronJob', `spec/jobTemplate/spec/template/metadata/${name}`, true),
]

const labelFields = [
  ...templateFields('labels'),
  ...fields('StatefulSet', 'spec/volumeClaimTemplates[]/metadata/labels', true),
]

const placementRules = ['podAffinity', 'podAntiAffinity'].flatMap((rule) => [
  `affinity/${rule}/requiredDuringSchedulingIgnoredDuringExecution`,
  `affinity/${rule}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
])

const selectorFields = [
  ...fields('Service ReplicationController', 'spec/selector', true),
  ...fields(workloads, 'spec/selector/matchLabels', true),
  ...fields('Job PodDisruptionBudget', 'spec/selector/matchLabels'),
  ...fields('CronJob', 'spec/jobTemplate/spec/selector/matchLabels'),
  ...[...placementRules, 'topologySpreadConstraints'].flatMap((rule) =>
    fields('Deployment StatefulSet', `spec/template/spec/${rule}/labelSelector/matchLabels`),
  ),
  ...['spec', 'spec/ingress/from', 'spec/egress/to'].flatMap((peer) =>
    fields('NetworkPolicy', `${peer}/podSelector/matchLabels`),
  ),
]

/** Adds labels or annotations to the maps that `specs` name. */
export function withPairs(
  all: readonly KustomizeResource[],
  pairs: Pairs | undefined,
  specs: readonly FieldSpec[],
): readonly KustomizeResource[] {
  if (Object.keys(pairs ?? {}).length === 0) return all
  return all.map((at) => withFields(at, specs, (old) => ({ ...(old as Pairs), ...pairs })))
}

export function withLabels(
  all: readonly KustomizeResource[],
  { labels = [], commonLabels, commonAnnotations }: Kustomization,
): readonly KustomizeResource[] {
  let labeled = all
  for (const rule of [...labels, { pairs: commonLabels, includeSelectors: true }]) {
    const own = rule.includeTemplates ? labelFields : labelFields.slice(0, 1)
    labeled = withPairs(
      labeled,
      rule.pairs,
      rule.includeSelectors ? [...labelFields, ...selectorFields] : own,
    )
  }
  return withPairs(labeled, commonAnnotations, templateFields('annotations'))
}

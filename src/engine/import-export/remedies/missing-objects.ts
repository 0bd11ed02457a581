// The objects that an app's README creates by hand: Secrets, claims and the like.

import type { Deployment } from '../../api/generated/apps-v1'
import type { ConfigMap, PodSpec } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { unusedClaim } from '../../explain/references/unused-claim'
import { products, splitWords } from '../../lab/calls/products'
import { editDistance } from '../../std/closest-word'
import { groupBy } from '../../std/group-by'
import { configReferences } from '../copy/config-references'
import { allContainersOf } from '../copy/pod-spec'
import {
  createLine,
  type IndexedApp,
  kubectl,
  listNames,
  listWorkloads,
  type Obstacle,
  patchLine,
} from './obstacle'

const placeholder = 'placeholder'
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

/** The variable without which a database doesn't start, for a Secret whose keys no manifest names. */
const requiredVariables = new Map(
  products
    .flatMap(({ requires = {} }) => Object.entries(requires))
    .flatMap(([name, images]) => splitWords(images).map((image) => [image, name])),
)

export function missingObjectObstacles(app: IndexedApp): readonly Obstacle[] {
  return [
    ...configObstacles(app),
    ...claimObstacles(app),
    ...admissionObstacles(app),
    ...runtimeObstacles(app),
  ]
}

function configObstacles(app: IndexedApp): readonly Obstacle[] {
  const uses = app
    .waitingPods()
    .filter(({ status }) => status?.phase === 'Pending')
    .flatMap((pod) =>
      configReferences(withUsedVolumes(pod.spec)).map((reference) => ({ pod, ...reference })),
    )
  const byObject = groupBy(
    uses,
    ({ pod, kind, name }) => `${kind} ${pod.metadata.namespace}/${name}`,
  )
  return [...byObject].flatMap(([id, own]) => {
    const { pod, kind, name } = own[0] as (typeof own)[number]
    const { namespace = '' } = pod.metadata
    const others = app
      .all<ConfigMap>(kind)
      .filter(({ metadata }) => metadata.namespace === namespace)
    const names = others.map(({ metadata }) => metadata.name)
    const existing = others.find(({ metadata }) => metadata.name === name)
    const guess = (spec: PodSpec) => (existing?.data ? [] : guessedKeys(spec, name))
    const keys = own.flatMap((use) => [...use.keys, ...guess(use.pod.spec)])
    if (existing) return missingKeyObstacle(existing, keys)
    if (isMisspelled(name, names)) return []
    const values = [...new Set(keys)].map((key) => `--from-literal=${key}=${valueFor(key)}`)
    const type = kind === 'Secret' ? ['secret', 'generic'] : ['configmap']
    const users = listWorkloads(own.map((use) => use.pod))
    const content = values.length > 0 ? 'has made-up values' : 'is empty, because no key is named'
    return {
      id,
      title: `${kind} ${name} doesn't exist.`,
      detail: `The pods of ${users} can't start without it. The placeholder ${content}. Any host that the real one names isn't called.`,
      remedy: {
        label: 'Create placeholder',
        lines: [kubectl('create', ...type, name, '-n', namespace, ...values)],
      },
    }
  })
}

/** The kubelet skips a volume that no container mounts. */
function withUsedVolumes(spec: PodSpec): PodSpec {
  const mounts = allContainersOf(spec).flatMap(({ volumeMounts = [] }) => volumeMounts)
  const volumes = (spec.volumes ?? []).filter(({ name }) => mounts.some((one) => one.name === name))
  return { ...spec, volumes }
}

function missingKeyObstacle(object: ConfigMap, wanted: readonly string[]): readonly Obstacle[] {
  const { kind = '', metadata, data, binaryData } = object
  const present = Object.keys({ ...data, ...binaryData })
  const keys = [...new Set(wanted)].filter(
    (key) => !present.includes(key) && !isMisspelled(key, present),
  )
  if (keys.length === 0) return []
  const values = Object.fromEntries(keys.map((key) => [key, valueFor(key)]))
  const line = patchLine(kind.toLowerCase(), object, {
    [kind === 'Secret' ? 'stringData' : 'data']: values,
  })
  return [
    {
      id: `keys ${metadata.uid} ${keys}`,
      title: `${kind} ${metadata.name} has no ${listNames(keys)}.`,
      detail: "The pods that name such a key can't start. The placeholder has made-up values.",
      remedy: { label: 'Add placeholder', lines: [line] },
    },
  ]
}

function claimObstacles(app: IndexedApp): readonly Obstacle[] {
  const uses = app.waitingPods().flatMap((pod) => {
    const { namespace = '' } = pod.metadata
    // A StatefulSet creates its own claims, whose names end with the pod's.
    const names = (pod.spec.volumes ?? [])
      .flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])
      .filter((name) => !name.endsWith(`-${pod.metadata.name}`))
    return names.map((name) => ({ pod, metadata: { name, namespace } }))
  })
  return [...groupBy(uses, keyOf)].flatMap(([key, own]) => {
    const { metadata } = own[0] as (typeof own)[number]
    const existing = app.all('PersistentVolumeClaim').map(keyOf)
    if (existing.includes(key) || isMisspelled(key, existing)) return []
    // A second claim would hide a wrong name.
    if (
      unusedClaim(app.state.objects.filter((one) => one.metadata.namespace === metadata.namespace))
    )
      return []
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata,
      spec: claimSpec,
    }
    return {
      id: `PersistentVolumeClaim ${key}`,
      title: `The claim ${metadata.name} doesn't exist.`,
      detail: `The pods of ${listWorkloads(own.map(({ pod }) => pod))} stay Pending. The new claim asks for 1Gi.`,
      remedy: { label: 'Create claim', lines: [createLine(claim)] },
    }
  })
}

/** Whether a name differs from an existing one by one letter. A placeholder would hide that mistake. */
export function isMisspelled(name: string, names: readonly string[]): boolean {
  // Siblings differ by a number or a last letter, as `db-1` and `db-2`, or `app-a` and `app-b`.
  const stem = (text: string) => text.replace(/\d|-[a-z]$/g, '')
  return names.some((other) => editDistance(name, other) === 1 && stem(name) !== stem(other))
}

export const valueFor = (key: string): string => (/port$/i.test(key) ? '8080' : placeholder)

function guessedKeys(spec: PodSpec, name: string): readonly string[] {
  return allContainersOf(spec)
    .filter(({ envFrom = [] }) => envFrom.some(({ secretRef }) => secretRef?.name === name))
    .flatMap(({ image = '' }) => requiredVariables.get(image.replace(/^.*\/|[:@].*/g, '')) ?? [])
}

/** Finds the objects without which admission refuses a workload's pods. */
function admissionObstacles(app: IndexedApp): readonly Obstacle[] {
  const lacks = (kind: string, name: string, namespace?: string) => {
    const names = app
      .all(kind)
      .flatMap(({ metadata }) => (metadata.namespace === namespace ? metadata.name : []))
    return !names.includes(name) && !isMisspelled(name, names)
  }
  const needs = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job']
    .flatMap((kind) => app.own<Deployment>(kind))
    .flatMap(({ metadata: { name: user, namespace = '' }, spec }) => {
      const { serviceAccountName: account, priorityClassName: priority } = spec.template.spec ?? {}
      const lacksAccount =
        account && account !== 'default' && lacks('ServiceAccount', account, namespace)
      const lacksPriority = priority && lacks('PriorityClass', priority)
      return [
        ...(lacksAccount
          ? [{ kind: 'ServiceAccount', name: account, flags: ['-n', namespace], user }]
          : []),
        ...(lacksPriority
          ? [{ kind: 'PriorityClass', name: priority, flags: ['--value=0'], user }]
          : []),
      ]
    })
  return [...groupBy(needs, ({ kind, name, flags }) => `${kind} ${name} ${flags}`)].map(
    ([id, own]) => {
      const { kind, name, flags } = own[0] as (typeof own)[number]
      const users = listNames(own.map(({ user }) => user))
      const limit = kind === 'ServiceAccount' ? 'no permissions' : 'the default priority'
      return {
        id,
        title: `${kind} ${name} doesn't exist.`,
        detail: `The API server refuses the pods of ${users}. The new one has ${limit}.`,
        remedy: { label: 'Create', lines: [kubectl('create', kind.toLowerCase(), name, ...flags)] },
      }
    },
  )
}

/** Whether no object of a cluster-scoped kind has the name, but one nearly does. */
export function isMisspelledObject(app: IndexedApp, kind: string, name: string): boolean {
  return !app.find(kind, name) && isMisspelled(name, app.all(kind).map(keyOf))
}

function runtimeObstacles(app: IndexedApp): readonly Obstacle[] {
  const kind = 'RuntimeClass'
  const names = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job']
    .flatMap((one) => app.own<Deployment>(one))
    .flatMap(({ spec }) => spec.template.spec?.runtimeClassName || [])
    .filter((name) => !app.find(kind, name) && !isMisspelledObject(app, kind, name))
  return [...new Set(names)].map((name) => {
    const object = { apiVersion: 'node.k8s.io/v1', kind, metadata: { name }, handler: 'runc' }
    return {
      id: `${kind} ${name}`,
      title: `${kind} ${name} doesn't exist.`,
      detail: 'The API server refuses the pods that name it. The new one uses runc.',
      remedy: { label: 'Create class', lines: [createLine(object)] },
    }
  })
}

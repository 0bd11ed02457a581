import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { podFieldSupport, type UnsimulatedFields } from '#engine/api/kinds/pod/field-support'
import { optionNames } from '#engine/api/machinery/not-simulated'
import { resolveNode, type SchemaData, type SchemaNode } from '../parse/kubernetes-schema'
import { parseManifest } from '../parse/parse-manifest'
import { findNotes } from './find-notes'
import { notSimulated } from './not-simulated'

const src = path.resolve(import.meta.dirname, '../..')
const schema = JSON.parse(
  readFileSync(path.join(src, 'engine/api/data/schema.json'), 'utf8'),
) as SchemaData

const commentLines = /^ *(\/\/|\/\*\*|\* ).*$/gm

/** The components that act on fields. The API server and most of `api` only store and validate them. */
const engineFiles = [
  'engine/node',
  'engine/userland/images',
  'engine/control-plane/scheduler',
  'engine/control-plane/controllers',
  'engine/cluster',
  'engine/add-ons/ingress',
  'engine/add-ons/cloud',
  'engine/add-ons/csi',
].flatMap((directory) =>
  readdirSync(path.join(src, directory), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !/test|testing|-flags/.test(file))
    .map((file) => `${directory}/${file.replaceAll(path.sep, '/')}`),
)

/** Their source without comments, and the rules of policies that the nodes share with the page. */
const engine = [...engineFiles, 'engine/api/networking/network-policies.ts'].map((file) => ({
  file,
  text: readFileSync(path.join(src, file), 'utf8').replace(commentLines, ''),
}))

/**
 * Names of unsimulated fields that still occur in the engine's source for another reason, each with
 * a pattern for the files that may contain it.
 */
const otherUses: { readonly [field: string]: RegExp } = {
  // The runtime checks that a profile exists, and the kubelet that a pull secret does.
  localhostProfile: /security-context/,
  imagePullSecrets: /^engine\/node\/kubelet\//,
  kind: /./,
  driver: /./,
  capacity: /./,
  // PersistentVolumes of type `csi` work, and the binder matches their attributes class.
  csi: /./,
  volumeAttributesClassName: /volume|csi|storage/,
  // The scheduler keeps two pods that name the same disk of these types apart.
  ...Object.fromEntries(
    ['awsElasticBlockStore', 'gcePersistentDisk', 'iscsi', 'rbd'].map((type) => [
      type,
      /volume-restrictions/,
    ]),
  ),
}

/** Fields that only the API server acts on, or that have no effect in a real cluster either. */
const exemptFields = new Set([
  // The API server converts it to an entry of `metrics`.
  'targetCPUUtilizationPercentage',
  'immutable',
  'stringData',
  'manualSelector',
  'automountServiceAccountToken',
  'allocateLoadBalancerNodePorts',
  'clusterIPs',
  'ipFamilyPolicy',
  'globalDefault',
  'unhealthyPodEvictionPolicy',
  'kubeletConfigKey',
  'configSource',
  'externalID',
  'serviceAccount',
  // `exitCodes` is read by the restart rules that the API server and the kubelet share.
  'exitCodes',
])

/** The kinds that users write and that some component acts on. */
const simulated = [
  'Pod',
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'Service',
  'ConfigMap',
  'Secret',
  'Namespace',
  'Node',
  'ServiceAccount',
  'PriorityClass',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
  'ReplicationController',
  'NetworkPolicy',
]

const last = (pattern: string) => pattern.split('.').at(-1)!
const pathsOf = (rows: readonly UnsimulatedFields[] = []) => rows.flatMap(({ paths }) => paths)

describe('the table of fields that are stored but not simulated', () => {
  const rows = [...notSimulated].flatMap(([kind, list]) => (kind === 'Service' ? [] : list))
  const never = [...rows, ...podFieldSupport.unsimulated].filter(({ values }) => !values)
  const fields = [...new Set(never.flatMap(({ paths }) => paths.map(last)))]
  it.each(fields)('%s is not read by the engine', (field) => {
    const word = new RegExp(`\\b${field}\\b`)
    const readers = engine.filter(({ text }) => word.test(text)).map(({ file }) => file)
    const allowed = otherUses[field]
    expect(readers.filter((file) => !allowed?.test(file))).toEqual([])
  })

  it('lists only fields that Kubernetes has', () => {
    for (const kind of notSimulated.keys()) {
      expect(['kind', ...fieldsOf(kind)]).toEqual(
        expect.arrayContaining(pathsOf(notSimulated.get(kind))),
      )
    }
  })

  const words = new Set(engine.flatMap(({ text }) => text.match(/\w+/g) ?? []))
  it.each(simulated)('lists every field of a %s that no component reads', (kind) => {
    const listedPaths = [
      ...pathsOf(notSimulated.get(kind)),
      ...pathsOf(podFieldSupport.unsimulated).map((path) => path.replace('containers.', '')),
      ...optionNames(podFieldSupport.redundant),
    ]
    const unlisted = fieldsOf(kind).filter((field) => {
      const isListed = listedPaths.some((path) => `.${field}.`.includes(`.${path}.`))
      return !isListed && !exemptFields.has(last(field)) && !words.has(last(field))
    })
    expect(unlisted).toEqual([])
  })

  it('finds the listed fields in a manifest, with their line numbers', () => {
    const text = `apiVersion: apps/v1
kind: Deployment
metadata: {name: a}
spec:
  template:
    spec:
      hostIPC: true
      dnsPolicy: ClusterFirst
      containers:
        - name: one
        - name: two
          securityContext:
            procMount: Unmasked
---
kind: FlowSchema
`
    const notes = findNotes(parseManifest(text))
    expect(notes.map(({ document, field, range }) => [document, field, range.startLine])).toEqual([
      [0, 'spec.template.spec.hostIPC', 7],
      [0, 'spec.template.spec.containers[1].securityContext.procMount', 13],
      [1, 'kind', 15],
    ])
  })

  it.each([
    ['acme/site', ['imagePullSecrets', 'spec.imagePullSecrets']],
    ['kubarium/private:1.0', []],
  ])('notes imagePullSecrets only if they have no effect on %s', (image, fields) => {
    const text = `{kind: ServiceAccount, imagePullSecrets: [{name: login}]}
---
{kind: Pod, spec: {imagePullSecrets: [{name: login}], containers: [{image: '${image}'}]}}`
    expect(findNotes(parseManifest(text)).map(({ field }) => field)).toEqual(fields)
  })

  it('reports curly quotes around a value, but not inside one', () => {
    const text = `kind: Pod
metadata: {name: a, annotations: {note: the “big” one}}
spec:
  containers:
    - name: “one”
      command: [“sh”, "-c", ‘sleep 1’]
`
    const notes = findNotes(parseManifest(text))
    expect(notes.map(({ field, fact, range }) => [field, fact, range.startLine])).toEqual([
      ['spec.containers[0].name', 'has curly quotes', 5],
      ['spec.containers[0].command[0]', 'has curly quotes', 6],
      ['spec.containers[0].command[2]', 'has curly quotes', 6],
    ])
  })
})

function definitionsOf(kind: string): readonly SchemaNode[] {
  return Object.values(schema.definitions).filter((definition) =>
    definition['x-kubernetes-group-version-kind']?.some((gvk) => gvk.kind === kind),
  )
}

/** The paths of all fields that a manifest of this kind can have, without `[]` for lists. */
function fieldsOf(kind: string): readonly string[] {
  const walk = (node: SchemaNode | undefined, path: string): readonly string[] => {
    const resolved = resolveNode(schema, node)
    const { properties = {} } = resolveNode(schema, resolved?.items) ?? resolved ?? {}
    return Object.entries({ ...resolved?.properties, ...properties }).flatMap(([name, next]) => {
      // The API server handles metadata, and ephemeral containers are set only through a
      // subresource.
      if (/^(metadata|status|apiVersion|kind|ephemeralContainers)$/.test(name)) return []
      const field = path === '' ? name : `${path}.${name}`
      return [field, ...walk(next, field)]
    })
  }
  return definitionsOf(kind).flatMap((definition) => walk(definition, ''))
}

// Checks which of an example's objects the stage draws, with the stage's own model and layout.
import type { Node } from '../../api/generated/core-v1'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../api/object'
import * as resources from '../../api/resources'
import { parseManifest } from '../../ui/commands/manifest/parse-manifest'
import * as kinds from '../../ui/kinds/built-in-kinds'
import { appGraph } from '../../ui/kinds/graph/app-graph'
import { nodeMarks } from '../../ui/kinds/machine/node-marks'
import { customKindOf, POLICY_RESOURCES } from '../../ui/session/objects/lazy-reflectors'
import { customKinds, subjectOf } from '../../ui/session/objects/object-path'
import type { ObjectTable } from '../../ui/session/objects/table'
import { emptyTables } from '../../ui/session/owners/session-fixture'
import { layOutStage } from '../../ui/stage/layout/stage-layout'
import { subjectId } from '../../ui/stage/surface/surface-geometry'
import { chainTables, outlineOf, workloadChains } from '../../ui/stage/workloads/workload-chains'
import type { Learner } from './learner'

/** The stage of the default cluster beside the editor, in a window of 1280×720. */
const DEFAULT_STAGE = {
  width: 940,
  height: 524,
  clients: ['client'],
  balancers: ['lb-1'],
  masters: ['master-1', 'master-2', 'master-3'],
  workers: ['worker-1', 'worker-2', 'worker-3'],
  zones: new Map<string, string>(),
  services: [],
  masterLines: 0,
}

/** The kinds that have a place of their own on the stage, outside the workload row. */
const OUTSIDE_THE_ROW = [
  'Pod',
  'Service',
  'Ingress',
  'Gateway',
  'PersistentVolume',
  'PersistentVolumeClaim',
]

/** Lists the kinds of the workload row into the page's tables. */
function loadRow({ scenario }: Learner) {
  const cluster = emptyTables()
  const objects: KubeObject[] = []
  const rowKinds = new Set<string>()
  const load = (table: ObjectTable, ref: ResourceRef) => {
    const apiVersion = apiVersionOf(ref)
    const listed = scenario.list(ref).map((one) => ({ ...one, apiVersion, kind: ref.kind }))
    for (const object of listed) table.put(object)
    table.flush()
    objects.push(...listed)
    rowKinds.add(ref.kind)
  }
  const read = Object.values(chainTables(cluster)).flat() as readonly unknown[]
  for (const [name, table] of Object.entries(cluster) as [string, ObjectTable][]) {
    const refs: readonly ResourceRef[] = Object.values(resources)
    const plural = name === 'definitions' ? 'customresourcedefinitions' : name.toLowerCase()
    const ref = refs.find(({ resource }) => resource === plural)
    if (ref && read.includes(table)) load(table, ref)
  }
  for (const ref of POLICY_RESOURCES) load(cluster.policyObjects, ref)
  for (const kind of cluster.definitions.all().flatMap((one) => customKindOf(one) ?? [])) {
    customKinds.set(`${kind.group}/${kind.kind}`, kind)
    load(cluster.customObjects, kind)
  }
  return { cluster, objects, rowKinds }
}

/** Returns the objects that have a chip in the workload row, as `Kind name`. */
export function objectsInRow(learner: Learner): readonly string[] {
  const { cluster } = loadRow(learner)
  const chains = workloadChains({ cluster, kinds, showSystem: false })
  return chains.map(({ root }) => `${root.kind} ${root.name}`)
}

/**
 * Returns the objects of a manifest that the stage doesn't show, as `Kind name`. An object that has
 * been deleted since counts as shown if the workload row shows its kind.
 */
export function missingFromStage(learner: Learner, yaml: string): readonly string[] {
  const { cluster, objects, rowKinds } = loadRow(learner)
  const chains = workloadChains({ cluster, kinds, showSystem: false })
  const { chips } = layOutStage({ ...DEFAULT_STAGE, chains: chains.map(outlineOf) })
  // A workload needs its chip in Machines. For any other object, a card in App is enough.
  const inApp = appGraph(objects).nodes.flatMap(({ role, subject }) =>
    role === 'workload' ? [] : subjectId(subject),
  )
  const isShown = (written: KubeObject) => {
    const { kind = '', metadata } = written
    if (kind === 'Node') return nodeMarks(written as Node).length > 0
    if (OUTSIDE_THE_ROW.includes(kind)) return true
    const stored = objects.find((one) => one.kind === kind && one.metadata.name === metadata.name)
    if (!stored) return rowKinds.has(kind)
    const id = subjectId(subjectOf(stored))
    return chips.has(id) || inApp.includes(id)
  }
  return parseManifest(yaml)
    .documents.map(({ value }) => value as unknown as KubeObject)
    .filter((object) => !isShown(object))
    .map(({ kind, metadata }) => `${kind} ${metadata.name}`)
}

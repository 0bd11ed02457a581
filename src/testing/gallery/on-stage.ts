// Checks which of an example's objects the stage draws, with the stage's own model and layout.
import type { Node } from '../../api/generated/core-v1'
import type { KubeObject, ResourceRef } from '../../api/object'
import * as resources from '../../api/resources'
import { parseManifest } from '../../ui/commands/manifest/parse-manifest'
import * as kinds from '../../ui/kinds/built-in-kinds'
import { nodeMarks } from '../../ui/kinds/machine/node-marks'
import { subjectOf } from '../../ui/session/object-path'
import { emptyTables } from '../../ui/session/session-fixture'
import type { ObjectTable } from '../../ui/session/table'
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
const OUTSIDE_THE_ROW = ['Pod', 'Service', 'Ingress', 'Gateway']

/**
 * Returns the objects of a manifest that the stage doesn't show, as `Kind name`. An object that has
 * been deleted since counts as shown if the workload row shows its kind.
 */
export function missingFromStage(learner: Learner, yaml: string): readonly string[] {
  const cluster = emptyTables()
  const read = Object.values(chainTables(cluster)).flat() as readonly unknown[]
  const refs: readonly ResourceRef[] = Object.values(resources)
  const objects: KubeObject[] = []
  const rowKinds = new Set<string>()
  for (const [name, table] of Object.entries(cluster) as [string, ObjectTable][]) {
    if (!read.includes(table)) continue
    const ref = refs.find(({ resource }) => resource === name.toLowerCase())!
    const apiVersion = ref.group ? `${ref.group}/${ref.version}` : ref.version
    const listed = learner.scenario.list(ref).map((one) => ({ ...one, apiVersion, kind: ref.kind }))
    for (const object of listed) table.put(object)
    table.flush()
    objects.push(...listed)
    rowKinds.add(ref.kind)
  }
  const chains = workloadChains({ cluster, kinds, troubles: {}, showSystem: false })
  const { chips } = layOutStage({ ...DEFAULT_STAGE, chains: chains.map(outlineOf) })
  const isShown = (written: KubeObject) => {
    const { kind = '', metadata } = written
    if (kind === 'Node') return nodeMarks(written as Node).length > 0
    if (OUTSIDE_THE_ROW.includes(kind)) return true
    const stored = objects.find((one) => one.kind === kind && one.metadata.name === metadata.name)
    return stored ? chips.has(subjectId(subjectOf(stored))) : rowKinds.has(kind)
  }
  return parseManifest(yaml)
    .documents.map(({ value }) => value as unknown as KubeObject)
    .filter((object) => !isShown(object))
    .map(({ kind, metadata }) => `${kind} ${metadata.name}`)
}

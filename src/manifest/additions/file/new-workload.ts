// What all new workloads share: their namespace, and a free name.

import type { Service } from '#engine/api/generated/core-v1'
import { typeOf } from '#engine/explain/references/object-type'
import { predictLabels, WORKLOAD_TYPES } from '#engine/explain/references/pod-template'
import type { AppIndex } from '../app-index'
import type { Metadata } from '../builders'
import { type AdditionEntry, firstFree, noted, plain } from '../draft'

/** The last Namespace of the file, or else the namespace of its last object. */
export function namespaceOfFile({ app }: AppIndex): string {
  const declared = app.file.findLast((object) => typeOf(object) === 'Namespace')
  const used = app.file.findLast(({ metadata }) => metadata.namespace)
  return declared?.metadata.name ?? used?.metadata.namespace ?? app.defaultNamespace
}

/** Picks a new workload's name. It is also the pods' `app` label, so no other pod or Service may use that value. */
export function workloadMetadata(appIndex: AppIndex, base: string): Metadata {
  const namespace = namespaceOfFile(appIndex)
  const workloads = WORKLOAD_TYPES.flatMap((type) => appIndex.all(type, namespace))
  const services = appIndex.all<Service>('Service', namespace)
  const taken = new Set([
    ...[...workloads, ...services].map(({ metadata }) => metadata.name),
    ...workloads.map((workload) => predictLabels(workload)[0]?.app),
    ...services.map(({ spec }) => spec?.selector?.app),
  ])
  return appIndex.metadata(
    firstFree(base, (name) => taken.has(name)),
    [],
    namespace,
  )
}

interface Description extends Pick<AdditionEntry, 'id' | 'label' | 'term' | 'submenu'> {
  /** The workload's name. By default, the id. */
  readonly name?: string
  readonly note: string
  readonly container: object
}

/** Returns the addition of one workload, whose kind is its `term`. */
export const workloadAddition =
  (
    { name, note, container, ...entry }: Description,
    build: (metadata: Metadata, podSpec: object) => object,
  ) =>
  (appIndex: AppIndex): AdditionEntry => ({
    ...entry,
    kinds: [entry.term],
    draft() {
      const metadata = workloadMetadata(appIndex, name ?? entry.id)
      const summary = `the ${entry.term} ${plain(metadata.name)}`
      return { objects: [noted(note, build(metadata, { containers: [container] }))], summary }
    },
  })

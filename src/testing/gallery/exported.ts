// Exports a learner's objects, and applies them to another cluster.
import type { KubeObject } from '#engine/api/object'
import { exportManifests } from '#engine/import-export/export/export-manifests'
import { seconds } from '#engine/sim/time'
import { toYaml } from '#manifest/write/to-yaml'
import { Learner } from './learner'

export function exportOf({ scenario }: Learner): readonly KubeObject[] {
  return exportManifests(scenario.cluster.actions.userObjects().objects)
}

/** The kinds that other objects need in a dry run, which doesn't create them. */
const prerequisiteKinds = [
  'CustomResourceDefinition',
  'Namespace',
  'PriorityClass',
  'RuntimeClass',
  'ServiceAccount',
]

const textOf = (objects: readonly KubeObject[]) => objects.map(toYaml).join('---\n')

/** One cluster for the dry runs of all exports. It boots on first use. */
export class ExportTarget {
  #learner: Learner | undefined

  /** Returns the errors of a server-side dry run. */
  async dryRun(manifests: readonly KubeObject[]): Promise<readonly string[]> {
    if (manifests.length === 0) return []
    this.#learner ??= new Learner()
    const prerequisites = manifests.filter(({ kind = '' }) => prerequisiteKinds.includes(kind))
    if (prerequisites.length > 0) {
      const errors = await this.#learner.apply(textOf(prerequisites))
      if (errors.length > 0) return errors
      this.#learner.wait(seconds(1))
    }
    return this.#learner.dryRun(textOf(manifests))
  }
}

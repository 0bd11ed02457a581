// A second container, and an init container.
import { containersOf } from '#engine/api/workloads/pod-containers'
import type { AppIndex } from '../app-index'
import { type AdditionEntry, append, firstFree, noted, tabStop } from '../draft'
import { endless, shell } from '../images'
import type { FileWorkload } from '../workload'
import { editWorkload } from './edit-workload'
import { resourcesLike } from './resources'

const unprivilegedUser = 1000

/**
 * Builds an extra container. If the main container has resources or a restricted security context, it gets them too,
 * because an autoscaler needs the requests of all containers, and Pod Security checks all of them.
 */
function containerBeside({ spec, main }: FileWorkload, base: string, script: string) {
  const name = firstFree(base, (free) => containersOf(spec).some((one) => one.name === free))
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...main.securityContext }
  const user = runAsNonRoot && !runAsUser ? { runAsUser: unprivilegedUser } : undefined
  const isRestricted = user || main.securityContext?.allowPrivilegeEscalation === false
  const securityContext = isRestricted ? { ...main.securityContext, ...user } : undefined
  return { ...shell(tabStop(name), script), resources: resourcesLike(main), securityContext }
}

function secondContainer(workload: FileWorkload) {
  const { spec, specPath, isBatch } = workload
  const container = containerBeside(workload, 'sidecar', endless('running'))
  if (!isBatch) {
    const item = noted('Runs beside the first container', container)
    return append([...specPath, 'containers'], spec.containers, item)
  }
  const restartPolicy = noted('Runs until the main container has finished', 'Always')
  const item = noted('Runs beside the main container', { ...container, restartPolicy })
  return append([...specPath, 'initContainers'], spec.initContainers, item)
}

function initContainer(workload: FileWorkload) {
  const container = containerBeside(workload, 'setup', 'echo prepared')
  const item = noted('Must finish before the other containers start', container)
  return append([...workload.specPath, 'initContainers'], workload.spec.initContainers, item)
}

export const containers = (
  appIndex: AppIndex,
  workload: FileWorkload,
): readonly AdditionEntry[] => [
  {
    id: 'sidecar',
    label: 'A second container',
    term: 'sidecar',
    submenu: 'More',
    draft: () =>
      editWorkload(appIndex, workload, { noun: 'a container', edits: secondContainer(workload) }),
  },
  {
    id: 'init-container',
    label: 'A step before the start',
    term: 'init container',
    submenu: 'More',
    draft: () =>
      editWorkload(appIndex, workload, {
        noun: 'an init container',
        edits: initContainer(workload),
      }),
  },
]

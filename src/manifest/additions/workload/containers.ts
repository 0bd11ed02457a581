// A second container, and an init container.
import { containersOf } from '#engine/api/workloads/pod-containers'
import { append, blank, type AdditionEntry, firstFree, noted } from '../draft'
import { endless, shell } from '../images'
import type { AppIndex } from '../survey'
import type { FileWorkload } from '../workload'
import { editWorkload } from './edit-workload'
import { resourcesLike } from './resources'

const unprivilegedUser = 1000

/**
 * An autoscaler needs the requests of all containers, and a rule that demands a security context of the
 * main container demands it of all.
 */
function containerBeside({ spec, main }: FileWorkload, base: string, script: string) {
  const name = firstFree(base, (free) => containersOf(spec).some((one) => one.name === free))
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...main.securityContext }
  const user = runAsNonRoot && !runAsUser ? { runAsUser: unprivilegedUser } : undefined
  const isRestricted = user || main.securityContext?.allowPrivilegeEscalation === false
  const securityContext = isRestricted ? { ...main.securityContext, ...user } : undefined
  return { ...shell(blank(name), script), resources: resourcesLike(main), securityContext }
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

export const containers = (survey: AppIndex, workload: FileWorkload): readonly AdditionEntry[] => [
  {
    id: 'sidecar',
    label: 'A second container',
    term: 'sidecar',
    submenu: 'More',
    draft: () =>
      editWorkload(survey, workload, { noun: 'a container', edits: secondContainer(workload) }),
  },
  {
    id: 'init-container',
    label: 'A step before the start',
    term: 'init container',
    submenu: 'More',
    draft: () =>
      editWorkload(survey, workload, { noun: 'an init container', edits: initContainer(workload) }),
  },
]

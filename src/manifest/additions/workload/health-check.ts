import { isWithin } from '#engine/lab/calls/data-directory'
import { webServerOf } from '#engine/lab/calls/web-servers'
import type { AppIndex } from '../app-index'
import { portCheck } from '../builders'
import { type AdditionEntry, noted, tabStop } from '../draft'
import type { FileWorkload } from '../workload'
import { diskPathOf } from './disk'
import { editWorkload } from './edit-workload'

const probes = [
  {
    id: 'readiness',
    field: 'readinessProbe',
    label: 'Is it ready for requests?',
    note: 'The pod gets requests only while this passes',
  },
  {
    id: 'liveness',
    field: 'livenessProbe',
    label: 'Does it need a restart?',
    note: 'The container restarts if this keeps failing',
  },
] as const

/** Whether the container is a known web server that answers at `/`, with no volume over its pages or configuration. */
function servesOwnPage({ main, port }: FileWorkload): boolean {
  const server = webServerOf(main)
  if (!server || server.needs || server.web.port !== port) return false
  return !main.volumeMounts?.some(
    ({ mountPath }) =>
      isWithin(server.root, mountPath.replace(/\/$/, '')) ||
      /nginx|conf/.test(mountPath.replace(diskPathOf(server), '')),
  )
}

function probeOf(workload: FileWorkload, field: (typeof probes)[number]['field']): object {
  if (servesOwnPage(workload)) return { httpGet: { path: tabStop('/'), port: workload.port } }
  const mustWait = field === 'livenessProbe' && !workload.main.startupProbe
  const initialDelaySeconds = mustWait ? noted('Gives it time to start', tabStop(60)) : undefined
  return { ...portCheck(workload.port), initialDelaySeconds }
}

export const healthChecks = (
  appIndex: AppIndex,
  workload: FileWorkload,
): readonly AdditionEntry[] =>
  probes.map(({ id, field, label, note }) => ({
    id,
    label,
    term: field,
    submenu: 'A health check',
    disabled: workload.main[field]
      ? 'It has one already'
      : !workload.port && 'Its container has no port',
    draft() {
      const value = noted(note, probeOf(workload, field))
      const edits = [{ path: [...workload.mainPath, field], value }]
      return editWorkload(appIndex, workload, { noun: `a ${id} probe`, edits })
    },
  }))

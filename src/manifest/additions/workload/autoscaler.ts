import type { Deployment } from '#engine/api/generated/apps-v1'
import { webImageOf } from '#engine/lab/calls/web-servers'
import type { AppIndex } from '../app-index'
import { object } from '../builders'
import { type AdditionEntry, noted, tabStop } from '../draft'
import { type FileWorkload, hasReplicas } from '../workload'
import { dataOf } from './disk'
import { editWorkload, hasExclusiveClaim, sharedLabels } from './edit-workload'
import { fillResources } from './resources'

function refusalOf(appIndex: AppIndex, workload: FileWorkload): string | false {
  const { kind, store } = workload
  if (!hasReplicas(workload)) return `A ${kind} has no replicas`
  if (appIndex.referrers('HorizontalPodAutoscaler', workload.object).length > 0)
    return 'It has one already'
  if (store) return 'Each new pod would have other data'
  return hasExclusiveClaim(appIndex, workload)
    ? "Pods on other nodes can't use its disk"
    : sharedLabels(appIndex, workload)
}

/** Returns a warning for a web app whose pods each save their own files. */
function ownFilesWarning(workload: FileWorkload): string | false {
  const { label, saves } = webImageOf(workload.main) ?? {}
  const { persistentVolumeClaim, nfs } = dataOf(workload)?.mount?.volume ?? {}
  const isShared = nfs || (persistentVolumeClaim && workload.kind !== 'StatefulSet')
  if (!saves || isShared) return false
  return `Each pod of ${label} has its own ${saves}, so a second pod needs a disk that all share.`
}

export const autoscaler = (appIndex: AppIndex, workload: FileWorkload): AdditionEntry => ({
  id: 'autoscaler',
  label: 'An autoscaler',
  term: 'HorizontalPodAutoscaler',
  kinds: ['HorizontalPodAutoscaler'],
  submenu: 'More',
  disabled: refusalOf(appIndex, workload),
  draft() {
    const { kind, name, namespace } = workload
    const { apiVersion, spec } = workload.object as Deployment
    const least = spec.replicas || 1
    const target = { type: 'Utilization', averageUtilization: tabStop(70) }
    const metadata = appIndex.metadata(name, ['HorizontalPodAutoscaler'], namespace)
    const added = object('autoscaling/v2', 'HorizontalPodAutoscaler', metadata, {
      spec: {
        scaleTargetRef: { apiVersion, kind, name },
        minReplicas: tabStop(least),
        maxReplicas: tabStop(Math.max(5, least * 2)),
        metrics: noted('Aims at this percentage of the CPU request', [
          { type: 'Resource', resource: { name: 'cpu', target } },
        ]),
      },
    })
    // Remove `spec.replicas`, or each Apply would overwrite the count that the autoscaler has set.
    const replicas =
      spec.replicas === undefined ? [] : [{ path: ['spec', 'replicas'], value: undefined }]
    const liveCount = appIndex.live(workload.object as Deployment)?.spec.replicas ?? 1
    const { live } = appIndex.app
    const hasMetrics = live.some(({ metadata }) => metadata.name.startsWith('metrics-server'))
    return editWorkload(appIndex, workload, {
      noun: 'an autoscaler',
      edits: [...replicas, ...fillResources(workload, 'requests', ['cpu'])],
      following: [noted('Sets the number of pods by their load', added)],
      warnings: [
        replicas.length > 0 &&
          'The line replicas is removed, because the autoscaler sets that now.',
        replicas.length > 0 &&
          liveCount > 1 &&
          `The next Apply takes ${name} down to one pod, until the autoscaler acts.`,
        ownFilesWarning(workload),
        !hasMetrics && 'The autoscaler needs metrics-server, which this cluster lacks.',
      ],
    })
  },
})

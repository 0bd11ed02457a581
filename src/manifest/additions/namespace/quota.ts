import type { Deployment } from '#engine/api/generated/apps-v1'
import type { AppIndex } from '../app-index'
import { object } from '../builders'
import { type AdditionEntry, noted, tabStop } from '../draft'

/** Returns a quota of twice the current count, which leaves room for a rollout and for the app to grow. */
const countAbove = (count: number, least: number) => tabStop(`${Math.max(least, count * 2)}`)

export function quota(appIndex: AppIndex, namespace: string, index: number): AdditionEntry {
  const [existing] = appIndex.all('ResourceQuota', namespace)
  return {
    id: 'quota',
    label: 'A quota',
    term: 'ResourceQuota',
    kinds: ['ResourceQuota'],
    disabled: existing && `It has the quota ${existing.metadata.name}`,
    draft() {
      const count = (type: string) => appIndex.all(type, namespace).length
      const planned = appIndex.workloads
        .filter((workload) => workload.namespace === namespace)
        .reduce((sum, { object }) => sum + ((object as Deployment).spec?.replicas ?? 1), 0)
      const hard = noted('The most objects of each kind', {
        pods: countAbove(Math.max(planned, count('Pod')), 30),
        services: countAbove(count('Service'), 10),
        persistentvolumeclaims: countAbove(count('PersistentVolumeClaim'), 10),
      })
      const metadata = appIndex.metadata('counts', ['ResourceQuota'], namespace)
      const added = object('v1', 'ResourceQuota', metadata, { spec: { hard } })
      return {
        objects: [noted('Limits what the namespace can hold', added)],
        after: index,
        summary: `a quota to ${namespace}`,
      }
    },
  }
}

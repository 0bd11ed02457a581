// Steers a new pod to where its volume causes trouble, so that a lucky placement can't hide that.
import type { Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import { kubectl } from '#engine/import-export/remedies/obstacle'
import type { DataStore } from '../databases'
import type { Experiment, TestedWorkload } from '../report'

/** It only lowers a node's score, so a pod that can run nowhere else still starts there. */
const taint = 'kubarium.io/what-if:PreferNoSchedule'

/**
 * On another worker, a pod waits for its ReadWriteOnce disk, or lacks the files of its hostPath. On
 * the same worker, a rolling update starts two servers on one data directory.
 */
export function withBadPlacement(
  experiment: Experiment,
  { id, kind, object, pods }: TestedWorkload,
  { workers, stores }: { workers: readonly string[]; stores: readonly DataStore[] },
): Experiment {
  const isMovable = object && (kind === 'Deployment' || kind === 'StatefulSet')
  if (!isMovable || experiment.kind === 'bad-image') return experiment
  const { template, strategy, volumeClaimTemplates } = (object as Deployment & StatefulSet).spec
  const hasClaim =
    volumeClaimTemplates?.[0] ?? template.spec?.volumes?.some((one) => one.persistentVolumeClaim)
  const hasDirectory = stores.some(({ workload, place }) => workload === id && place)
  const used = [...new Set(pods.map(({ node }) => node))]
  const free = workers.filter((worker) => !used.includes(worker))
  if (!(hasClaim || hasDirectory) || free.length === 0) return experiment
  const avoiding = (nodes: readonly string[]) => {
    const first = kubectl('taint', 'node', ...nodes, taint, '--overwrite')
    const commands = experiment.commands.map((one) =>
      one.type === 'typeLine' ? { ...one, line: `${first} && ${one.line}` } : one,
    )
    return { ...experiment, commands }
  }
  const mayShare =
    hasDirectory && experiment.kind === 'rollout' && strategy?.type === 'RollingUpdate'
  const alternative: Experiment = { ...avoiding(free), placement: 'the same worker' }
  return { ...avoiding(used), placement: 'another worker', ...(mayShare && { alternative }) }
}

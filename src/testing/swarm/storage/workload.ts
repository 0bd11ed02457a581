// The storage swarm's workload: pods that append numbered records to their disks, and what users
// do to them.
import type { PersistentVolumeClaim, Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, resourcePath } from '#engine/api/object'
import { PERSISTENTVOLUMECLAIMS, PODS, STATEFULSETS } from '#engine/api/resources'
import { requestedBytes } from '#engine/api/storage/claims'
import type { ApiRequest } from '#engine/client/request'
import type { Random } from '#engine/sim/random'
import { recordFile } from '../../checkers/storage-rules'
import { patchRequest } from '../workload'

/** A writer keeps trying after an I/O error, as it must for a second writer to show. */
const script = `trap 'exit 0' TERM; run=$HOSTNAME.$(date +%s); n=0
while true; do
  n=$((n+1))
  echo $run.$n >> /data/${recordFile} && sync && echo synced $CLAIM $run.$n
  sleep 3
done`

const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
const volumeMounts = [{ name: 'data', mountPath: '/data' }]

/** Tolerations with which a pod is evicted from a lost node after 20 s instead of 5 minutes. */
const tolerations = ['not-ready', 'unreachable'].map((taint) => ({
  key: `node.kubernetes.io/${taint}`,
  effect: 'NoExecute',
  operator: 'Exists',
  tolerationSeconds: 20,
}))

/** The spec of a workload whose pods write records. `claim` is a shell expression. */
function writerSpec(app: string, claim: string, volumes?: object[]) {
  const command = ['sh', '-c', `CLAIM=${claim}; ${script}`]
  const containers = [{ name: 'writer', image: 'busybox:1.36', command, volumeMounts }]
  const spec = { tolerations, containers, ...(volumes ? { volumes } : {}) }
  return { selector: { matchLabels: { app } }, template: { metadata: { labels: { app } }, spec } }
}

const named = (name: string) => ({ metadata: { namespace: 'default', name } })

export const writers: readonly (KubeObject & { readonly spec: object })[] = [
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    ...named('set'),
    spec: {
      replicas: 2,
      podManagementPolicy: 'Parallel',
      ...writerSpec('set', 'data-$HOSTNAME'),
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
    },
  },
  { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...named('single'), spec: claimSpec },
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    ...named('single'),
    spec: writerSpec('single', 'single', [
      { name: 'data', persistentVolumeClaim: { claimName: 'single' } },
    ]),
  },
]

/** The claims that have a writer at the end of every run. */
export const writtenClaims = ['single', 'data-set-0']

/** Returns a request of the user. Undefined if there is nothing to act on. */
type StorageAction = (objects: readonly KubeObject[], random: Random) => ApiRequest | undefined

function anyOf<T extends KubeObject>(objects: readonly KubeObject[], kind: string, random: Random) {
  const all = objects.filter((o) => o.kind === kind && o.metadata.namespace === 'default')
  return all[random.below(Math.max(1, all.length))] as T | undefined
}

const deletePod =
  (options: object): StorageAction =>
  (objects, random) => {
    const pod = anyOf<Pod>(objects, 'Pod', random)
    return pod && { method: 'DELETE', path: resourcePath(PODS, pod.metadata), body: options }
  }

export const storageActions: Readonly<Record<string, StorageAction>> = {
  deletePod: deletePod({}),
  forceDeletePod: deletePod({ gracePeriodSeconds: 0 }),
  scaleSet: (_, random) =>
    patchRequest(STATEFULSETS, named('set'), { spec: { replicas: random.between(1, 3) } }),
  expandClaim(objects, random) {
    const claim = anyOf<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim', random)
    if (!claim) return undefined
    const storage = `${requestedBytes(claim) / 2 ** 30 + 1}Gi`
    const spec = { resources: { requests: { storage } } }
    return patchRequest(PERSISTENTVOLUMECLAIMS, claim, { spec })
  },
  /** Creates a pod with a generic ephemeral volume, whose disk must be deleted with the pod. */
  createScratchPod(_, random) {
    const spec = {
      terminationGracePeriodSeconds: 1,
      containers: [{ name: 'c', image: 'busybox:1.36', command: ['sleep', '1d'], volumeMounts }],
      volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claimSpec } } }],
    }
    const body = { ...named(`scratch-${random.below(2)}`), spec }
    return { method: 'POST', path: resourcePath(PODS, { namespace: 'default' }), body }
  },
}

import type { Pod, Toleration, Volume } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { tolerates } from '#engine/api/workloads/toleration'
import { microsOf, SECOND } from '../../base/time'
import { Explanation } from '../../marks/explanation'
import { TimeRing } from '../../marks/time-ring'
import { useCountdown } from '../../marks/timer-hooks'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { useObject, useValue } from '../../session/sources/hooks'
import { Breakable, ExpandableList, Section, SubjectLink } from '../parts'
import { useEpoch, useNow } from '../use-now'

/**
 * Lists a pod's tolerations, with the time left until eviction if its node has a matching NoExecute
 * taint.
 */
export function Tolerations({ pod }: { readonly pod: Pod }) {
  const tolerations = pod.spec?.tolerations ?? []
  if (tolerations.length === 0) return null
  return (
    <Section title={`Tolerations (${tolerations.length})`}>
      <ExpandableList items={tolerations} what="tolerations" first={4}>
        {(toleration) => (
          <TolerationLine key={tolerationText(toleration)} toleration={toleration} pod={pod} />
        )}
      </ExpandableList>
    </Section>
  )
}

function tolerationText({ key, operator, value, effect }: Toleration): string {
  const what = key ? `${key}${operator === 'Exists' || !value ? '' : `=${value}`}` : 'all taints'
  return effect ? `${what}:${effect}` : what
}

function TolerationLine({
  toleration,
  pod,
}: {
  readonly toleration: Toleration
  readonly pod: Pod
}) {
  const { cluster, lab } = useSession()
  const { isInferred, deadlines } = useValue(lab) ?? {}
  const epochMs = useEpoch()
  const now = useNow()
  const node = useObject(cluster.nodes, pod.spec?.nodeName ?? '')
  const seconds = toleration.tolerationSeconds
  const taint = node?.spec?.taints?.find(
    (candidate) => candidate.effect === 'NoExecute' && tolerates(toleration, candidate),
  )
  const eviction = deadlines?.find((one) => one.type === 'podEviction' && one.pod === keyOf(pod))
  // The controller counts from when it observed the taint, which can be long after `timeAdded`.
  const isPublished = !isInferred && !pod.metadata.deletionTimestamp
  const since = taint && isPublished ? eviction?.since : microsOf(taint?.timeAdded, epochMs)
  const durationMicros = (seconds ?? 0) * SECOND
  const end = seconds !== undefined && since !== undefined ? since + durationMicros : undefined
  const left = useCountdown(end)
  return (
    <li>
      <span className="wrap-anywhere">
        <Breakable text={tolerationText(toleration)} />
      </span>
      <span className="text-muted"> {seconds === undefined ? 'forever' : `for ${seconds} s`}</span>
      {end !== undefined && (
        <Explanation>
          <span className="ml-1.5 inline-flex items-center gap-1 font-medium tabular-nums">
            <TimeRing part={(end - now) / durationMicros} size={13} />
            {left ? `${left} left` : 'expired'}
          </span>
        </Explanation>
      )}
    </li>
  )
}

const SOURCES = [
  'emptyDir',
  'hostPath',
  'configMap',
  'secret',
  'persistentVolumeClaim',
  'projected',
  'downwardAPI',
  'nfs',
  'csi',
]

/** Lists a pod's volumes, with their sources and the paths where containers mount them. */
export function Volumes({ pod }: { readonly pod: Pod }) {
  const volumes = pod.spec?.volumes ?? []
  if (volumes.length === 0) return null
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  return (
    <Section title={`Volumes (${volumes.length})`}>
      <ExpandableList items={volumes} what="volumes" first={4} className="space-y-1.5">
        {(volume) => (
          <li key={volume.name}>
            <p>
              <span className="font-medium wrap-anywhere">{volume.name}</span>{' '}
              <VolumeSource volume={volume} namespace={pod.metadata.namespace} />
            </p>
            {containers.flatMap(({ name, volumeMounts = [] }) =>
              volumeMounts
                .filter((mount) => mount.name === volume.name)
                .map(({ mountPath, readOnly }) => (
                  <p key={`${name} ${mountPath}`} className="text-xs wrap-anywhere text-muted">
                    <span className="font-mono">
                      <Breakable text={mountPath} />
                    </span>{' '}
                    in {name}
                    {readOnly ? ', read-only' : ''}
                  </p>
                )),
            )}
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}

function VolumeSource({
  volume,
  namespace,
}: {
  readonly volume: Volume
  readonly namespace?: string
}) {
  const source = SOURCES.find((name) => name in volume) ?? 'other'
  const [kind, name] = volume.configMap
    ? ['ConfigMap', volume.configMap.name]
    : volume.secret
      ? ['Secret', volume.secret.secretName]
      : volume.persistentVolumeClaim
        ? ['PersistentVolumeClaim', volume.persistentVolumeClaim.claimName]
        : []
  if (!kind || !name) {
    return (
      <span className="text-muted">
        {volume.hostPath ? `hostPath ${volume.hostPath.path}` : source}
      </span>
    )
  }
  return (
    <span className="text-muted">
      {kind}{' '}
      <SubjectLink subject={subjectOfPath(pathOfReference({ kind, name, namespace }))}>
        {name}
      </SubjectLink>
    </span>
  )
}

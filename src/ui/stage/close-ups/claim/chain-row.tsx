// One row of a claim's close-up, from left to right: the pod, its claim, the bound volume and the disk.
import type { ReactNode } from 'react'
import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { PERSISTENTVOLUMECLAIMS } from '#engine/api/resources'
import { classNameOf } from '#engine/api/storage/claims'
import type { StorageObjects } from '#engine/explain/storage/storage-objects'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import type { ClaimPart, PicturePart } from '#engine/lab/lessons/mark'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { shortPodName, withShortPodNames } from '../../../kinds/pod/names'
import {
  claimPhaseView,
  claimView,
  type DiskView,
  expansionStep,
  smallerCapacityOf,
  unclaimedVolumeView,
} from '../../../kinds/storage/disk-view'
import { volumeWaitsOf } from '../../../kinds/storage/disks'
import { canExplainStorage } from '../../../kinds/storage/storage-index'
import { ACCESS_MODES } from '../../../kinds/storage/storage-kinds'
import { volumePhase } from '../../../kinds/storage/volume-phase'
import { usePodHue } from '../../../kinds/workloads/hues'
import { useCapability } from '../../../session/capabilities'
import { useInspections } from '../../../session/engine/use-inspection'
import { useSession } from '../../../session/owners/contexts'
import { useValue } from '../../../session/sources/hooks'
import { usePodView } from '../../pods/pod-hooks'
import { Arrow, Box, litBy, Name, Status } from '../parts'
import { type ClaimChain, partsAt } from './claim-model'

interface Props {
  readonly chain: ClaimChain
  readonly mark: PicturePart<ClaimPart> | undefined
  readonly storage: StorageObjects
  readonly namespace: string
  /** Whether the page hides explanations, so that the learner has to find the cause. */
  readonly isHidden: boolean
  /** Whether the highlighted manifest field is the PersistentVolume's, and not the claim's. */
  readonly isAboutVolume: boolean
  /** Whether the row above has the same details, so that this one leaves them out. */
  readonly isRepeated: boolean
}

export function ChainRow(props: Props) {
  const { chain, storage, namespace, isHidden } = props
  const { claim, volume, pods } = chain
  const session = useSession()
  const canExplain = canExplainStorage(session, namespace) && !isHidden
  const view = claim && (canExplain ? claimView(claim, storage) : claimPhaseView(claim))
  const waits = useValue(volumeWaitsOf(session))
  const wait = pods.map((pod) => waits[keyOf(pod)]).find((one) => one?.isBlocked)
  const trouble =
    wait?.sentence ?? (view?.tone === 'amber' ? view.sentence : claim && expansionStep(claim))
  return (
    <div className="cu-chain cu-row" data-testid="claim-chain">
      <PodBox {...props} />
      <Arrow />
      <ClaimBox {...props} />
      <Arrow />
      {volume ? (
        <>
          <VolumeBox {...props} volume={volume} />
          <Arrow />
          <DiskBox {...props} volume={volume} view={view} />
          {canExplain && trouble && (
            <p>
              <Status tone="amber">{withShortPodNames(trouble)}</Status>
            </p>
          )}
        </>
      ) : (
        <Box className="cu-no-volume" look="absent">
          <b>{view?.tone === 'green' ? `Volume ${claim?.spec.volumeName}` : 'No volume'}</b>{' '}
          {canExplain && view && <small>{withShortPodNames(view.sentence)}</small>}
        </Box>
      )}
    </div>
  )
}

/** The highlighted manifest field, with its value and what it means. */
function Field({ name, value, children }: FieldProps) {
  return (
    <span>
      <code>
        <b>{name}</b>: {value}
      </code>{' '}
      {children && <small>{children}</small>}
    </span>
  )
}

interface FieldProps {
  readonly name: string
  readonly value: string | number | undefined
  readonly children?: ReactNode
}

function AccessModes({
  object,
  isHidden,
}: {
  readonly object: PersistentVolumeClaim | PersistentVolume
  readonly isHidden: boolean
}) {
  const modes = object.spec?.accessModes ?? []
  return (
    <Field name="accessModes" value={modes.join(', ')}>
      {!isHidden && modes.map((mode) => ACCESS_MODES[mode]).join('; ')}
    </Field>
  )
}

function PodBox({ chain, mark, isRepeated }: Props) {
  const { pods, paths, volumeName } = chain
  const [pod] = pods
  const hue = usePodHue(pod)
  const word = usePodView(pod ? keyOf(pod) : '')?.view.word
  const nodes = [...new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []))]
  const lit = volumeName ? litBy(mark, partsAt('pod'), { item: volumeName }) : {}
  const where = nodes.length > 2 ? `${nodes.length} nodes` : nodes.join(' and ')
  return (
    <Box data-hue={hue} tone={pod && 'hue'} look={pod ? undefined : 'absent'} {...lit}>
      <span>
        <b>
          {pods.length > 1 ? (
            `${pods.length} pods`
          ) : pod ? (
            <Name>{shortPodName(pod)}</Name>
          ) : (
            'No pod'
          )}
        </b>{' '}
        <small>
          {where && `on ${where} `}
          {pods.length === 1 && word !== 'Ready' && word !== 'Running' && word}
        </small>
      </span>{' '}
      {volumeName && !isRepeated && (
        <span>
          {'data-lit' in lit && (
            <small>
              volume <Name>{volumeName}</Name>{' '}
            </small>
          )}
          {paths.length > 0 ? <code>{paths.join(', ')}</code> : <small>not mounted</small>}
        </span>
      )}
    </Box>
  )
}

function ClaimBox({ chain, mark, storage, namespace, isHidden, isAboutVolume, isRepeated }: Props) {
  const { claim, claimName, set, volumeName, volume } = chain
  const blindSpot = useBlindSpot(PERSISTENTVOLUMECLAIMS, namespace)
  const fromTemplate = set ? litBy(mark, partsAt('template'), { item: volumeName }) : {}
  const lit = { ...fromTemplate, ...(!isAboutVolume && litBy(mark, partsAt('claim'))) }
  const part = 'data-lit' in lit && !isRepeated ? mark?.part : undefined
  const template = part === 'volumeClaimTemplates' && <Field name={part} value={volumeName} />
  if (!claim) {
    const reason = volume && !isHidden && unclaimedVolumeView(volume, storage).sentence
    return (
      <Box look="absent" {...lit}>
        <b>{blindSpot ?? <Name>{`No claim ${claimName ?? ''}`}</Name>}</b> {template}
        {reason && !blindSpot && <small>{reason}</small>}
      </Box>
    )
  }
  const { resources, accessModes = [], volumeName: named } = claim.spec
  const size = resources?.requests?.storage
  const capacity = smallerCapacityOf(claim)
  const { tone, brief } = claimPhaseView(claim)
  return (
    <Box {...lit}>
      <span>
        Claim{' '}
        <b>
          <Name>{claimName}</Name>
        </b>{' '}
        <Status tone={tone}>{brief}</Status>
      </span>{' '}
      {template}
      {part === 'resources' && <Field name="resources.requests.storage" value={size} />}
      {part === 'accessModes' && <AccessModes object={claim} isHidden={isHidden} />}
      {part === 'storageClassName' && <Field name={part} value={classNameOf(claim) || '""'} />}
      {part === 'volumeName' && <Field name={part} value={named} />}
      {!isRepeated && (!part || template) && (
        <small>
          asks for {size} · {accessModes.join(', ')}
        </small>
      )}
      {capacity && <Status tone="amber">still has {capacity}</Status>}
    </Box>
  )
}

type VolumeProps = Props & { readonly volume: PersistentVolume }

function VolumeBox({ volume, chain, mark, isHidden, isAboutVolume, isRepeated }: VolumeProps) {
  const lit = isAboutVolume ? litBy(mark, partsAt('volume')) : {}
  const part = 'data-lit' in lit ? mark?.part : undefined
  const size = volume.spec?.capacity?.storage
  const className = classNameOf(volume)
  const { name } = volume.metadata
  return (
    <Box {...lit}>
      <span>
        Volume{' '}
        <b title={name}>
          <Name>{name.replace(/^(pvc-\w{4})[\w-]{32}$/, '$1…')}</Name>
        </b>{' '}
        {!chain.claim && <small>{volumePhase(volume)}</small>}
      </span>{' '}
      {part === 'capacity' && <Field name={part} value={size} />}
      {part === 'accessModes' && <AccessModes object={volume} isHidden={isHidden} />}
      {!isRepeated && !part && (
        <small>
          {size} · {className ? `class ${className}` : 'no class'}
        </small>
      )}
    </Box>
  )
}

function DiskBox({ volume, chain, view, isRepeated }: VolumeProps & { readonly view?: DiskView }) {
  const { nfs, hostPath, local } = volume.spec ?? {}
  const directory = hostPath ?? local
  const pods = useCapability('xray') && !isRepeated ? chain.pods.slice(0, 1) : []
  const [inspection] =
    useInspections<PodInspection>(
      pods.map(({ metadata: { namespace = '', name } }) => ({ kind: 'pod', namespace, name })),
    ) ?? []
  const files = inspection?.containers
    .flatMap(({ contents }) => chain.paths.map((path) => contents?.mounts[path]))
    .find((names) => names?.length)
  const isOnNode = view?.node && (view.isAttached || directory)
  const state = view?.tone === 'green' || chain.claim?.metadata.deletionTimestamp ? '' : view?.brief
  const place = isOnNode ? `${directory ? 'on' : 'attached to'} ${view.node}` : state
  return (
    <Box>
      <span>
        <b>{nfs ? 'NFS export' : directory ? 'Directory' : 'Disk'}</b> <small>{place}</small>
      </span>{' '}
      {!isRepeated && (nfs ?? directory) && (
        <code>{nfs ? `${nfs.server}:${nfs.path}` : directory?.path}</code>
      )}
      {files && <small className="truncate">files: {files.join(', ')}</small>}
    </Box>
  )
}

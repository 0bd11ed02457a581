// Finds the chains from pods through claims to volumes, and what else is deleted with each of these objects.
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodSpec,
} from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { claimNameOf, storageAnnotations } from '#engine/api/storage/claims'
import { containersOf } from '#engine/api/workloads/pod-containers'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { templateOf } from '#engine/explain/references/pod-template'
import { claimOfVolume, type StorageObjects } from '#engine/explain/storage/storage-objects'
import type { ClaimPart, PicturePart } from '#engine/lab/lessons/mark'
import { compareText } from '#engine/std/go-text'

const ORDINALS_MAX = 50

type Place = 'pod' | 'template' | 'claim' | 'volume' | 'deletions'

/** The box to outline for each highlighted manifest field. `accessModes` outlines only the object that is edited. */
const PLACES: { readonly [part in ClaimPart]: readonly Place[] } = {
  volume: ['pod'],
  volumeClaimTemplates: ['template'],
  resources: ['claim'],
  storageClassName: ['claim'],
  volumeName: ['claim'],
  accessModes: ['claim', 'volume'],
  capacity: ['volume'],
  persistentVolumeClaimRetentionPolicy: ['deletions'],
  persistentVolumeReclaimPolicy: ['deletions'],
}

export const partsAt = (place: Place): readonly ClaimPart[] =>
  (Object.keys(PLACES) as ClaimPart[]).filter((part) => PLACES[part].includes(place))

export interface ClaimChain {
  /** Undefined for a volume without a claim. */
  readonly claimName?: string
  readonly claim?: PersistentVolumeClaim
  readonly volume?: PersistentVolume
  /** The pods that refer to the claim. Pods that have ended are included only if all of them have ended. */
  readonly pods: readonly Pod[]
  /** The name of the pod's volume, or of the StatefulSet's template. */
  readonly volumeName?: string
  /** The paths at which containers mount the volume, or have it as a device. */
  readonly paths: readonly string[]
  /** The StatefulSet from whose template the claim comes. */
  readonly set?: StatefulSet
  /** Whether it is a generic ephemeral volume's claim. */
  readonly isEphemeral?: boolean
}

export interface ClaimInput {
  readonly object: KubeObject
  /** The pods of `object`. */
  readonly ownPods: readonly Pod[]
  // The objects in the claims' namespace.
  readonly namespace: string
  readonly pods: readonly Pod[]
  readonly claims: readonly PersistentVolumeClaim[]
  readonly sets: readonly StatefulSet[]
  readonly storage: StorageObjects
  readonly mark?: PicturePart
}

function pathsOf(spec: PodSpec | undefined, volume: string | undefined): readonly string[] {
  const paths = (spec ? containersOf(spec) : []).flatMap(({ volumeMounts, volumeDevices }) => [
    ...(volumeMounts ?? []).flatMap(({ name, mountPath }) => (name === volume ? mountPath : [])),
    ...(volumeDevices ?? []).flatMap(({ name, devicePath }) => (name === volume ? devicePath : [])),
  ])
  return [...new Set(paths)]
}

const templateNames = ({ spec }: StatefulSet) =>
  (spec?.volumeClaimTemplates ?? []).map(({ metadata }) => metadata?.name ?? '')

/** Undefined unless the claim's name is `TEMPLATE-SET-ORDINAL`. */
function ordinalOf(claim: string, template: string, set: StatefulSet): number | undefined {
  const prefix = `${template}-${set.metadata.name}-`
  const rest = claim.slice(prefix.length)
  return claim.startsWith(prefix) && /^\d+$/.test(rest) ? Number(rest) : undefined
}

/** `volumeName` is the name of the claim's volume in the shown workload. Other workloads may use another name. */
function chainOf(claimName: string, input: ClaimInput, volumeName?: string): ClaimChain {
  const { object, ownPods, namespace, storage, sets } = input
  const volumeOf = (pod: Pod) =>
    pod.spec.volumes?.find((one) => claimNameOf(pod, one) === claimName)
  const users = (volumeName ? ownPods : input.pods).filter(volumeOf)
  const pods = users.every(isPodTerminal) ? users : users.filter((pod) => !isPodTerminal(pod))
  const own = pods[0] && volumeOf(pods[0])
  const claim = storage.claim(`${namespace}/${claimName}`)
  const volume = storage.volume(claim?.spec.volumeName ?? '')
  const name = volumeName ?? own?.name
  return {
    claimName,
    claim,
    volume: volume && claimOfVolume(volume, storage) === claim ? volume : undefined,
    pods,
    volumeName: name,
    paths: pathsOf(pods[0]?.spec ?? templateOf(object)?.spec, name),
    set: sets.find((set) =>
      templateNames(set).some((template) => ordinalOf(claimName, template, set) !== undefined),
    ),
    isEphemeral: own?.ephemeral !== undefined,
  }
}

/** Returns a chain for each replica, and for each claim that a scale-down has left behind. */
function templateChains(
  set: StatefulSet,
  template: string,
  input: ClaimInput,
): readonly ClaimChain[] {
  const { replicas = 1, ordinals } = set.spec ?? {}
  const length = Math.min(Math.max(1, replicas), ORDINALS_MAX)
  const wanted = Array.from({ length }, (_, at) => (ordinals?.start ?? 0) + at)
  const existing = input.claims.flatMap(
    ({ metadata }) => ordinalOf(metadata.name, template, set) ?? [],
  )
  return [...new Set([...wanted, ...existing])]
    .sort((a, b) => a - b)
    .map((ordinal) => chainOf(`${template}-${set.metadata.name}-${ordinal}`, input, template))
}

function workloadChains(input: ClaimInput): readonly ClaimChain[] {
  const { object, ownPods } = input
  const set = object.kind === 'StatefulSet' ? (object as StatefulSet) : undefined
  const chains = set ? templateNames(set).flatMap((name) => templateChains(set, name, input)) : []
  const add = (claimName: string | undefined, volumeName: string) => {
    const isListed = chains.some(
      (one) => one.claimName === claimName && one.volumeName === volumeName,
    )
    if (claimName !== undefined && !isListed) chains.push(chainOf(claimName, input, volumeName))
  }
  for (const pod of ownPods.toSorted((a, b) => compareText(a.metadata.name, b.metadata.name)))
    for (const volume of pod.spec.volumes ?? []) add(claimNameOf(pod, volume), volume.name)
  const { spec } = templateOf(object) ?? {}
  for (const { name, persistentVolumeClaim, ephemeral } of spec?.volumes ?? []) {
    if (set && templateNames(set).includes(name)) continue
    add(persistentVolumeClaim?.claimName, name)
    if (ephemeral && chains.every(({ volumeName }) => volumeName !== name))
      chains.push({ pods: [], volumeName: name, paths: pathsOf(spec, name), isEphemeral: true })
  }
  return chains
}

/** Returns the pod-to-disk chains of a claim, a volume or a workload. Those of the highlighted volume come first. */
export function chainsOf(input: ClaimInput): readonly ClaimChain[] {
  const { object, storage, mark } = input
  if (object.kind === 'PersistentVolumeClaim') return [chainOf(object.metadata.name, input)]
  if (object.kind === 'PersistentVolume') {
    const volume = object as PersistentVolume
    const claim = claimOfVolume(volume, storage)
    return [claim ? chainOf(claim.metadata.name, input) : { volume, pods: [], paths: [] }]
  }
  const isMarked = ({ volumeName }: ClaimChain) => Number(volumeName === mark?.item)
  return workloadChains(input).toSorted((a, b) => isMarked(b) - isMarked(a))
}

export interface ClaimDeletion {
  /** What is deleted: `the pod`. */
  readonly subject: string
  readonly effect: string
  /** The policy field that determines `effect`, and its value. Undefined if no field does. */
  readonly rule?: { readonly field: ClaimPart; readonly value: string }
}

function reclaimEffect({ metadata, spec }: PersistentVolume, policy: string): string {
  if (policy === 'Retain') return 'keeps the volume and its files'
  const hasDeleter = spec?.csi ?? metadata.annotations?.[storageAnnotations.provisionedBy]
  if (policy === 'Recycle') return 'empties the volume, if its plugin can'
  return hasDeleter
    ? 'deletes the volume and its files, once no pod uses it'
    : 'deletes the volume, if its plugin can'
}

function deletionsOfChain({
  pods,
  claim,
  set,
  volume,
  isEphemeral,
}: ClaimChain): readonly ClaimDeletion[] {
  const deletions: ClaimDeletion[] = []
  if (pods.length > 0 && claim)
    deletions.push({ subject: 'the pod', effect: `${isEphemeral ? 'deletes' : 'keeps'} the claim` })
  if (set) {
    const { whenDeleted = 'Retain', whenScaled = 'Retain' } =
      set.spec?.persistentVolumeClaimRetentionPolicy ?? {}
    const [deleted, scaled] = [whenDeleted, whenScaled].map((one) =>
      one === 'Delete' ? 'deletes' : 'keeps',
    )
    deletions.push({
      subject: 'the StatefulSet',
      effect: `${deleted} its claims; scaling down ${scaled} the surplus ones`,
      rule: {
        field: 'persistentVolumeClaimRetentionPolicy',
        value: `whenDeleted ${whenDeleted}, whenScaled ${whenScaled}`,
      },
    })
  }
  if (volume) {
    const value = volume.spec?.persistentVolumeReclaimPolicy ?? 'Retain'
    const rule = { field: 'persistentVolumeReclaimPolicy', value } as const
    deletions.push({ subject: 'the claim', effect: reclaimEffect(volume, value), rule })
  }
  return deletions
}

/** Lists each effect of deleting a pod, StatefulSet or claim once. If it applies to only some claims, it names them. */
export function deletionsOf(chains: readonly ClaimChain[]): readonly ClaimDeletion[] {
  const all = chains.flatMap((chain) => deletionsOfChain(chain).map((one) => ({ ...one, chain })))
  const distinct = new Map(all.map((one) => [`${one.subject} ${one.effect}`, one]))
  return [...distinct.values()].map(({ subject, effect, rule }) => {
    const alike = all.filter((one) => one.subject === subject)
    const same = alike.filter((one) => one.effect === effect)
    const isGeneral = same.length === (subject === 'the StatefulSet' ? chains : alike).length
    const names = new Set(
      same.map(({ chain }) =>
        chain.set && subject !== 'the claim' ? chain.volumeName : chain.claimName,
      ),
    )
    return { subject, effect: isGeneral ? effect : `${effect} (${[...names].join(', ')})`, rule }
  })
}

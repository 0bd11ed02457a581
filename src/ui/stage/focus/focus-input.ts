// Decides which parts of the Machines view a focus (such as a lesson step's objects) needs, and in which order a small
// viewport drops them.

import {
  type CloseUp,
  type ComponentId,
  componentIds,
  type StageTarget,
} from '#engine/lab/lessons/stage-direction'
import { matchesMachine } from '#engine/lab/lessons/stage-targets'
import type { TrafficInput } from '../layout/service-row'
import { PHONE_WIDTH } from '../layout/sizes'
import type { StageInput } from '../layout/stage-layout'
import { SMALL_WORKERS_MAX } from '../layout/stage-plan'
import type { Tier, TierRole } from '../layout/tier'

export interface FocusInput extends Omit<StageInput, 'etcd'>, Readonly<Record<TierRole, Tier>> {
  readonly hasFullChains: boolean
  readonly podRows: number
  readonly hasWorkloadRow: boolean
  /** The Services, Ingresses and Visitors to reserve room for, including those in focus that don't exist yet. */
  readonly expected: Partial<TrafficInput>
  readonly opened: CloseUp['kind'] | undefined
  /** True if nothing is in focus, and a close-up leaves too little room for tiles. */
  readonly showsAll: boolean
  readonly hasWaitingPods: boolean
}

/** The stopped components of each machine that isn't healthy. */
export type Faults = { readonly [machine: string]: readonly ComponentId[] }

export interface FocusRequest extends Pick<FocusInput, 'opened' | 'hasWaitingPods'> {
  readonly targets: readonly StageTarget[]
  /** For each target that names API objects, their kind, or '' while it is unknown. */
  readonly kinds: readonly string[]
  readonly faults: Faults
  /** The machines that run pods in focus. Undefined unless the cluster has many workers and only a few run them. */
  readonly hosts: readonly string[] | undefined
}

const TRAFFIC_KINDS = ['Service', 'Ingress', 'Gateway']
const DISK_KINDS = ['PersistentVolumeClaim', 'PersistentVolume']
const KINDS_WITHOUT_CHIP = ['Pod', ...TRAFFIC_KINDS, ...DISK_KINDS]
const KINDS_WITHOUT_PODS = /^(ConfigMap|Secret|Namespace|ServiceAccount|Lease|.*Role|.*Binding)$/

function wantedTier(
  role: TierRole,
  stage: StageInput,
  { targets, faults, hosts }: FocusRequest,
): Tier {
  const { masters, etcd = [], workers } = stage
  const ids = { master: masters, etcd, worker: workers }[role]
  const own = componentIds.filter((id, index) => {
    if (stage.workerMasters || index >= componentIds.indexOf('kubelet')) return role === 'worker'
    return role === (id === 'etcd' && etcd.length > 0 ? 'etcd' : 'master')
  })
  const focused = ids.filter((id) =>
    targets.some((one) => one.type === 'machines' && matchesMachine(one, { id, role })),
  )
  const wanted = targets
    .filter((one) => one.type === 'component')
    .filter((one) => own.includes(one.component))
  const names =
    wanted.length > 0 ? wanted.map((one) => one.component) : ids.flatMap((id) => faults[id] ?? [])
  const named = own.filter((id) => names.includes(id))
  const isLarge = ids.length > SMALL_WORKERS_MAX
  const marked = ids.filter(
    (id) =>
      targets.length === 0 ||
      focused.includes(id) ||
      faults[id] ||
      (isLarge && (hosts ?? ids).includes(id)) ||
      wanted.some(({ machine = id }) => machine === id),
  )
  return {
    role,
    ids,
    marked,
    kept: named,
    named: targets.length > 0 ? named : [],
    form: isLarge ? 'marked' : 'all',
    components: focused.length > 0 || targets.length === 0 ? own : named,
    traitLines: focused.length > 0 && role !== 'etcd' ? (role === 'master' ? 2 : 1) : 0,
    hasPods: role === 'master' ? stage.masterLines > 0 : role === 'worker' && focused.length > 0,
  }
}

/** Returns everything that a focus asks for. `stage` has only the objects that are in focus. */
export function focusInput(stage: StageInput, request: FocusRequest): FocusInput {
  const { targets, kinds, faults, opened, hasWaitingPods } = request
  const showsAll = targets.length === 0
  const has = (type: StageTarget['type']) => targets.some((target) => target.type === type)
  const hasEntrance = showsAll || has('kubectl') || stage.balancers.some((id) => faults[id])
  const hasPods =
    showsAll || has('visitors') || kinds.some((kind) => !KINDS_WITHOUT_PODS.test(kind))
  const hasChips = kinds.some((kind) => !KINDS_WITHOUT_CHIP.includes(kind))
  const worker = wantedTier('worker', stage, request)
  const atLeast = (keys: readonly string[] = [], ...of: string[]) => {
    const wanted = kinds.filter((kind) => of.includes(kind))
    return keys.length < wanted.length ? wanted : keys
  }
  const hasVisitors = has('visitors') || (showsAll && stage.hasVisitors)
  return {
    ...stage,
    opened,
    hasWaitingPods,
    showsAll,
    isBare: true,
    hasEdge: true,
    hasSlider: has('visitors') || stage.hasSlider,
    hasWorkerNotes: showsAll || stage.hasWorkerNotes,
    hasFullChains: !showsAll,
    // Raise each focused object's rank, because a low-ranked card, such as a ConfigMap's, only fills spare room.
    chains: showsAll
      ? stage.chains
      : stage.chains?.map((one) => ({ ...one, rank: Math.max(2, one.rank) })),
    clients: hasEntrance ? stage.clients : [],
    balancers: hasEntrance ? stage.balancers : [],
    hasProvider: stage.hasProvider && (showsAll || has('cloud')),
    master: wantedTier('master', stage, request),
    etcd: wantedTier('etcd', stage, request),
    worker: hasPods ? { ...worker, hasPods } : worker,
    podRows: hasChips || showsAll ? 3 : 2,
    hasWorkloadRow: showsAll || hasChips || kinds.includes('Pod') || hasWaitingPods,
    hasDisks: stage.hasDisks || kinds.some((kind) => DISK_KINDS.includes(kind)),
    hasVisitors: hasVisitors && stage.hasVisitors,
    cloudBalancers: hasVisitors || has('cloud') ? stage.cloudBalancers : [],
    expected: {
      hasVisitors,
      services: atLeast(stage.services, 'Service'),
      entryPoints: atLeast(stage.entryPoints, 'Ingress', 'Gateway'),
    },
  }
}

type Reduction = (input: FocusInput) => Partial<FocusInput>

function inTiers(roles: readonly TierRole[], change: (tier: Tier) => Partial<Tier>): Reduction {
  return (input) =>
    Object.fromEntries(roles.map((role) => [role, { ...input[role], ...change(input[role]) }]))
}

const UPPER = ['master', 'etcd'] as const
const ALL = [...UPPER, 'worker'] as const
const onlyKept = ({ kept }: Tier) => ({ components: kept })
const emptied = () => ({ components: [], hasPods: false })
const removed = () => ({ form: 'none' }) as const
const noEntrance = () => ({ clients: [], balancers: [], hasProvider: false })
const noEntries = () => ({ cloudBalancers: [], entryPoints: [], expected: {} })
const noServices = () => ({ services: [], dns: '', diskColumns: 0 })
const noWorkloads = () => ({ hasWorkloadRow: false })
const noEmptyRow: Reduction = ({ hasWorkloadRow, chains = [], hasWaitingPods }) => ({
  hasWorkloadRow: hasWorkloadRow && (chains.length > 0 || hasWaitingPods),
})

/** Returns the input, and then versions of it with less and less detail. */
export function reductionsOf(input: FocusInput): readonly FocusInput[] {
  const { opened, showsAll } = input
  const isOfPods = ['pod', 'configuration', 'claim', 'labels'].includes(opened ?? '')
  const isOpenBelow = isOfPods || opened === 'service'
  const isPhone = input.width < PHONE_WIDTH && !input.isEnlarged
  const steps: Reduction[] = [
    () => ({ hasEdge: false }),
    inTiers(['worker'], onlyKept),
    () => ({ podRows: 2 }),
    ...(showsAll ? [noEntrance, () => ({ dns: '' })] : []),
    inTiers(UPPER, onlyKept),
    inTiers(ALL, ({ traitLines }) => ({ traitLines: Math.min(1, traitLines) })),
    inTiers(ALL, (tier) => (tier.hasPods || tier.marked.length > 0 ? {} : removed())),
    noEmptyRow,
    () => ({ hasFullChains: false }),
    inTiers(ALL, () => ({ traitLines: 0 })),
    noEntrance,
    () => ({ zones: new Map() }),
    () => ({ podRows: 1 }),
  ]
  // An open close-up leaves room for little more than the row of the card that it enlarges, and for Visitors.
  if (isOpenBelow) {
    steps.push(
      inTiers(UPPER, removed),
      // A claim's close-up already shows the claim, so the claim's card is dropped before the workload's.
      () => (opened === 'claim' ? { diskColumns: 0 } : {}),
      () => ({ chains: [], hasCurtain: false }),
      noEmptyRow,
      noEntries,
    )
    steps.push(
      ...(isOfPods
        ? [noServices, inTiers(['worker'], () => ({ components: [] }))]
        : [noWorkloads, inTiers(['worker'], emptied)]),
    )
  } else if (opened) {
    // Drop the workload cards first if a controller's close-up shows them anyway, or a worker is in focus or faulty.
    const keepsWorkloads = opened !== 'controller' && input.chains?.[0] && !input.worker.marked[0]
    steps.push(
      ...(keepsWorkloads ? [] : [noWorkloads]),
      noEntries,
      noServices,
      ...(input.workerMasters
        ? [inTiers(['worker'], () => ({ hasPods: false }))]
        : [inTiers(['worker'], emptied), inTiers(['worker'], removed)]),
      noWorkloads,
    )
  } else if (!showsAll && isPhone) steps.push(() => ({ chains: [] }), noEmptyRow)
  // If only one row fits, keep the row of the card whose close-up is open.
  if (opened) steps.push(() => ({ hasVisitors: false }))
  const inputs = [input]
  for (const step of steps) inputs.push({ ...inputs.at(-1)!, ...step(inputs.at(-1)!) })
  return inputs
}

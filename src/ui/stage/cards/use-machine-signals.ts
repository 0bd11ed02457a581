// Collects the facts for a machine's card that its `MachineView` lacks, such as heartbeats and leader changes.

import { useSyncExternalStore } from 'react'
import { traitsOf } from '#engine/lab/diagnosis/causes'
import { entryOf, machineId } from '#engine/lab/diagnosis/diagnosis'
import { shortText } from '#engine/lab/diagnosis/text'
import type { MachineState } from '#engine/lab/state'
import { durationText, SECOND } from '../../base/time'
import { diagnosisOf } from '../../kinds/cluster/diagnosis'
import { viewsOf } from '../../kinds/cluster/views'
import { pressureOf } from '../../kinds/load/pressure'
import { componentCatalog } from '../../kinds/machine/component-catalog'
import { etcdStatus } from '../../kinds/machine/components'
import { etcdRoleView } from '../../kinds/machine/etcd'
import type { LeaderMark } from '../../kinds/machine/leader-mark'
import { leaderMark } from '../../kinds/machine/leader-mark'
import type { MachineFacts } from '../../marks/machine-hooks'
import { componentsOn } from '../../marks/machine-hooks'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import {
  hidesExplanations,
  hidesMachineFaults,
  spoilersStore,
} from '../../session/teaching/spoilers'
import { xrayStore } from '../../session/view/xray-state'
import { useHeartbeat } from '../planes/heartbeats'
import { NO_QUORUM, planeLabelsOf } from '../planes/plane-labels'
import { useSideText } from '../split/use-split'
import { useStageContext } from '../stage-context'
import type { MachineSignals, MachineWords } from './machine-words'

export function useMachineSignals(facts: MachineFacts): MachineSignals {
  const { machine, node, view } = facts
  const session = useSession()
  const heartbeat = useHeartbeat(facts)
  const hasSlowDisk = !spoilersStore.use(hidesMachineFaults) && !!machine.diskLatencyMicros
  const podTraffic = usePodTrafficFault(machine.id)
  return {
    heartbeat,
    silence: useSilence(heartbeat === 'stopped' ? machine.id : undefined),
    isApiAnswering: useSyncExternalStore(
      session.api.subscribe,
      () => session.api.get().state !== 'silent',
    ),
    pressure: view.ready === 'True' ? pressureOf(node) : undefined,
    hiddenFault: podTraffic ?? (hasSlowDisk ? 'slow disk' : undefined),
    leadership: useLeadership(machine),
    side: useSideText(machine.id),
    isXrayOn: xrayStore.use((state) => state.on),
  }
}

/** Undefined unless a machine's pods lose their traffic with other machines, while it stays Ready. */
function usePodTrafficFault(id: string): string | undefined {
  const diagnosis = diagnosisOf(useSession())
  return useSyncExternalStore(diagnosis.subscribe, () => {
    const entry = entryOf(diagnosis.get(), machineId(id))
    return entry && traitsOf(entry.cause).mark === 'podTraffic' ? shortText(entry) : undefined
  })
}

/** The time since a Node's Lease was renewed. Undefined if the page's copy may be out of date. */
function useSilence(id: string | undefined): string | undefined {
  const { lab, api, cluster } = useSession()
  return useDerived(
    () =>
      derive(id ? [lab, api, cluster.leases] : [], () => {
        const state = lab.get()
        const renewTime = id && cluster.leases.get(`kube-node-lease/${id}`)?.spec?.renewTime
        if (!state || !renewTime || api.get().state !== 'answering') return undefined
        const age = state.time - (Date.parse(renewTime) - state.epochMs) * 1000
        // Round down to whole seconds or minutes, because a longer text wouldn't fit beside "API says Ready".
        const unit = age < 60 * SECOND ? SECOND : 60 * SECOND
        return age < unit ? undefined : durationText(age - (age % unit))
      }),
    [lab, api, cluster, id],
  )
}

/** Describes a master's or an etcd machine's part in an election. Undefined while nothing changes. */
function useLeadership(machine: MachineState): MachineWords | undefined {
  const session = useSession()
  const { layout } = useStageContext()
  // A single master drawn among the workers doesn't report a lost quorum: its card shows that it or its etcd is down.
  const namesQuorum = layout.workerMasters ? layout.workerMasters.length > 1 : !!layout.tiers
  const hasNames = layout.hasMasterNames || !!machine.runsWorkloads
  return useDerived(() => {
    const [planes, spoilers] = [planeLabelsOf(session), spoilersStore(session.page)]
    const sources = [session.lab, planes, spoilers, viewsOf(session).components]
    return derive<MachineWords | undefined>(machine.role === 'worker' ? [] : sources, () => {
      const lab = session.lab.get()
      if (!lab || lab.isInferred || machine.role === 'worker') return undefined
      const member = machine.power === 'on' && lab.etcd.find((one) => one.machine === machine.id)
      const hostsEtcd = lab.etcd.some((one) => one.machine === machine.id)
      if (hostsEtcd && namesQuorum && planes.get().control.isDown)
        return { texts: [NO_QUORUM], tone: 'red', topics: ['quorum-sign'] }
      const role = member && member.role !== 'down' ? etcdRoleView(member, false) : undefined
      if (role?.isLeaderless) return { texts: [`etcd: ${role.word}`, role.word], tone: 'amber' }
      if (hidesExplanations(spoilers.getState())) return undefined
      const statuses =
        machine.role === 'etcd'
          ? [{ ...etcdStatus(member || undefined, false), name: 'etcd' as const }]
          : componentsOn(session, machine)
      // If the card draws its components as unnamed dots, the text has to name the one that has stopped.
      const stopped =
        machine.power === 'on' && !hasNames && statuses.find(({ state }) => state === 'down')
      if (stopped)
        return { texts: [`${componentCatalog[stopped.name].label} down`, 'Down'], tone: 'red' }
      const marks = statuses.flatMap((one) => {
        const mark = leaderMark(lab, { machine: machine.id, component: one.name }, one)
        return mark ? { ...mark, isEtcd: one.name === 'etcd' } : []
      })
      return wordsOfMarks(marks)
    })
  }, [session, machine, namesQuorum, hasNames])
}

function wordsOfMarks(
  marks: readonly (LeaderMark & { readonly isEtcd: boolean })[],
): MachineWords | undefined {
  const markOf = (type: LeaderMark['type']) => marks.find((mark) => mark.type === type)
  const left = markOf('expiring')?.left
  if (left)
    return {
      texts: [`Lease expires in ${left}`, `Lease: ${left} left`, `Lease: ${left}`],
      tone: 'amber',
    }
  // etcd's leader and a Lease can move to different masters at once, so the text names which of them moved here.
  const fresh = markOf('new')
  if (fresh)
    return { texts: [fresh.isEtcd ? 'new etcd leader' : 'new Lease holder', 'new'], tone: 'blue' }
  return markOf('former') && { texts: ['was leader'], tone: 'grey' }
}

import { quorumOf, reachableVotes } from '#engine/lab/quorum'
import type { LabState } from '#engine/lab/state'
import { formatCount } from '../../base/words'
import type { Spoilers } from '../../session/teaching/spoilers'
import { hidesExplanations } from '../../session/teaching/spoilers'
import { type ComponentRef, componentProcess } from './component-catalog'
import type { ComponentStatus } from './components'
import { etcdRoleView } from './etcd'
import { machinesByName } from './lookup'

const RUNTIME_NAMES: { readonly [process: string]: string } = {
  crio: 'CRI-O',
  'cri-dockerd': 'Docker',
}

/** Describes a component's state in a word or a few, such as `standby` or `1 vote, needs 2`. */
export function componentWord(
  lab: LabState,
  ref: ComponentRef,
  status: ComponentStatus & { readonly isBrief?: boolean; readonly spoilers: Spoilers },
): string {
  const { state, active, standby, deposed = false, lapsed, isBrief, spoilers } = status
  const machine = machinesByName(lab.machines).get(ref.machine)
  if (!machine || machine.power === 'off') return 'off'
  if (state === 'down') return machine.power === 'booting' ? 'off' : 'stopped'
  const member = ref.component === 'etcd' && lab.etcd.find((one) => one.machine === machine.id)
  if (member) {
    const { word, isLeaderless } = etcdRoleView(member, deposed)
    const [votes, { needed }] = [reachableVotes(lab, machine.id), quorumOf(lab)]
    if (!isLeaderless || member.nonVoter || votes >= needed || hidesExplanations(spoilers))
      return word
    return isBrief ? 'no quorum' : `${formatCount(votes, 'vote')}, needs ${needed}`
  }
  if (state === 'starting') return 'not ready'
  if (deposed || lapsed) return deposed ? 'lost lease' : 'inactive'
  if (active || standby) return active ? 'active' : 'standby'
  const runtime = ref.component === 'runtime' && componentProcess(machine, 'runtime')?.name
  return runtime ? (RUNTIME_NAMES[runtime] ?? runtime) : 'running'
}

import { Crown } from 'lucide-react'
import type { EtcdState, MachineState } from '../../../lab/state'
import { etcdRoleView, isEtcdSteady } from '../../kinds/machine/etcd'
import { useDeposed } from '../../marks/machine-hooks'
import { useLab } from '../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'
import { xrayStore } from '../../session/view/xray-state'

/** Returns whether Raft's details are shown: in X-ray, and until all members follow one leader. */
function useShowsRaft(): boolean {
  const isSteady = useLab((state) => isEtcdSteady(state), [])
  return xrayStore.use((state) => state.on) || !isSteady
}

/** An etcd member's Raft role, inside its component chip. The leader has a crown. */
export function EtcdRole({ etcd }: { readonly etcd: EtcdState }) {
  const isDeposed = useDeposed(etcd)
  const showsRaft = useShowsRaft()
  const { word } = etcdRoleView(etcd, isDeposed)
  return (
    <span className="etcd-role" data-role={etcd.role} data-deposed={isDeposed}>
      <span className="fitting">
        {etcd.role === 'leader' && <Crown aria-hidden />}
        {showsRaft && <span>{word}</span>}
      </span>
    </span>
  )
}

export function SlowDiskBadge({ machine }: { readonly machine: MachineState }) {
  const isHidden = spoilersStore.use(hidesMachineFaults)
  return (
    !!machine.diskLatencyMicros && !isHidden && <span className="chip tone-amber">slow disk</span>
  )
}

/** An etcd member's term while it matters, and its revision in X-ray. */
export function EtcdTerm({ etcd }: { readonly etcd: EtcdState }) {
  const xray = xrayStore.use((state) => state.on)
  if (!useShowsRaft()) return null
  return (
    <>
      <span
        className="text-xs text-muted"
        title="Each election of an etcd leader starts a new term"
      >
        etcd term {etcd.term}
      </span>
      {xray && (
        <span
          className="text-xs text-muted tabular-nums"
          title="etcd's revision increases with every write"
        >
          rev {etcd.revision}
        </span>
      )}
    </>
  )
}

import type { EtcdState, MachineState } from '../../../lab/state'
import { etcdRoleView, isEtcdSteady } from '../../kinds/machine/etcd'
import { useDeposed } from '../../marks/machine-hooks'
import { useLab } from '../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../session/teaching/spoilers'
import { xrayStore } from '../../session/view/xray-state'
import { tierOf } from '../layout/component-slots'
import { useStageContext } from '../stage-context'

/** Returns whether Raft's details are shown: in X-ray, and until all members follow one leader. */
function useShowsRaft(): boolean {
  const isSteady = useLab((state) => isEtcdSteady(state), [])
  return xrayStore.use((state) => state.on) || !isSteady
}

export function SlowDiskBadge({ machine }: { readonly machine: MachineState }) {
  const isHidden = spoilersStore.use(hidesMachineFaults)
  return (
    !!machine.diskLatencyMicros && !isHidden && <span className="chip tone-amber">slow disk</span>
  )
}

/** An etcd member's role and term while they matter, and its revision in X-ray. */
export function EtcdTerm({ etcd }: { readonly etcd: EtcdState }) {
  const xray = xrayStore.use((state) => state.on)
  const { word } = etcdRoleView(etcd, useDeposed(etcd))
  const hasWord = tierOf(useStageContext().layout, etcd.machine)?.named.includes('etcd')
  if (!useShowsRaft()) return null
  return (
    <>
      {!hasWord && <span className="text-xs font-semibold">etcd {word}</span>}
      <span
        className="text-xs text-muted"
        title="Each election of an etcd leader starts a new term"
      >
        term {etcd.term}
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

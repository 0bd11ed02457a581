// The status marks (icon, color and label) of the rows in the tree and the tables.
import type { MachineState } from '#engine/lab/state'
import type { ComponentView } from '../kinds/machine/components'
import type { MachineView } from '../kinds/machine/state'
import type { ContainerView } from '../kinds/pod/container-view'
import type { PodView } from '../kinds/pod/state'
import { type Mark, podMarks } from '../marks/mark'

const CONTAINER_ICONS: { readonly [state in ContainerView['state']]: Mark['sign'] } = {
  waiting: 'arc',
  'backing-off': 'loop',
  running: 'dot',
  ready: 'check',
  succeeded: 'flag',
  failed: 'cross',
}

export function containerMark({ state, tone, word }: ContainerView): Mark {
  return { sign: CONTAINER_ICONS[state], tone, word }
}

export function podMark({ state, word }: PodView): Mark {
  return { ...podMarks[state], word }
}

/** The mark for a machine's actual power and network state, whatever the API reports. */
export function powerMark({ physical, reach }: MachineView): Mark {
  switch (physical) {
    case 'unknown':
      return { sign: 'dot', tone: 'grey', word: 'unknown' }
    case 'off':
      return { sign: 'plug', tone: 'grey', word: 'off' }
    case 'booting':
      return { sign: 'power', tone: 'blue', word: 'booting' }
    case 'shutting-down':
      return { sign: 'power', tone: 'amber', word: 'shutting down' }
    case 'cut-off':
      return { sign: 'torn', tone: 'amber', word: 'cut off' }
    case 'on':
      if (reach.kind === 'no-master') return { sign: 'torn', tone: 'amber', word: 'cut off' }
      if (reach.kind === 'some') return { sign: 'torn', tone: 'amber', word: 'connection cut' }
      return { sign: 'power', tone: 'green', word: 'on' }
  }
}

/** The mark for the Ready condition of a machine's Node. Undefined if the machine has no Node. */
export function nodeMark({ ready, readyWord }: MachineView): Mark | undefined {
  if (ready === 'missing') return undefined
  const isReady = ready === 'True'
  return {
    sign: isReady ? 'ready' : 'notReady',
    tone: isReady ? 'green' : 'red',
    word: readyWord,
  }
}

export function componentMark(view: ComponentView): Mark {
  if (view.deposed) return { sign: 'alert', tone: 'amber', word: 'not the leader' }
  if (view.state === 'down') return { sign: 'cross', tone: 'red', word: 'down' }
  if (view.state === 'unknown') return { sign: 'dot', tone: 'grey', word: 'unknown' }
  if (view.state === 'starting') return { sign: 'arc', tone: 'blue', word: 'starting' }
  if (view.active) return { sign: 'crown', tone: 'green', word: 'active' }
  return { sign: 'check', tone: 'green', word: 'running' }
}

/** The mark for an etcd member's Raft role, as the member itself reports it. */
export function etcdMark(role: string, term: number): Mark {
  if (role === 'leader') return { sign: 'crown', tone: 'amber', word: `leader, term ${term}` }
  if (role === 'down') return { sign: 'cross', tone: 'red', word: 'down' }
  const isCampaigning = role === 'candidate' || role === 'pre-candidate'
  return {
    sign: isCampaigning ? 'hourglass' : 'dot',
    tone: isCampaigning ? 'amber' : 'blue',
    word: role,
  }
}

export const ROLES: { readonly [role in MachineState['role']]: string } = {
  master: 'master',
  worker: 'worker',
  etcd: 'etcd',
  'load-balancer': 'load balancer',
  client: 'client',
}

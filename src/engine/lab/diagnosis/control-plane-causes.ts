// The causes of the control plane's entry, and of DNS.

import { capitalize, formatCount, formatList, pluralize } from '../explanations/words'
import { type CauseTable, row, waitingFor } from './cause-row'
import { type FaultOrigin, faultOnMachinesText, originTexts } from './process-faults'
import { type Names, names, quote, type Words } from './wording'

const be = (all: Names) => pluralize(all.length, 'is')

/** `origin` is the process with which the trouble begins. Undefined if none is known to be broken. */
type Begun = { readonly origin?: FaultOrigin | undefined }

const originText = (origin: FaultOrigin | undefined) =>
  origin ? originTexts(origin).join(' ') : ''

/** For a process without which the API can't work. `what` continues “Without”. */
function essentialWords(short: string, origin: FaultOrigin, what: string): Words {
  const [state, reason] = originTexts(origin)
  return [short, `${state} Without ${what}, nothing can be changed.`, reason]
}

type QuorumFigures = Begun & {
  readonly members: number
  readonly votes: number
  /** `master` or `etcd machine`. */
  readonly noun: string
  readonly off: Names
  readonly starting: Names
  /** The machines that are on, but whose etcd doesn't run. */
  readonly stopped: Names
}

function noQuorumWords(figures: QuorumFigures): Words {
  const { members, votes, noun, off, starting, stopped, origin } = figures
  const short = 'no quorum'
  if (origin && members === 1) return essentialWords(short, origin, 'it')
  const needed = Math.floor(members / 2) + 1
  const reasons = [
    off.length > 0 && `${off.length} of ${formatCount(members, noun)} ${be(off)} off`,
    starting.length > 0 && `${names(starting, noun)} ${be(starting)} still starting`,
    stopped.length > 0 && `etcd isn't running on ${names(stopped, noun)}`,
    members - off.length - starting.length - stopped.length >= needed &&
      'No side of the network has a majority',
  ].filter((reason) => reason !== false)
  const reason = formatList(reasons.map((text, i) => (i > 0 ? text.replace(/^No/, 'no') : text)))
  if (members === 1) return [short, `${reason}, so nothing can be changed.`]
  return [
    short,
    `${reason}, so etcd has no quorum (${votes} left, ${needed} needed) and nothing can be changed.`,
    faultOnMachinesText(origin),
  ]
}

/** A workload's card shows these words, so they name the component. Without controllers, no pod is created. */
const absentText = (roles: Names): string =>
  roles.every((role) => role === 'the scheduler') ? 'no scheduler' : 'no controllers'

export const controlPlaneCauses = {
  mastersOff: row({
    words: ({ count, stoppedPods }: { count: number; stoppedPods?: 'own' | 'all' }) =>
      stoppedPods === 'all'
        ? [
            'masters off',
            `${count === 1 ? 'The only node is' : 'All nodes are'} off, so the control plane and all pods have stopped.`,
          ]
        : [
            'masters off',
            `${count === 1 ? 'The master is' : 'All masters are'} off, so nothing can be changed.`,
            `Pods ${stoppedPods ? 'on other nodes ' : ''}keep running, but none is replaced.`,
          ],
    isOutage: true,
    waitsFor: () => ({ phase: 'no quorum', purpose: 'for a master' }),
  }),
  mastersReset: row({
    words: () => [
      'masters reset',
      'Every master was reset.',
      'Run kubeadm init on one to create a new cluster.',
    ],
    isOutage: true,
    waitsFor: () => ({ phase: 'no quorum', purpose: 'for a master' }),
  }),
  noQuorum: row({
    words: noQuorumWords,
    isOutage: true,
    waitsFor: ({ members }) => ({
      phase: 'no quorum',
      purpose: members > 1 ? 'for a quorum' : 'for a master',
    }),
  }),
  /** A remark. */
  quorumKept: ({ votes, members }: { votes: number; members: number }) => [
    `${votes} of ${members} members`,
    `etcd still has a quorum (${votes} of ${members} members are connected).`,
  ],
  electing: row({
    words: () => ['electing', 'etcd is electing a leader, so changes have to wait.'],
    followsSlowness: true,
    waitsFor: () => ({ phase: 'electing', purpose: "for etcd's election" }),
  }),
  etcdFull: row({
    words: () => [
      'etcd is full',
      'etcd has exceeded its space quota, so it accepts only reads and deletions.',
    ],
    waitsFor: () => waitingFor('space in etcd'),
  }),
  balancerDown: row({
    words: ({ how }: { how: 'off' | 'starting' | 'cut off' }) => [
      'API unreachable',
      `The load balancer is ${how}, so clients and workers can't reach the masters.`,
    ],
    isOutage: true,
  }),
  noApiServer: row({
    words: ({ isStarting, origin }: Begun & { isStarting: boolean }) =>
      origin
        ? essentialWords('no API server', origin, 'an API server')
        : [
            'no API server',
            `No API server is ${isStarting ? 'ready yet' : 'running with access to etcd'}, so nothing can be changed.`,
          ],
    followsSlowness: true,
  }),
  apiSilent: row({
    words: ({ message, origin }: Begun & { message?: string | undefined }) => [
      'API unreachable',
      message
        ? `The API fails with ${quote(message)}.`
        : 'Clients are still reconnecting to the API.',
      originText(origin),
    ],
    followsSlowness: true,
  }),
  certificateExpired: () => [
    'certificate expired',
    "The API server's certificate has expired, so kubectl and the components refuse to connect.",
  ],
  clientCutOff: ({ master }: { master?: string }) => [
    'API unreachable',
    `Your computer is cut off from ${master ?? 'the load balancer'}.`,
  ],
  /** `roles` are `the controller manager` and `the scheduler`. */
  takeover: row({
    words: ({ roles, hasStandby }: { roles: Names; hasStandby: boolean }, when: string) => [
      'taking over',
      `${capitalize(formatList(roles))} ${pluralize(roles.length, 'has')} no leader. ${hasStandby ? 'A standby' : 'The restarted process'} takes over after the old Lease expires${when}.`,
    ],
    followsSlowness: true,
    waitsFor: () => ({ phase: 'taking over', purpose: "for the old leader's Lease" }),
  }),
  noLeader: row({
    words: ({ roles, origin }: Begun & { roles: Names }) => [
      absentText(roles),
      `No working master runs ${formatList(roles)}.`,
      roles.length > 1 ? originText(origin) : faultOnMachinesText(origin),
    ],
    followsSlowness: true,
    mark: 'component',
    waitsFor: () => ({ phase: 'no leader', purpose: 'for a leader' }),
  }),
  noLease: row({
    words: ({ roles, origin }: Begun & { roles: Names }) => [
      absentText(roles),
      `${capitalize(formatList(roles))} can't get a leader Lease.`,
      originText(origin),
    ],
    followsSlowness: true,
    mark: 'component',
    waitsFor: () => ({ phase: 'no leader', purpose: 'for a leader' }),
  }),
  controllerOff: ({ controller }: { controller: string }) => [
    'controller off',
    `The controller manager's flag --controllers turns the ${controller} controller off.`,
  ],
  noDns: ({ lacksService }: { lacksService?: true }) => [
    'no DNS',
    `${lacksService ? "Service kube-dns doesn't exist" : 'DNS has no pods'}, so pods can't resolve any name.`,
  ],
} as const satisfies CauseTable

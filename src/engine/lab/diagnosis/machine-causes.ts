// The causes of a machine's entry.

import { formatCount } from '../explanations/words'
import { type CauseTable, row, waitingFor } from './cause-row'
import { type ProcessDown, processDownText, processDownWords } from './process-faults'
import { type Names, names, type On, quote } from './wording'

/** Why the route controller doesn't create a missing route. */
export type RouteBlock = keyof typeof routeBlockTexts

const routeBlockTexts = {
  apiFailing: "The route controller can't create it while the provider's API fails.",
  cutOff: "The route controller can't reach the provider.",
  noManager: 'No cloud controller manager is active to create it.',
  switchedOff: 'The route controller is switched off.',
} as const

type BudgetFigures = { readonly budget: string; readonly needed: number; readonly healthy: number }

type NetworkTrouble = { readonly agent?: string | undefined; readonly reason: string }

const networkText = ({ agent, reason }: NetworkTrouble) =>
  `no network for new pods${agent ? `, because ${agent} doesn't run there` : ''}. ${reason}`

export const machineCauses = {
  off: row({
    words: ({ machine, isNodeReady }: On & { isNodeReady: boolean }) => [
      'off',
      `${machine} is off${isNodeReady ? ', but its Node is still Ready' : ''}.`,
    ],
    plural: () => 'are off',
  }),
  booting: row({
    words: ({ machine }: On) => ['starting', `${machine} is starting.`],
    plural: () => 'are starting',
  }),
  shuttingDown: row({
    words: ({ machine }: On) => ['shutting down', `${machine} is shutting down.`],
    plural: () => 'are shutting down',
  }),
  cutOff: row({
    words: ({ machine, isNodeReady }: On & { isNodeReady: boolean }) => [
      'cut off',
      `${machine} is cut off from the control plane${isNodeReady ? ', but its Node is still Ready' : ''}.`,
    ],
    plural: () => 'are cut off from the control plane',
  }),
  linkCut: ({ machine, others }: On & { others: Names }) => [
    'link cut',
    `${machine} can't reach ${names(others, 'machine')}.`,
  ],
  processDown: (down: ProcessDown) => [processDownWords(down), processDownText(down)],
  /** `master` is undefined if the address isn't that of a master's API server. */
  kubeletServer: ({ machine, address, master }: On & { address: string; master?: string }) => [
    'API unreachable',
    master
      ? `The kubelet on ${machine} can't reach the API on ${master}, the only server in its kubelet.conf.`
      : `The kubelet on ${machine} finds no API server at ${address}, the address in its kubelet.conf.`,
  ],
  /** A remark. `meant` is the Service that the mapping was probably made for. */
  deadMapping: row({
    words: ({
      machine,
      hostPort,
      port,
      meant,
    }: On & {
      hostPort: number
      port: number
      meant: { service: string; nodePort: number | undefined } | undefined
    }) => [
      `nothing on port ${port}`,
      `A port mapping leads from localhost:${hostPort} to port ${port} of ${machine}, where nothing listens.${meant ? ` Service ${meant.service} has ${meant.nodePort ? `the node port ${meant.nodePort}` : 'no node port'}.` : ''}`,
    ],
    warns: 'whenNew',
  }),
  noForwarding: row({
    words: ({ machine }: On) => [
      'no IP forwarding',
      `IP forwarding is off on ${machine}, so its pods get no packets from other machines.`,
    ],
    mark: 'podTraffic',
  }),
  noRoute: row({
    words: ({ machine, block }: On & { block?: RouteBlock }) => [
      'no route',
      `The cloud has no route to the pods on ${machine}, so their traffic with other nodes is lost. ${block ? routeBlockTexts[block] : 'The route controller will create it.'}`,
    ],
    mark: 'podTraffic',
    waitsFor: ({ block }) => {
      if (!block) return { ...waitingFor('a route'), setting: 'route-reconciliation-period' }
      const isProvider = block === 'apiFailing' || block === 'cutOff'
      return waitingFor(isProvider ? "the provider's API" : 'the route controller')
    },
  }),
  /** A remark. */
  drainBlocked: ({ machine, budget, needed, healthy }: On & BudgetFigures) => [
    'drain blocked',
    `A drain of ${machine} is blocked. PodDisruptionBudget ${budget} ${
      healthy > 0 && healthy <= needed
        ? `needs ${formatCount(needed, 'ready pod')}, and an eviction would leave ${healthy - 1}`
        : 'allows no eviction of its pods'
    }.`,
  ],
  reset: row({
    words: ({ machine }: On) => ['reset', `${machine} is waiting for kubeadm join.`],
    plural: () => 'are waiting for kubeadm join',
  }),
  joining: row({
    words: ({ machine }: On) => ['joining', `${machine} is on, and its Node will be Ready soon.`],
    plural: () => 'will be Ready soon',
  }),
  noNode: ({ machine }: On) => ['no Node', `${machine} is on, but has no Node.`],
  noMachine: ({ machine }: On) => ['no machine', `Node ${machine} has no machine anymore.`],
  noPodNetwork: ({ machine }: On) => [
    'no pod network',
    `${machine} is NotReady without a pod network.`,
  ],
  /** `agent` is the network plugin's DaemonSet, if its pod is at fault. `reason` has whole sentences. */
  networkFails: row({
    words: ({ machine, ...trouble }: On & NetworkTrouble) => [
      'no pod network',
      `${machine} has ${networkText(trouble)}`,
    ],
    plural: (trouble) => `have ${networkText(trouble).replace(/\.$/, '')}`,
    mark: 'podTraffic',
    waitsFor: () => waitingFor('the pod network'),
  }),
  notReady: row({
    words: ({ machine, message }: On & { message: string }) => [
      'NotReady',
      `${machine} is NotReady${message && `, with ${quote(message)}`}.`,
    ],
    plural: () => 'are NotReady',
  }),
  pressure: ({ machine, condition }: On & { condition: string }) => [
    condition,
    `${machine} reports ${condition}.`,
  ],
} as const satisfies CauseTable

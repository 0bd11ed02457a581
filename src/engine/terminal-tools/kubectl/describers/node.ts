// Describes a Node: kubectl's `describeNode`.
import type { Node, Pod } from '../../../api/generated/core-v1'
import { formatQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'
import { LEASES, PODS } from '../../../api/resources'
import { type Amounts, amountsOf, podAmounts, sumOf } from '../../../api/workloads/pod-resources'
import type { Task } from '../../../sim/task'
import { compareText } from '../../../std/go-text'
import type { Call } from '../call'
import { ServerFailure, unlessForbidden } from '../failure'
import type { Description } from './description'
import { formatRfc1123, formatSince, sortedKeys } from './values'

const rolePrefix = 'node-role.kubernetes.io/'
const standardResources = new Set(['cpu', 'memory', 'ephemeral-storage', 'pods'])

export function* addNode(to: Description, node: Node, call: Call): Task<void> {
  const { metadata, spec, status } = node
  const { labels = {} } = metadata
  const roles = sortedKeys(labels).flatMap((key) =>
    key.startsWith(rolePrefix) && key !== rolePrefix ? key.slice(rolePrefix.length) : [],
  )
  to.line(0, 'Name:', metadata.name).line(0, 'Roles:', roles.join(',') || '<none>')
  to.labels(labels).annotations(metadata.annotations)
  to.line(0, 'CreationTimestamp:', formatRfc1123(metadata.creationTimestamp))
  const taints = (spec.taints ?? [])
    .toSorted((a, b) => compareText(`${a.effect},${a.key}`, `${b.effect},${b.key}`))
    .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)
  to.values('Taints', taints)
  to.line(0, 'Unschedulable:', spec.unschedulable === true)
  yield* addLease(to, metadata.name, call)
  if (status.conditions?.length) {
    const titles = [
      'Type',
      'Status',
      'LastHeartbeatTime',
      'LastTransitionTime',
      'Reason',
      'Message',
    ]
    to.line(0, 'Conditions:').line(1, ...titles)
    to.line(1, ...titles.map((title) => '-'.repeat(title.length)))
  }
  for (const condition of status.conditions ?? []) {
    const times = [
      `${formatRfc1123(condition.lastHeartbeatTime)} `,
      `${formatRfc1123(condition.lastTransitionTime)} `,
    ]
    to.line(
      1,
      `${condition.type} `,
      `${condition.status} `,
      ...times,
      `${condition.reason} `,
      condition.message,
    )
  }
  to.line(0, 'Addresses:')
  for (const { type, address } of status.addresses ?? []) to.line(1, `${type}:`, address)
  addAmounts(to, 'Capacity', status.capacity)
  addAmounts(to, 'Allocatable', status.allocatable)
  addSystem(to, node)
  if (spec.podCIDR) to.line(0, 'PodCIDR:', spec.podCIDR)
  if (spec.podCIDRs?.length) to.line(0, 'PodCIDRs:', spec.podCIDRs.join(','))
  if (spec.providerID) to.line(0, 'ProviderID:', spec.providerID)
  const fieldSelector = `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`
  const pods = yield* unlessForbidden(call.client.list(PODS, undefined, { fieldSelector }))
  if (pods) addPods(to, node, pods, call.env.now())
  else to.line(0, 'Pods:', 'not authorized')
}

function* addLease(to: Description, name: string, call: Call): Task<void> {
  try {
    const { spec } = yield* call.client.get(LEASES, { namespace: 'kube-node-lease', name })
    const time = (value: string | undefined) => (value ? formatRfc1123(value) : '<unset>')
    to.line(0, 'Lease:').line(1, 'HolderIdentity:', spec?.holderIdentity ?? '<unset>')
    to.line(1, 'AcquireTime:', time(spec?.acquireTime))
    to.line(1, 'RenewTime:', time(spec?.renewTime))
  } catch (error) {
    if (!(error instanceof ServerFailure)) throw error
    to.line(0, 'Lease:', `Failed to get lease: ${error.status.message}`)
  }
}

type Quantities = { readonly [name: string]: string | number } | undefined

function addAmounts(to: Description, title: string, amounts: Quantities): void {
  const names = sortedKeys(amounts)
  if (names.length > 0) to.line(0, `${title}:`)
  for (const name of names) to.line(1, `${name}:`, amounts?.[name])
}

function addSystem(to: Description, { status }: Node): void {
  const info = status.nodeInfo
  to.line(0, 'System Info:')
  to.line(1, 'Machine ID:', info?.machineID).line(1, 'System UUID:', info?.systemUUID)
  to.line(1, 'Boot ID:', info?.bootID).line(1, 'Kernel Version:', info?.kernelVersion)
  to.line(1, 'OS Image:', info?.osImage).line(1, 'Operating System:', info?.operatingSystem)
  to.line(1, 'Architecture:', info?.architecture)
  to.line(1, 'Container Runtime Version:', info?.containerRuntimeVersion)
  to.line(1, 'Kubelet Version:', info?.kubeletVersion)
}

function addPods(to: Description, node: Node, pods: readonly Pod[], now: number): void {
  const allocatable = amountsOf(node.status.allocatable ?? node.status.capacity)
  const formatShare = (amounts: Amounts, name: string) => {
    const amount = amounts.get(name)
    const total = allocatable.get(name)
    const count = name === 'cpu' ? quantityMilliValue : quantityValue
    const percent = amount && total && count(total) > 0 ? (count(amount) / count(total)) * 100 : 0
    return `${amount ? formatQuantity(amount) : '0'} (${Math.floor(percent)}%)`
  }
  to.line(0, 'Non-terminated Pods:', `(${pods.length} in total)`)
  const titles = ['CPU Requests', 'CPU Limits', 'Memory Requests', 'Memory Limits', 'Age']
  const underline = (title: string) => '-'.repeat(title.length)
  to.line(1, 'Namespace', 'Name', '', ...titles)
  to.line(1, underline('Namespace'), underline('Name'), '', ...titles.map(underline))
  let requests: Amounts = new Map()
  let limits: Amounts = new Map()
  for (const { metadata, spec } of pods) {
    const podRequests = podAmounts(spec, 'requests')
    const podLimits = podAmounts(spec, 'limits')
    requests = sumOf(requests, podRequests)
    limits = sumOf(limits, podLimits)
    const cells = [
      formatShare(podRequests, 'cpu'),
      formatShare(podLimits, 'cpu'),
      formatShare(podRequests, 'memory'),
      formatShare(podLimits, 'memory'),
    ]
    const age = formatSince(metadata.creationTimestamp, now)
    to.line(1, metadata.namespace, metadata.name, '', ...cells, age)
  }
  to.line(0, 'Allocated resources:')
  to.line(1, '(Total limits may be over 100 percent, i.e., overcommitted.)')
  to.line(1, 'Resource', 'Requests', 'Limits').line(1, '--------', '--------', '------')
  const hugePages = [...allocatable.keys()]
    .filter((name) => name.startsWith('hugepages-'))
    .sort(compareText)
  for (const name of ['cpu', 'memory', 'ephemeral-storage', ...hugePages]) {
    to.line(1, name, formatShare(requests, name), formatShare(limits, name))
  }
  const formatAmount = (amounts: Amounts, name: string) => {
    const amount = amounts.get(name)
    return amount ? formatQuantity(amount) : '0'
  }
  const others = [...allocatable.keys()].filter(
    (name) => !standardResources.has(name) && !hugePages.includes(name),
  )
  for (const name of others.sort(compareText)) {
    to.line(1, name, formatAmount(requests, name), formatAmount(limits, name))
  }
}

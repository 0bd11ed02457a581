// Why the API server refuses a workload's pods.

import type {
  LimitRange,
  Pod,
  PodSpec,
  ResourceQuota,
  Service,
} from '../../../api/generated/core-v1'
import { addQuantity, compareQuantity, mustQuantity } from '../../../api/machinery/quantity'
import type { KubeObject } from '../../../api/object'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { FieldPath, Verdict } from '../../../lab/diagnosis/diagnosis'
import { seconds } from '../../../sim/time'
import { templateOf } from '../../references/pod-template'
import { itemsAt } from '../../references/reference'
import { missingObject } from '../broken-references'
import { containerFields, resourceFields } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { nodeTrouble } from '../machines/machines'
import { readySince } from '../network/ready-since'
import { fieldSource, stuck } from '../verdict'

export interface WorkloadRefusal {
  readonly workload: KubeObject
  /** The API server's message. */
  readonly message: string
}

interface Refused extends WorkloadRefusal {
  readonly namespace: string | undefined
  readonly spec: PodSpec
}

/** Explains one type of refusal. Returns `gone` if its reason no longer applies, and undefined for other types. */
type Rule = (context: DiagnosisContext, refused: Refused) => Verdict | 'gone' | undefined

const missingReferences = [
  [
    /serviceaccount "([^"]+)" not found/,
    'ServiceAccount',
    ['serviceAccountName', 'serviceAccount'],
  ],
  [/no PriorityClass with name (\S+) was found/, 'PriorityClass', ['priorityClassName']],
  [/RuntimeClass "([^"]+)" not found/, 'RuntimeClass', ['runtimeClassName']],
] as const

const referenceRule: Rule = (context, { workload, message, namespace, spec }) => {
  for (const [pattern, kind, fields] of missingReferences) {
    const [, name] = pattern.exec(message) ?? []
    if (name === undefined) continue
    const exists = context.objects.get(
      kind,
      kind === 'ServiceAccount' ? `${namespace}/${name}` : name,
    )
    // A controller creates the account `default` in a new namespace.
    if (exists || spec[fields[0]] !== name || name === 'default') return 'gone'
    const source = context.podSource(workload, ...fields.map((field) => ['spec', field]))
    return stuck(missingObject(context, kind, name), source)
  }
  return undefined
}

/** Splits a quota's key, such as `limits.cpu`. A bare `cpu` stands for its request. */
export function boundOf(key: string): readonly ['requests' | 'limits', string] {
  const [, bound = 'requests', resource = ''] = /^(?:(requests|limits)\.)?(.*)$/.exec(key) ?? []
  return [bound as 'requests' | 'limits', resource]
}

/** Reads a quota's refusal. `name` is undefined for any other message. */
export function exceededQuota(message: string): {
  name: string | undefined
  requested: readonly [key: string, needs: string][]
} {
  const [, name, list = ''] = /exceeded quota: (\S+), requested: (\S+), used/.exec(message) ?? []
  return { name, requested: list.split(',').map((item) => item.split('=') as [string, string]) }
}

const quotaRule: Rule = (context, { workload, message, namespace, spec }) => {
  if (message.includes('status unknown for quota')) return 'gone'
  const { name, requested } = exceededQuota(message)
  if (name === undefined) return undefined
  const quota = context.objects.get<ResourceQuota>('ResourceQuota', `${namespace}/${name}`)
  const isExceeded = ([key, needs]: readonly [string, string]) => {
    const hard = quota?.spec?.hard?.[key]
    const total = addQuantity(mustQuantity(quota?.status?.used?.[key] ?? 0), mustQuantity(needs))
    return hard !== undefined && compareQuantity(total, mustQuantity(hard)) > 0
  }
  const [key, needs] = requested.find(isExceeded) ?? []
  if (!context.isListed('ResourceQuota', namespace)) return stuck({ type: 'refused', message })
  const isLeaving = (pod: Pod) =>
    pod.metadata.deletionTimestamp &&
    !isPodTerminal(pod) &&
    !nodeTrouble(context, pod.spec.nodeName ?? '')
  if (!key || !needs || context.objects.listIn<Pod>('Pod', namespace).some(isLeaving)) return 'gone'
  const hard = String(quota?.spec?.hard?.[key])
  const [bound, resource] = boundOf(key)
  const source = /pods$/.test(key)
    ? fieldSource(workload, ['spec', 'replicas'])
    : context.podSource(workload, ...resourceFields(spec, resource, [bound, 'limits']))
  return stuck({ type: 'quotaExceeded', name, resource: key, needs, hard }, source)
}

const demandRule: Rule = (context, { workload, message, namespace, spec }) => {
  const [, name, key] = /failed quota: (\S+): must specify ([\w./-]+)/.exec(message) ?? []
  if (name === undefined || key === undefined) return undefined
  const { objects } = context
  const quota = objects.get<ResourceQuota>('ResourceQuota', `${namespace}/${name}`)
  const [bound, resource] = boundOf(key)
  const hasDefault = objects
    .listIn<LimitRange>('LimitRange', namespace)
    .flatMap((range) => range.spec?.limits ?? [])
    .some((item) => item[bound === 'limits' ? 'default' : 'defaultRequest']?.[resource])
  const [, path] =
    containerFields(spec).find(
      ([{ resources }]) => !resources?.[bound]?.[resource] && !resources?.limits?.[resource],
    ) ?? []
  const isDropped = context.isListed('ResourceQuota', namespace) && !quota?.spec?.hard?.[key]
  if (!path || hasDefault || isDropped) return 'gone'
  const source = context.podSource(workload, [...path, 'resources', bound, resource])
  return stuck({ type: 'quotaDemands', name, resource: key }, source)
}

const limitRangeRule: Rule = (context, { workload, message, namespace, spec }) => {
  const [text, which, resource = '', value = '', word] =
    /(max|min)imum (\S+) usage per \w+ is (\S+?)(?:, but (limit|request) is [\w.]*\w|\. )/.exec(
      message,
    ) ?? []
  if (!text) return undefined
  const bounds = context.objects
    .listIn<LimitRange>('LimitRange', namespace)
    .flatMap((range) => range.spec?.limits ?? [])
    .flatMap((item) => item[which as 'max' | 'min']?.[resource] ?? [])
  const holds = bounds.some((one) => compareQuantity(mustQuantity(one), mustQuantity(value)) === 0)
  if (!holds && context.isListed('LimitRange', namespace)) return 'gone'
  const bound =
    (word ?? (which === 'max' ? 'limit' : 'request')) === 'limit' ? 'limits' : 'requests'
  const isViolating = ([{ resources }]: ReturnType<typeof containerFields>[number]) => {
    const amount = resources?.[bound]?.[resource]
    const order =
      amount === undefined ? 0 : compareQuantity(mustQuantity(amount), mustQuantity(value))
    return which === 'max' ? order > 0 : order < 0
  }
  const [, path] = containerFields(spec).find(isViolating) ?? []
  const fields = path
    ? [[...path, 'resources', bound, resource]]
    : resourceFields(spec, resource, [bound])
  return stuck(
    { type: 'limitRange', rule: text.replace(/\. $/, '') },
    context.podSource(workload, ...fields),
  )
}

const podSecurityRule: Rule = (context, { workload, message, namespace = '', spec }) => {
  const [, level, violation = '', detail = ''] =
    /violates PodSecurity "(\w+):[^"]*": ([^(,]+?)(?: \((.*?)\))?(?:,|$)/.exec(message) ?? []
  if (level === undefined) return undefined
  const labels = context.objects.get('Namespace', namespace)?.metadata.labels
  const enforced = labels?.['pod-security.kubernetes.io/enforce']
  const wasRelaxed =
    labels &&
    enforced !== level &&
    context.writtenAt(context.objects.get('Namespace', namespace)!) > context.writtenAt(workload)
  if (wasRelaxed) return 'gone'
  const [, container = ['spec']] =
    containerFields(spec).find(([{ name }]) => detail.includes(`"${name}"`)) ?? []
  const [, setting = ''] =
    /securityContext\.(\w+)/.exec(detail) ?? /(runAsUser)/.exec(violation) ?? []
  const [, hostField] = /\b(host(?:Network|PID|IPC))=/.exec(detail) ?? []
  const volume = itemsAt(spec.volumes, 'spec', 'volumes').find(([{ name }]) =>
    detail.includes(`"${name}"`),
  )
  const fields: readonly FieldPath[] = hostField
    ? [['spec', hostField]]
    : /volume/.test(violation) && volume
      ? [volume[1]]
      : /hostPort/.test(violation)
        ? [[...container, 'ports']]
        : [container, ['spec']].map((parent) => [...parent, 'securityContext', setting])
  return stuck({ type: 'podSecurity', level, violation }, context.podSource(workload, ...fields))
}

/** The time after a webhook becomes ready in which it gets its certificate, and the refused controller retries. */
const webhookStartTime = seconds(30)

/** A webhook that is still starting refuses pods only for a while. */
const webhookRule: Rule = (context, { message }) => {
  const [, name, namespace] =
    /failed to call webhook: Post "https:\/\/([\w-]+)\.([\w-]+)\.svc/.exec(message) ?? []
  const service = context.objects.get<Service>('Service', `${namespace}/${name}`)
  if (!service) return undefined
  const verdict = context.inheritFrom(service)
  if (verdict) return verdict.state === 'waiting' ? verdict : undefined
  const hasPods = context.objects.slicesOf(service).some(({ endpoints }) => endpoints?.[0])
  return hasPods && context.now < readySince(context, service) + webhookStartTime
    ? 'gone'
    : undefined
}

/** The StatefulSet controller creates no pod for a claim that is being deleted. */
const deletedClaimRule: Rule = (context, { message, namespace }) => {
  const [, name] = /pvc (\S+) is being deleted/.exec(message) ?? []
  const claim = context.objects.get('PersistentVolumeClaim', `${namespace}/${name}`)
  return claim?.metadata.deletionTimestamp ? context.inheritFrom(claim) : undefined
}

const rules = [
  webhookRule,
  deletedClaimRule,
  referenceRule,
  quotaRule,
  demandRule,
  limitRangeRule,
  podSecurityRule,
]

/** Undefined if the reason for the refusal is gone, so that the controller's next try may succeed. */
export function refusalVerdict(
  context: DiagnosisContext,
  refusal: WorkloadRefusal,
): Verdict | undefined {
  const { workload, message } = refusal
  const spec = templateOf(workload)?.spec ?? { containers: [] }
  const refused = { ...refusal, namespace: workload.metadata.namespace, spec }
  for (const rule of rules) {
    const verdict = rule(context, refused)
    if (verdict) return verdict === 'gone' ? undefined : { ...verdict, message }
  }
  const [, reason] =
    / is (?:forbidden|invalid): (.*)|(admission webhook .*|failed calling webhook .*)/s
      .exec(message)
      ?.filter(Boolean) ?? []
  // Any other error is the API server's own trouble, such as a timeout.
  return reason ? stuck({ type: 'refused', message: reason }, undefined, message) : undefined
}

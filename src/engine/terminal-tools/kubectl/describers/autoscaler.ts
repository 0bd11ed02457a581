// Describes a HorizontalPodAutoscaler: kubectl's `HorizontalPodAutoscalerDescriber`.
import type {
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../../../api/generated/autoscaling-v2'
import type { Description } from './description'
import { formatRfc1123 } from './values'

const unknown = '<unknown>'

export function addAutoscaler(to: Description, object: HorizontalPodAutoscaler): void {
  const { metadata, spec, status } = object
  to.head(metadata).line(0, 'CreationTimestamp:', formatRfc1123(metadata.creationTimestamp))
  const target = spec?.scaleTargetRef
  to.line(0, 'Reference:', `${target?.kind}/${target?.name}`)
  to.line(0, 'Metrics:', '( current / target )')
  for (const [index, metric] of (spec?.metrics ?? []).entries()) {
    addMetric(to, metric, status?.currentMetrics?.[index])
  }
  to.line(0, 'Min replicas:', spec?.minReplicas ?? '<unset>')
  to.line(0, 'Max replicas:', spec?.maxReplicas)
  if (spec?.behavior) to.line(0, 'Behavior:')
  addBehavior(to, 'Scale Up', spec?.behavior?.scaleUp)
  addBehavior(to, 'Scale Down', spec?.behavior?.scaleDown)
  const counts = `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`
  to.line(0, `${target?.kind} pods:`, counts)
  if (status?.conditions?.length) {
    const titles = ['Type', 'Status', 'Reason', 'Message']
    to.line(0, 'Conditions:')
      .line(1, ...titles)
      .line(1, '----', '------', '------', '-------')
  }
  for (const { type, status: conditionStatus, reason, message } of status?.conditions ?? []) {
    to.line(1, type, conditionStatus, reason ?? '', message ?? '')
  }
}

function addMetric(
  to: Description,
  metric: MetricSpec,
  metricStatus: MetricStatus | undefined,
): void {
  const { resource, containerResource, pods, object, external } = metric
  if (resource)
    addResource(
      to,
      `resource ${resource.name} on pods`,
      resource.target,
      metricStatus?.resource?.current,
    )
  else if (containerResource) {
    const { name, container, target } = containerResource
    const title = `resource ${name} of container "${container}" on pods`
    addResource(to, title, target, metricStatus?.containerResource?.current)
  } else if (pods) {
    const current = metricStatus?.pods?.current.averageValue ?? unknown
    to.line(1, `"${pods.metric.name}" on pods:`, `${current} / ${pods.target.averageValue}`)
  } else if (object) {
    const { metric: identifier, describedObject, target } = object
    const title = `"${identifier.name}" on ${describedObject.kind}/${describedObject.name}`
    addValue(to, title, target, metricStatus?.object?.current, target.type === 'AverageValue')
  } else if (external) {
    const { metric: identifier, target } = external
    const isAverage = target.averageValue !== undefined
    addValue(to, `"${identifier.name}"`, target, metricStatus?.external?.current, isAverage)
  } else to.line(1, `<unknown metric type "${metric.type}">`)
}

function addValue(
  to: Description,
  title: string,
  target: MetricTarget,
  current: MetricValueStatus | undefined,
  isAverage: boolean,
): void {
  const [label, field] = isAverage
    ? (['average value', 'averageValue'] as const)
    : (['value', 'value'] as const)
  to.line(1, `${title} (target ${label}):`, `${current?.[field] ?? unknown} / ${target[field]}`)
}

function addResource(
  to: Description,
  title: string,
  target: MetricTarget,
  current: MetricValueStatus | undefined,
): void {
  if (target.averageValue !== undefined) {
    to.line(1, `${title}:`, `${current?.averageValue ?? unknown} / ${target.averageValue}`)
    return
  }
  const used = current?.averageUtilization
  const currentText = used === undefined ? unknown : `${used}% (${current?.averageValue})`
  const targetText =
    target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`
  to.line(1, `${title}  (as a percentage of request):`, `${currentText} / ${targetText}`)
}

function addBehavior(to: Description, title: string, rules: HPAScalingRules | undefined): void {
  if (!rules) return
  to.line(1, `${title}:`)
  if (rules.stabilizationWindowSeconds !== undefined) {
    to.line(2, `Stabilization Window: ${rules.stabilizationWindowSeconds} seconds`)
  }
  if (!rules.policies?.length) return
  to.line(2, `Select Policy: ${rules.selectPolicy ?? 'Max'}`).line(2, 'Policies:')
  for (const { type, value, periodSeconds } of rules.policies) {
    to.line(3, `- Type: ${type}`, `Value: ${value}`, `Period: ${periodSeconds} seconds`)
  }
}

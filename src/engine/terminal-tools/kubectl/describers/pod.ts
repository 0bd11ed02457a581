// Describes pods and pod templates: kubectl's `describePod` and `DescribePodTemplate`.
import type {
  Container,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Toleration,
} from '../../../api/generated/core-v1'
import type { Micros } from '../../../sim/time'
import { compareText } from '../../../std/go-text'
import { addContainers, addResources } from './containers'
import type { Description } from './description'
import { controllerName, formatRfc1123, formatSince, selectorText } from './values'
import { addVolumes } from './volumes'

export function addPod(to: Description, pod: Pod, now: Micros): void {
  const { metadata, spec, status } = pod
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  if (spec.priority !== undefined) to.line(0, 'Priority:', spec.priority)
  if (spec.priorityClassName) to.line(0, 'Priority Class Name:', spec.priorityClassName)
  if (spec.runtimeClassName) to.line(0, 'Runtime Class Name:', spec.runtimeClassName)
  if (spec.serviceAccountName) to.line(0, 'Service Account:', spec.serviceAccountName)
  to.line(0, 'Node:', spec.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : '<none>')
  if (status.startTime) to.line(0, 'Start Time:', formatRfc1123(status.startTime))
  to.labels(metadata.labels).annotations(metadata.annotations)
  const isTerminal = status.phase === 'Failed' || status.phase === 'Succeeded'
  if (metadata.deletionTimestamp && !isTerminal) {
    to.line(0, 'Status:', `Terminating (lasts ${formatSince(metadata.deletionTimestamp, now)})`)
    to.line(0, 'Termination Grace Period:', `${metadata.deletionGracePeriodSeconds}s`)
  } else to.line(0, 'Status:', status.phase)
  if (status.reason) to.line(0, 'Reason:', status.reason)
  if (status.message) to.line(0, 'Message:', status.message)
  const profile = spec.securityContext?.seccompProfile
  if (profile) to.line(0, 'SeccompProfile:', profile.type)
  if (profile?.localhostProfile) to.line(0, 'LocalhostProfile:', profile.localhostProfile)
  to.line(0, 'IP:', status.podIP ?? '')
  if (!status.podIPs?.length) to.line(0, 'IPs:', '<none>')
  else to.line(0, 'IPs:')
  for (const { ip } of status.podIPs ?? []) to.line(1, 'IP:', ip)
  const controller = controllerName(pod)
  if (controller) to.line(0, 'Controlled By:', controller)
  if (status.nominatedNodeName) to.line(0, 'NominatedNodeName:', status.nominatedNodeName)
  if (spec.resources) {
    to.line(0, 'Resources:')
    addResources(to, spec.resources, 1)
  }
  addAllContainers(to, pod)
  addConditions(to, pod)
  addVolumes(to, spec.volumes)
  to.line(0, 'QoS Class:', status.qosClass)
  addPlacement(to, spec, 0)
  addSpread(to, spec, 0)
}

function addAllContainers(to: Description, pod: Pod): void {
  const { spec, status } = pod
  if (spec.initContainers?.length) {
    const statuses = status.initContainerStatuses
    addContainers(to, 'Init Containers', spec.initContainers, { pod, statuses })
  }
  const statuses = status.containerStatuses
  addContainers(to, 'Containers', spec.containers, { pod, statuses })
  if (spec.ephemeralContainers?.length) {
    const ephemeral = spec.ephemeralContainers as readonly Container[]
    const owner = { pod, statuses: status.ephemeralContainerStatuses }
    addContainers(to, 'Ephemeral Containers', ephemeral, owner)
  }
}

function addConditions(to: Description, { spec, status }: Pod): void {
  const { conditions = [] } = status
  if (spec.readinessGates?.length) to.line(0, 'Readiness Gates:').line(1, 'Type', 'Status')
  for (const { conditionType } of spec.readinessGates ?? []) {
    const found = conditions.find(({ type }) => type === conditionType)?.status ?? '<none>'
    to.line(1, `${conditionType} `, `${found} `)
  }
  if (conditions.length > 0) to.line(0, 'Conditions:').line(1, 'Type', 'Status')
  for (const condition of conditions) to.line(1, `${condition.type} `, `${condition.status} `)
}

function addPlacement(to: Description, spec: PodSpec, level: number): void {
  to.labels(spec.nodeSelector, 'Node-Selectors', level)
  const tolerations = (spec.tolerations ?? []).toSorted((a, b) =>
    compareText(a.key ?? '', b.key ?? ''),
  )
  to.values('Tolerations', tolerations.map(tolerationText), level)
}

function tolerationText({ key, value, effect, operator, tolerationSeconds }: Toleration): string {
  const taint = `${key ?? ''}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`
  const exists = operator === 'Exists' && !value ? `${key || effect ? ' ' : ''}op=Exists` : ''
  return `${taint}${exists}${tolerationSeconds === undefined ? '' : ` for ${tolerationSeconds}s`}`
}

function addSpread(to: Description, spec: PodSpec, level: number): void {
  const all = spec.topologySpreadConstraints ?? []
  if (all.length === 0) return
  const lines = all
    .toSorted((a, b) => compareText(a.topologyKey, b.topologyKey))
    .map((constraint) => {
      const rule = `${constraint.topologyKey}:${constraint.whenUnsatisfiable} when max skew ${constraint.maxSkew} is exceeded`
      return constraint.labelSelector
        ? `${rule} for selector ${selectorText(constraint.labelSelector)}`
        : rule
    })
  to.values('Topology Spread Constraints', lines, level)
}

export function addPodTemplate(to: Description, template: PodTemplateSpec | undefined): void {
  to.line(0, 'Pod Template:')
  if (!template?.spec) return
  const { metadata, spec } = template
  to.labels(metadata?.labels, 'Labels', 1)
  if (metadata?.annotations && Object.keys(metadata.annotations).length > 0) {
    to.annotations(metadata.annotations, 1)
  }
  if (spec.serviceAccountName) to.line(1, 'Service Account:', spec.serviceAccountName)
  if (spec.initContainers?.length) addContainers(to, 'Init Containers', spec.initContainers)
  addContainers(to, 'Containers', spec.containers)
  addVolumes(to, spec.volumes, true)
  addSpread(to, spec, 1)
  if (spec.priorityClassName) to.line(1, 'Priority Class Name:', spec.priorityClassName)
  addPlacement(to, spec, 1)
}

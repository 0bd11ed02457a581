// The order in which people usually write Kubernetes' fields.
import type { PlanPath } from '../additions/addition'

const CONTAINER = `name image imagePullPolicy restartPolicy command args workingDir ports envFrom env
  resources startupProbe readinessProbe livenessProbe lifecycle securityContext volumeMounts`

/** The usual order of keys, by their parent field, such as `containers`. One order for `spec` covers all kinds. */
const ORDERS = new Map([
  ['', 'apiVersion kind metadata type spec data stringData rules subjects roleRef status'],
  ['metadata', 'name namespace labels annotations'],
  ['template', 'metadata spec'],
  [
    'spec',
    `type clusterIP schedule serviceName replicas strategy updateStrategy completions parallelism
    concurrencyPolicy backoffLimit minAvailable maxUnavailable selector template jobTemplate volumeClaimTemplates
    restartPolicy serviceAccountName terminationGracePeriodSeconds securityContext nodeSelector
    affinity topologySpreadConstraints tolerations initContainers containers volumes ports
    ingressClassName tls rules podSelector policyTypes ingress egress
    accessModes storageClassName resources`,
  ],
  ['containers', CONTAINER],
  ['initContainers', CONTAINER],
  ['ports', 'name containerPort port targetPort nodePort protocol'],
  ['resources', 'requests limits'],
  ['requests', 'cpu memory'],
  ['limits', 'cpu memory'],
  ['strategy', 'type rollingUpdate'],
  ['volumeMounts', 'name mountPath subPath readOnly'],
])

/**
 * Returns the index that a new field gets among the `keys` of its map: that of the field which
 * usually follows it, or else the end. `path` leads from the object to the new field.
 */
export function indexOfNewField(path: PlanPath, keys: readonly string[]): number {
  const [key = '', mapName = ''] = path.filter((step) => typeof step === 'string').reverse()
  const order = ORDERS.get(mapName)?.split(/\s+/) ?? []
  const later = order.includes(key) ? order.slice(order.indexOf(key) + 1) : []
  const next = later.find((name) => keys.includes(name))
  // In kubectl's YAML parser, a merge key overrides the fields above it.
  return Math.max(next ? keys.indexOf(next) : keys.length, keys.lastIndexOf('<<') + 1)
}

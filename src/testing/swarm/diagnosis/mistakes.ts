// Mistakes that break one field of the app in `app.ts`.
import type { SwarmWorkloadKind } from './app'

/**
 * An object and its field, such as `service/web spec.selector`. `$workload` stands for the workload,
 * `$pod` for its pod spec, and `$container` for any of its containers, including the init container.
 */
export type FieldAddress = string

export interface PlantedMistake {
  readonly at: FieldAddress
  /** Undefined removes the field. */
  readonly value: unknown
  /** Other places that may be named as the source: the other end of the same reference. */
  readonly or?: readonly FieldAddress[]
  /** The values that the healthy app has in addition. */
  readonly given?: { readonly [place: FieldAddress]: unknown }
  /** The ids of the `optionalObjects` that the app has. */
  readonly needs?: readonly string[]
  /** The id of the entry that is stuck. Defaults to the workload's. */
  readonly entry?: string
  /** The kinds of workload in which it is a mistake. Defaults to all. */
  readonly kinds?: readonly SwarmWorkloadKind[]
  /** True if only a first apply can have it: the field is immutable, or running pods don't read it. */
  readonly isFirstOnly?: true
  /** True if nothing shows why the program fails, so that the diagnosis may name no field. */
  readonly isObscure?: true
}

type Mistakes = { readonly [name: string]: PlantedMistake }
type Options = Omit<PlantedMistake, 'at' | 'value'>

const set = (at: FieldAddress, value: unknown, options?: Options): PlantedMistake => ({
  at,
  value,
  ...options,
})

const web = '$pod.containers[0]'
const servers = { kinds: ['Deployment', 'StatefulSet', 'DaemonSet', 'Pod'] } as const
/** A DaemonSet that matches no node wants no pods. */
const placed = { kinds: ['Deployment', 'StatefulSet', 'Job', 'Pod'] } as const
/** The API server refuses a bare pod at once, which leaves nothing to diagnose. */
const controlled = { kinds: ['Deployment', 'StatefulSet', 'DaemonSet', 'Job'] } as const
const scaled = { kinds: ['Deployment', 'StatefulSet'] } as const
const firstOnly = { isFirstOnly: true } as const

const programs: Mistakes = {
  'a misspelled image': set('$container.image', 'ngnix:1.27'),
  'an unknown tag': set('$container.image', 'nginx:1.277'),
  'an invalid image name': set('$container.image', 'Nginx:1.27'),
  'an image that may not be pulled': set(`${web}.imagePullPolicy`, 'Never', {
    given: { [`${web}.image`]: 'httpd:2.4', [`${web}.imagePullPolicy`]: 'Always' },
    or: [`${web}.image`],
    ...firstOnly,
  }),
  'an unknown program': set('$container.command', ['serve']),
  'a command line as one word': set('$container.command', ['sleep 3600']),
  'a command that fails': set('$container.command', ['sh', '-c', 'exit 1'], { isObscure: true }),
  'a command that ends': set('$pod.containers[1].command', ['echo', 'done'], servers),
  'a postStart hook that fails': set(`${web}.lifecycle`, {
    postStart: { exec: { command: ['false'] } },
  }),
  "a volume over the image's programs": set(`${web}.volumeMounts[0].mountPath`, '/usr/sbin'),
  'a database without a password': set('$pod.containers[1].env', undefined, {
    given: {
      '$pod.containers[1].image': 'postgres:16',
      '$pod.containers[1].env': [{ name: 'POSTGRES_PASSWORD', value: 'secret' }],
    },
  }),
  'a memory limit that is too low': set(`${web}.resources.limits.memory`, '100Mi', {
    given: {
      [`${web}.image`]: 'acme/web:1',
      [`${web}.resources.limits.memory`]: '300Mi',
      '$meta.annotations': { 'kubarium.io/behavior': 'memory=200Mi' },
    },
    // In a Job, this image's stand-in exits at once.
    ...servers,
  }),
  'a memory limit without a unit': set(`${web}.resources`, { limits: { memory: '256' } }),
  'runAsNonRoot with an image for root': set('$container.securityContext', { runAsNonRoot: true }),
  "runAsNonRoot in the pod's context": set('$pod.securityContext', { runAsNonRoot: true }),
  'a read-only root file system': set(`${web}.securityContext`, { readOnlyRootFilesystem: true }),
  'a user that may not write': set(`${web}.securityContext`, { runAsUser: 1000 }),
}

const configuration: Mistakes = {
  "a variable's ConfigMap": set('$container.env[0].valueFrom.configMapKeyRef.name', 'setings'),
  "a variable's ConfigMap key": set('$container.env[0].valueFrom.configMapKeyRef.key', 'mood'),
  "a variable's Secret": set('$container.env[1].valueFrom.secretKeyRef.name', 'creds'),
  "a variable's Secret key": set('$container.env[1].valueFrom.secretKeyRef.key', 'tokn'),
  "envFrom's ConfigMap": set('$container.envFrom[0].configMapRef.name', 'setings'),
  "envFrom's Secret": set('$container.envFrom[1].secretRef.name', 'creds'),
  "a volume's ConfigMap": set('$pod.volumes[0].configMap.name', 'setings'),
  "a volume's ConfigMap key": set('$pod.volumes[0].configMap.items[0].key', 'mood'),
  "a volume's Secret": set('$pod.volumes[1].secret.secretName', 'creds'),
  'a key that the Secret lacks': set(
    'secret/credentials data',
    { tokn: 'YWJj' },
    {
      or: ['$pod.initContainers[0].env[1].valueFrom.secretKeyRef.key'],
      ...firstOnly,
    },
  ),
  'an unknown ServiceAccount': set('$pod.serviceAccountName', 'ap', controlled),
}

const probes: Mistakes = {
  "a readiness probe's path": set(`${web}.readinessProbe.httpGet.path`, '/healthz', servers),
  "a readiness probe's port": set(`${web}.readinessProbe.httpGet.port`, 8080, servers),
  "a readiness probe's port name": set(`${web}.readinessProbe.httpGet.port`, 'htp', servers),
  "a readiness probe's command": set(
    '$pod.containers[1].readinessProbe',
    { exec: { command: ['cat', '/tmp/ready'] } },
    servers,
  ),
  "a liveness probe's path": set(`${web}.livenessProbe`, { httpGet: { path: '/live', port: 80 } }),
  "a liveness probe's port": set('$pod.containers[1].livenessProbe', { tcpSocket: { port: 6380 } }),
  "a startup probe's port": set(`${web}.startupProbe`, { tcpSocket: { port: 8080 } }),
  "a readiness probe's host": set(`${web}.readinessProbe.httpGet.host`, 'web', servers),
  'a readiness gate': set('$pod.readinessGates', [{ conditionType: 'example.com/ok' }], servers),
}

const required = 'requiredDuringSchedulingIgnoredDuringExecution'
const besides = (app: string) => ({
  [required]: [{ topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app } } }],
})
const onSsd = { matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] }

const scheduling: Mistakes = {
  'too much CPU': set('$container.resources.requests.cpu', '64'),
  'too much memory': set('$container.resources', { requests: { memory: '512Gi' } }),
  'a GPU that no node has': set('$container.resources.limits', { 'nvidia.com/gpu': '1' }),
  'a node selector': set('$pod.nodeSelector', { disk: 'ssd' }, placed),
  'a node selector for masters': set(
    '$pod.nodeSelector',
    { 'node-role.kubernetes.io/control-plane': '' },
    { ...placed, or: ['$pod', '$pod.tolerations'] },
  ),
  'a node affinity': set(
    '$pod.affinity',
    { nodeAffinity: { [required]: { nodeSelectorTerms: [onSsd] } } },
    placed,
  ),
  'an affinity to no pod': set('$pod.affinity', { podAffinity: besides('db') }),
  'more replicas than anti-affinity allows': set('$workload spec.replicas', 3, {
    given: { '$pod.affinity': { podAntiAffinity: besides('web') } },
    or: ['$pod.affinity'],
    ...scaled,
  }),
  'more replicas than host ports': set('$workload spec.replicas', 3, {
    given: { [`${web}.ports[0].hostPort`]: 8080 },
    or: [`${web}.ports[0].hostPort`],
    ...scaled,
  }),
  'an unknown topology key': set('$pod.topologySpreadConstraints', [
    { maxSkew: 1, topologyKey: 'rack', whenUnsatisfiable: 'DoNotSchedule' },
  ]),
  'an unknown scheduler': set('$pod.schedulerName', 'fast'),
  'a scheduling gate': set('$pod.schedulingGates', [{ name: 'example.com/approval' }]),
  'an unknown priority class': set('$pod.priorityClassName', 'high', controlled),
  'an unknown runtime class': set('$pod.runtimeClassName', 'gvisor', controlled),
}

const quota = {
  needs: ['resourcequota/budget'],
  or: ['resourcequota/budget spec.hard'],
  ...controlled,
}
const range = { needs: ['limitrange/bounds'], or: ['limitrange/bounds spec.limits'], ...controlled }
const baseline = {
  given: { '$namespace metadata.labels': { 'pod-security.kubernetes.io/enforce': 'baseline' } },
  ...controlled,
}

const admission: Mistakes = {
  'a request above the quota': set('$container.resources.requests.cpu', '2', quota),
  'no limit, which the quota demands': set('$container.resources.limits', undefined, quota),
  'more replicas than the quota allows': set('$workload spec.replicas', 6, { ...quota, ...scaled }),
  "a limit above the LimitRange's": set('$container.resources.limits.memory', '1Gi', range),
  "a request below the LimitRange's": set('$container.resources.requests.cpu', '1m', range),
  'a privileged container': set('$container.securityContext', { privileged: true }, baseline),
  "the host's processes": set('$pod.hostPID', true, baseline),
}

const claim = 'persistentvolumeclaim/data'
const mounted = {
  needs: [claim],
  given: {
    '$pod.volumes[2]': { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
    [`${web}.volumeMounts[2]`]: { name: 'data', mountPath: '/data' },
  },
  ...placed,
}
const newClaim = { ...mounted, ...firstOnly }

const storage: Mistakes = {
  'an unknown claim': set('$pod.volumes[2].persistentVolumeClaim.claimName', 'dta', mounted),
  'an unknown storage class': set(`${claim} spec.storageClassName`, 'fast', newClaim),
  'an unknown volume': set(`${claim} spec.volumeName`, 'disk-1', newClaim),
  'an access mode that disks lack': set(`${claim} spec.accessModes`, ['ReadWriteMany'], newClaim),
  'a host path that is missing': set('$pod.volumes[1]', {
    name: 'credentials',
    hostPath: { path: '/srv/credentials', type: 'Directory' },
  }),
}

const service = { entry: 'service/web', ...servers }
const ingress = { entry: 'ingress/web', needs: ['ingress/web'], ...servers }
const backend = 'ingress/web spec.rules[0].http.paths[0].backend.service'
const hpa = 'horizontalpodautoscaler/web'
const autoscaler = { entry: hpa, needs: [hpa], kinds: ['Deployment'] } as const
const policy = (name: string): Options => ({
  ...service,
  needs: ['pod/caller', `networkpolicy/${name}`],
  or: [
    `networkpolicy/${name} spec.${name === 'in' ? 'ingress' : 'egress'}`,
    `networkpolicy/${name} spec.podSelector`,
  ],
})

const routing: Mistakes = {
  "a Service's selector": set('service/web spec.selector.app', 'wbe', service),
  'one label too many in a selector': set('service/web spec.selector.tier', 'front', service),
  "a Service's target port": set('service/web spec.ports[0].targetPort', 8080, service),
  "a Service's target port name": set('service/web spec.ports[0].targetPort', 'htp', service),
  "an Ingress's class": set('ingress/web spec.ingressClassName', 'traefik', ingress),
  "an Ingress's Service": set(`${backend}.name`, 'wbe', ingress),
  "an Ingress's port": set(`${backend}.port.number`, 8080, ingress),
  "an Ingress's port name": set(`${backend}.port`, { name: 'htp' }, ingress),
  "an autoscaler's target": set(`${hpa} spec.scaleTargetRef.name`, 'wbe', autoscaler),
  'no CPU request for an autoscaler': set(`${web}.resources.requests`, undefined, {
    ...autoscaler,
    or: [`${hpa} spec.metrics`],
  }),
  "a policy's caller": set(
    'networkpolicy/in spec.ingress[0].from[0].podSelector.matchLabels.app',
    'caler',
    policy('in'),
  ),
  "a policy's port": set('networkpolicy/in spec.ingress[0].ports[0].port', 8080, policy('in')),
  "an egress policy's target": set(
    'networkpolicy/out spec.egress[0].to[0].podSelector.matchLabels.app',
    'wbe',
    policy('out'),
  ),
}

export const mistakes: Mistakes = {
  ...programs,
  ...configuration,
  ...probes,
  ...scheduling,
  ...admission,
  ...storage,
  ...routing,
}

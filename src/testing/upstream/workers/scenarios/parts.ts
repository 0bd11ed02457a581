// The manifests and steps that scenarios share.
import type { Container, PodSpec } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { faultyNode, type ScriptStep, shellQuote } from '../script'

/** The images that every worker must have beforehand. */
export const images = ['busybox:1.37', 'nginx:1.27', 'nginx:1.28']

export const nginx = (more: Partial<Container> = {}): Container => ({
  name: 'c',
  image: 'nginx:1.27',
  ...more,
})

export const shell = (script: string, more: Partial<Container> = {}): Container =>
  nginx({ image: 'busybox:1.37', command: ['sh', '-c', script], ...more })

/** A script that waits, and ends on SIGTERM. */
export const idle = 'trap "exit 0" TERM; sleep 9999 & wait'

/** A pod's spec on the node that no scenario harms. */
export const spec = (container: Container, more: Partial<PodSpec> = {}): PodSpec => ({
  nodeName: 'worker-1',
  containers: [container],
  ...more,
})

/** A pod's spec that the scheduler puts on the faulty node, while it can. */
export function victim(container: Container, more: Partial<PodSpec> = {}): PodSpec {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [faultyNode] }]
  const terms = [{ weight: 100, preference: { matchExpressions } }]
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } }
  return { affinity, containers: [container], ...more }
}

export function object(type: string, name: string, fields: object): KubeObject {
  const [apiVersion = '', kind = ''] = type.split(' ')
  return { apiVersion, kind, metadata: { name }, ...fields }
}

export const pod = (name: string, spec: PodSpec, app = name): KubeObject =>
  object('v1 Pod', name, { metadata: { name, labels: { app } }, spec })

const workload =
  (kind: string) =>
  (name: string, spec: PodSpec, more: object = {}): KubeObject => {
    const labels = { app: name }
    const template = { metadata: { labels }, spec }
    const selector = { matchLabels: labels }
    return object(`apps/v1 ${kind}`, name, { spec: { selector, template, ...more } })
  }

export const deployment = workload('Deployment')
export const statefulSet = workload('StatefulSet')
export const daemonSet = workload('DaemonSet')

export const job = (name: string, spec: PodSpec, more: object = {}): KubeObject =>
  object('batch/v1 Job', name, {
    spec: { template: { spec: { restartPolicy: 'Never', ...spec } }, ...more },
  })

export const service = (name: string, more: object = {}): KubeObject =>
  object('v1 Service', name, { spec: { selector: { app: name }, ports: [{ port: 80 }], ...more } })

export function apply(...items: readonly KubeObject[]): string {
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  return `printf %s ${shellQuote(list)} | kubectl apply -f -`
}

export const ask = (line: string): ScriptStep => ({ ask: line })

export const field = (name: string, template: string): ScriptStep =>
  ask(`kubectl get ${name} -o jsonpath='${template}'`)

export const waitFor = (name: string, condition: string): string =>
  `kubectl wait ${name} --for ${shellQuote(condition)} --timeout 420s`

export const allReady = `sleep 3; ${waitFor('pod --all', 'condition=Ready')}; sleep 3`
export const rolledOut = 'kubectl rollout status deployment web --timeout 200s'
export const nodeIs = (condition: string): string =>
  waitFor(`node ${faultyNode}`, `condition=${condition}`)

/** A pod that sends requests. Create it after the Services, whose addresses it has as variables. */
export const client = pod('client', spec(shell(idle)))

export const inClient = (script: string): string =>
  `kubectl exec client -- sh -c ${shellQuote(script)}`

/** A script that requests a host's page, and prints `ok` or the error. */
export const request = (host: string): string =>
  `wget -T 5 -qO /dev/null http://${host} 2>&1 && echo ok; true`

/** An nginx whose page is its pod's name. */
export const namedServer = nginx({
  command: ['sh', '-c', 'hostname >/usr/share/nginx/html/index.html; exec nginx -g "daemon off;"'],
})

/** Starts or stops a node's service, with or without systemd. */
export const unit = (verb: 'start' | 'stop', name: string): ScriptStep => ({
  onNode: `systemctl ${verb} ${name} 2>/dev/null || service ${name} ${verb}`,
})

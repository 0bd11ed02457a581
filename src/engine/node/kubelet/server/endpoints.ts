// The endpoints of the kubelet's API that don't stream: `InstallAuthNotRequiredHandlers` and
// `InstallAuthRequiredHandlers` in pkg/kubelet/server.

import type { KubeletRequest, KubeletResponse } from '../../../client/kubelet-api'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { podUsage } from '../pod-usage'
import { formatCadvisorMetrics } from './cadvisor-metrics'
import { formatResourceMetrics } from './resource-metrics'
import type { KubeletServerHost } from './server-host'
import { statsSummary } from './stats-summary'

type Endpoint = (
  host: KubeletServerHost,
  env: ProcessEnv,
  request: KubeletRequest,
) => KubeletResponse

export const notFound: KubeletResponse = { status: 404, body: '404 page not found\n' }

const prometheusText = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores'

const json = (value: object): KubeletResponse => ({
  status: 200,
  body: `${JSON.stringify(value)}\n`,
  contentType: 'application/json',
})

const podList = (items: readonly object[]) =>
  json({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items })

/** The pods that the runtime runs, regardless of what the API server has bound to the node. */
function runningPods({ cri }: KubeletServerHost) {
  return (cri?.podUids() ?? []).flatMap((uid) => {
    const { sandboxes = [], containers = [] } = cri?.pod(uid) ?? {}
    const sandbox = sandboxes.find(({ ready }) => ready)
    if (!sandbox) return []
    const { name, namespace } = sandbox.config
    const running = containers
      .filter(({ state }) => state === 'running')
      .map(({ config }) => ({ name: config.name, image: config.image, resources: {} }))
    return { metadata: { name, namespace, uid }, spec: { containers: running }, status: {} }
  })
}

function metrics(host: KubeletServerHost, { clock }: ProcessEnv): KubeletResponse {
  const pods = runningPods(host)
  const containers = pods.reduce((count, { spec }) => count + spec.containers.length, 0)
  const expiry = host.certificates.certificate?.notAfter
  const ttl = expiry === undefined ? '+Inf' : Math.floor((expiry - clock.wall()) / seconds(1))
  const gauges = [
    ['kubelet_certificate_manager_client_ttl_seconds', '', ttl],
    ['kubelet_node_name', `{node="${host.options.nodeName}"}`, 1],
    ['kubelet_running_containers', '{container_state="running"}', containers],
    ['kubelet_running_pods', '', pods.length],
  ]
  const lines = gauges.map(
    ([name, labels, value]) => `# TYPE ${name} gauge\n${name}${labels} ${value}\n`,
  )
  return { status: 200, body: lines.join('') }
}

const resourceMetrics: Endpoint = ({ cri }, _, { acceptsStats }) => {
  const stats = cri?.stats()
  if (stats && acceptsStats) return { status: 200, body: '', stats }
  return { status: 200, body: formatResourceMetrics(stats), contentType: prometheusText }
}

const cadvisorMetrics: Endpoint = (host, env) => {
  return { status: 200, body: formatCadvisorMetrics(host, env.host), contentType: prometheusText }
}

const summary: Endpoint = (host, env, { query, acceptsStats }) => {
  const { cri, options } = host
  if (!cri) return { status: 500, body: 'Internal Error: failed to list pod stats' }
  if (acceptsStats) return { status: 200, body: '', stats: cri.stats() }
  const pods = new Map(host.pods().map((pod) => [pod.metadata.uid, pod]))
  const usageOf = (uid: string) => {
    const pod = pods.get(uid)
    return pod && podUsage(env, cri, pod)
  }
  const hasDisks = query.only_cpu_and_memory !== 'true'
  const value = statsSummary(cri, options.nodeName, hasDisks ? usageOf : undefined)
  return { status: 200, body: JSON.stringify(value, null, 1), contentType: 'application/json' }
}

const configz: Endpoint = ({ options: { configuration } }) => {
  const { maxParallelImagePulls, ...others } = configuration
  return json({ kubeletconfig: Number.isFinite(maxParallelImagePulls) ? configuration : others })
}

/** The endpoints that the read-only port serves too. */
export const readOnlyEndpoints: ReadonlyMap<string, Endpoint> = new Map<string, Endpoint>([
  ['/healthz', () => ({ status: 200, body: 'ok' })],
  ['/metrics', metrics],
  ['/metrics/cadvisor', cadvisorMetrics],
  ['/metrics/resource', resourceMetrics],
  ['/pods', (host) => podList(host.pods())],
  ['/stats/summary', summary],
])

/** The endpoints that `enableDebuggingHandlers` switches, besides logs and streams. */
export const debuggingEndpoints: ReadonlyMap<string, Endpoint> = new Map<string, Endpoint>([
  ['/configz', configz],
  ['/runningpods', (host) => podList(runningPods(host))],
])

/** The number of bytes of a command's output after which `/run` drops the rest. */
const runOutputMax = 2 ** 20

/** Serves `POST /run/NAMESPACE/POD/CONTAINER`, which runs `cmd` and responds with its output. */
export function* runInContainer(
  host: KubeletServerHost,
  { path, query }: KubeletRequest,
): Task<KubeletResponse> {
  const [, , namespace = '', name = '', container = ''] = path.split('/')
  const uid = host.pod(namespace, name)?.uid
  if (uid === undefined) return { status: 404, body: 'pod does not exist' }
  const { cri } = host
  const id = cri
    ?.pod(uid)
    .containers.find(({ config, state }) => config.name === container && state === 'running')?.id
  if (!cri || id === undefined) return { status: 500, body: `container not found ("${container}")` }
  const session = cri.openExec(id, {
    command: (query.cmd ?? '').split(' '),
    stdin: false,
    tty: false,
  })
  if (!session.ok) return { status: 500, body: session.error }
  let output = ''
  session.value.onOutput = (_, bytes) => {
    if (output.length < runOutputMax) output += bytes
  }
  const code = yield* wait(session.value.exited)
  if (code === 0) return { status: 200, body: textOf(output) }
  return { status: 500, body: `command '${query.cmd}' exited with ${code}: ${textOf(output)}` }
}

// flannel's node agent, `flanneld --kube-subnet-mgr`. It writes the node's subnet to the file that
// flannel's CNI plugin reads. Packets use the site's routes, whatever the backend is.

import type { Node } from '../../api/generated/core-v1'
import { ignoredOptions } from '../../api/machinery/not-simulated'
import { formatTime } from '../../api/machinery/time'
import { addressAt, isInRange, parseRange } from '../../api/networking/address-range'
import { resourcePath } from '../../api/object'
import { NODES, PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import { recordComponentGap } from '../../sim/notices'
import type { ProcessEnv, ProcessFactory } from '../../sim/process'
import type { Task } from '../../sim/task'
import { parseJson } from '../../std/json'
import { makePath } from '../../userland/files/make-path'
import { linuxKernel } from '../../userland/linux/kernel'
import { bridgeSysctls } from '../../userland/linux/sysctls'
import type { HttpRequest } from '../../userland/net/network'
import { inClusterClient } from '../in-cluster/client'
import { Logger } from '../in-cluster/logger'

const configPath = '/etc/kube-flannel/net-conf.json'
const runDirectory = '/run/flannel'
const annotationPrefix = 'flannel.alpha.coreos.com'
const simulatedFlag = /^--(ip-masq$|kube-subnet-mgr$|healthz-port=|iface=eth0$)/

interface NetConfig {
  readonly network: string
  readonly backend: string
}

interface Agent {
  readonly env: ProcessEnv
  readonly context: PodProgramContext
  readonly client: ApiClient
  readonly log: Logger
}

export function flanneld(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => ({
    start: () => {
      const client = inClusterClient(env, context, { server, userAgent: 'flanneld' })
      const log = new Logger(env, context, 'main.go')
      env.spawn(start({ env, context, client, log })).onDone((error) => {
        if (error === undefined) return
        log.errorLine(error)
        env.exit(1)
      })
    },
  })
}

/** Returns the error with which flanneld exits, or undefined once the node's network is up. */
function* start(agent: Agent): Task<string | undefined> {
  const { env, context, log } = agent
  const node = yield* findNode(agent)
  if (typeof node === 'string') return `Failed to create SubnetManager: ${node}`
  const config = readConfig(context)
  if (typeof config === 'string') return `Failed to create SubnetManager: ${config}`
  log.infoLine(`Found network config - Backend type: ${config.backend}`)
  if (linuxKernel(env).sysctl(bridgeSysctls.ipv4) === undefined) {
    return `Failed to check br_netfilter: stat /proc/sys/${bridgeSysctls.ipv4}: no such file or directory`
  }
  const error = yield* acquireLease(agent, node, config)
  if (error) return `Error registering network: failed to acquire lease: ${error}`
  log.infoLine(`Wrote subnet file to ${runDirectory}/subnet.env`)
  const ignored = context.args.filter((arg) => arg.startsWith('-') && !simulatedFlag.test(arg))
  const gap = ignoredOptions([`the ${config.backend} backend`, ...ignored])
  if (gap) log.infoLine(recordComponentGap(env, gap))
  const port = Number(/--healthz-port=(\d+)/.exec(context.args.join(' '))?.[1])
  if (port) context.network.listen(port, 1, { name: 'flanneld', http: serveHealth })
  return undefined
}

function serveHealth({ path }: HttpRequest) {
  return /^\/(healthz|readyz)$/.test(path)
    ? { status: 200, headers: {}, body: 'flanneld is running' }
    : { status: 404, headers: {}, body: '404 page not found\n' }
}

function* findNode({ context, client }: Agent): Task<Node | string> {
  const { namespace, name } = context.pod
  const pod = yield* client.get(PODS, { namespace, name })
  if (!pod.ok) return `error retrieving pod spec for '${namespace}/${name}': ${pod.error.message}`
  const node = yield* client.get(NODES, { name: pod.value.spec.nodeName ?? '' })
  return node.ok ? node.value : node.error.message
}

function readConfig({ files }: PodProgramContext): NetConfig | string {
  const read = files.read(configPath)
  if (!read.ok) return `failed to read net conf: open ${configPath}: no such file or directory`
  const parsed = parseJson(read.value)
  if (!parsed.ok) return 'error parsing subnet config: invalid JSON'
  const fields = parsed.value as { Network?: unknown; Backend?: { Type?: unknown } } | null
  return { network: String(fields?.Network ?? ''), backend: String(fields?.Backend?.Type ?? 'udp') }
}

/** Publishes the node's subnet in its Node and in the subnet file. Returns an error, or undefined. */
function* acquireLease(
  { env, context, client }: Agent,
  { metadata: { name }, spec }: Node,
  { network, backend }: NetConfig,
): Task<string | undefined> {
  const cidr = spec?.podCIDR ?? ''
  const [subnet, range] = [parseRange(cidr), parseRange(network)]
  if (!subnet) return `node "${name}" pod cidr not assigned`
  if (!range || range.size < subnet.size || !isInRange(range, addressAt(subnet, 0))) {
    return `subnet "${network}" specified in the flannel net config doesn't contain "${cidr}" PodCIDR of the "${name}" node`
  }
  const annotations = {
    [`${annotationPrefix}/backend-type`]: backend,
    [`${annotationPrefix}/kube-subnet-manager`]: 'true',
    [`${annotationPrefix}/public-ip`]: env.self.ip,
  }
  const now = formatTime(env.clock.wall())
  const condition = {
    type: 'NetworkUnavailable',
    status: 'False',
    reason: 'FlannelIsUp',
    message: 'Flannel is running on this node',
    lastHeartbeatTime: now,
    lastTransitionTime: now,
  }
  const patched = yield* client.request({
    method: 'PATCH',
    path: `${resourcePath(NODES, { name })}/status`,
    contentType: 'application/strategic-merge-patch+json',
    body: { metadata: { annotations }, status: { conditions: [condition] } },
  })
  if (!patched.ok) return `failed to patch node "${name}". Error: ${patched.error.message}`
  const text = `FLANNEL_NETWORK=${network}
FLANNEL_SUBNET=${cidr.replace(/^[^/]*/, addressAt(subnet, 1))}
FLANNEL_MTU=${backend === 'vxlan' ? 1450 : 1500}
FLANNEL_IPMASQ=${context.args.includes('--ip-masq')}
`
  makePath(context.files, runDirectory)
  context.files.write(`${runDirectory}/subnet.env`, text)
  return undefined
}

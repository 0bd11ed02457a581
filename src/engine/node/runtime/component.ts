import type { ProcessEnv, ProcessFactory, ProcessHandle } from '../../sim/process'
import type { Future } from '../../sim/task'
import { type HostServer, hostServerName } from '../../userland/net/host-server'
import type { HttpRequest, HttpResponse, PortService } from '../../userland/net/network'
import { formatComponentLine } from './component-log'
import type { LineText } from './container-logs'
import type { ContainerConfig, SandboxConfig } from './cri'
import { numberedName } from './pod-program'

/** Creates the simulation kernel process that implements a control-plane container. */
export type ProcessProgramFactory = (
  container: ContainerConfig,
  pod: SandboxConfig,
) => ProcessFactory

/** The HTTP handler of a component whose ports are fixed. */
export type ProcessService = (
  env: ProcessEnv,
  request: HttpRequest,
) => Future<HttpResponse> | HttpResponse

interface ComponentOptions {
  readonly env: ProcessEnv
  readonly config: ContainerConfig
  readonly pod: SandboxConfig
  readonly factory: ProcessProgramFactory
  readonly httpHandler: ProcessService | undefined
  readonly log: (line: LineText) => void
}

/** The ports of the components that don't call `listenHttp`. Their declared ports are open too. */
const fixedPorts: { readonly [name: string]: readonly number[] } = {
  'kube-proxy': [10_249, 10_256],
  'cluster-autoscaler': [],
}

/** The pod and the HTTP servers of each process that runs in a container. */
const containers = new WeakMap<
  ProcessEnv,
  { pod: SandboxConfig; servers: Map<number, HostServer> }
>()

export const usesHostNetwork = (env: ProcessEnv): boolean =>
  containers.get(env)?.pod.hostNetwork ?? true

/** Serves HTTP on a port of a process's pod, or of its machine if it runs outside a container. */
export function listenHttp(env: ProcessEnv, port: number, server: HostServer): void {
  const container = containers.get(env)
  if (container) container.servers.set(port, server)
  else if (!env.host.find(hostServerName(port))) env.host.provide(hostServerName(port), server)
}

/**
 * A control-plane component or kube-proxy in a container. It runs as a simulation kernel process of
 * the machine, not as a program of the image.
 */
export class Component {
  readonly exited: Future<number>
  readonly #process: ProcessHandle
  readonly #servers = new Map<number, HostServer>()

  /**
   * Starts the process under its program's name, after killing any that an earlier runtime left
   * behind. A `--cleanup` run gets its own name, so that it can run next to the main process.
   */
  constructor(name: string, options: ComponentOptions) {
    const { env, config, pod, log, httpHandler } = options
    const declared = config.ports.map(({ containerPort }) => containerPort)
    const ports = fixedPorts[name]?.concat(declared) ?? []
    const handle = (request: HttpRequest) =>
      httpHandler?.(env, request) ?? { status: 200, body: 'ok' }
    for (const port of ports) this.#servers.set(port, { handle })
    const { command = [], args = [] } = config
    const cleansUp = [...command, ...args].some((word) => word.startsWith('--cleanup'))
    const isAdditional = name === 'kube-scheduler' && pod.name !== `${name}-${env.self.machine}`
    const usualName = cleansUp ? `${name}-cleanup` : name
    const processName = isAdditional ? numberedName(env, name) : usualName
    const old = env.host.process(processName)
    if (old?.status === 'running') old.kill()
    const program: ProcessFactory = (processEnv) => {
      containers.set(processEnv, { pod, servers: this.#servers })
      return options.factory(config, pod)(processEnv)
    }
    // Write each entry that the component adds to the simulation's trace to the container's log
    // too.
    const logNote = (kind: string, detail: string) => {
      const at = env.clock.wall()
      log(() => formatComponentLine(name, at, kind, detail))
    }
    this.#process = env.host.start(processName, program, logNote)
    this.exited = this.#process.exited
    // The next runtime couldn't find an additional scheduler by its name.
    if (isAdditional) env.host.process(env.self.process)?.exited.onDone(() => this.kill())
  }

  get #isRunning(): boolean {
    return this.#process.status === 'running'
  }

  terminate(): void {
    this.#process.terminate()
  }

  kill(): void {
    if (this.#isRunning) this.#process.kill()
  }

  /** `onPodAddress` is false for the loopback address, and undefined for either of the two. */
  listens(port: number, onPodAddress?: boolean): boolean {
    const server = this.#servers.get(port)
    if (!server || !this.#isRunning) return false
    if (onPodAddress === undefined) return true
    return !(onPodAddress ? server.isLoopbackOnly : server.refusesLoopback)
  }

  serviceAt(port: number): PortService | undefined {
    const server = this.#servers.get(port)
    return server && { name: 'component', http: server.handle }
  }
}

import type { ProcessEnv, ProcessFactory, ProcessHandle } from '../../sim/process'
import type { Future } from '../../sim/task'
import type { HttpRequest, HttpResponse, PortService } from '../../userland/net/network'
import { formatComponentLine } from './component-log'
import type { LineText } from './container-logs'
import type { ContainerConfig, SandboxConfig } from './cri'

/** Creates the simulation kernel process that implements a control-plane container. */
export type ProcessProgramFactory = (
  container: ContainerConfig,
  pod: SandboxConfig,
) => ProcessFactory

/**
 * The HTTP handler of a control-plane component. A component without one responds 200 while it
 * runs.
 */
export type ProcessService = (
  env: ProcessEnv,
  request: HttpRequest,
  port: number,
) => Future<HttpResponse> | HttpResponse

interface ComponentOptions {
  readonly env: ProcessEnv
  readonly config: ContainerConfig
  readonly pod: SandboxConfig
  readonly factory: ProcessProgramFactory
  readonly httpHandler: ProcessService | undefined
  readonly log: (line: LineText) => void
}

/** The ports that each component listens on, in the machine's network. */
const componentPorts: { readonly [name: string]: readonly number[] } = {
  'kube-apiserver': [6443],
  'kube-controller-manager': [10_257],
  'kube-scheduler': [10_259],
  'cloud-controller-manager': [10_258],
  'kube-proxy': [10_249, 10_256],
  etcd: [2379, 2380, 2381],
}

/**
 * A control-plane component or kube-proxy in a container. It runs as a simulation kernel process of
 * the machine, not as a program of the image.
 */
export class Component {
  readonly exited: Future<number>
  readonly #options: ComponentOptions
  readonly #process: ProcessHandle
  readonly #ports: readonly number[]

  /**
   * Starts the process under its program's name, after killing any that an earlier runtime left
   * behind. A `--cleanup` run gets its own name, so that it can run next to the main process.
   */
  constructor(name: string, options: ComponentOptions) {
    this.#options = options
    const { env, config, pod, log } = options
    const declared = config.ports.map(({ containerPort }) => containerPort)
    this.#ports = [...(componentPorts[name] ?? []), ...declared]
    const { command = [], args = [] } = config
    const cleansUp = [...command, ...args].some((word) => word.startsWith('--cleanup'))
    const processName = cleansUp ? `${name}-cleanup` : name
    const old = env.host.process(processName)
    if (old?.status === 'running') old.kill()
    const program = options.factory(config, pod)
    // Write each entry that the component adds to the simulation's trace to the container's log
    // too.
    const logNote = (kind: string, detail: string) => {
      const at = env.clock.wall()
      log(() => formatComponentLine(name, at, kind, detail))
    }
    this.#process = env.host.start(processName, program, logNote)
    this.exited = this.#process.exited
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

  listens(port: number): boolean {
    return this.#isRunning && this.#ports.includes(port)
  }

  serviceAt(port: number): PortService {
    const { httpHandler, env } = this.#options
    const http = (request: HttpRequest) =>
      httpHandler?.(env, request, port) ?? { status: 200, body: 'ok' }
    return { name: 'component', http }
  }
}

import type { ProcessEnv, ProcessFactory, ProcessHandle } from '../../sim/process'
import type { Future } from '../../sim/task'
import type { HttpRequest, HttpResponse, PortService } from '../../userland/net/network'
import { componentLine } from './component-log'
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
) => Future<HttpResponse> | HttpResponse

interface ComponentPlace {
  readonly env: ProcessEnv
  readonly config: ContainerConfig
  readonly pod: SandboxConfig
  readonly factory: ProcessProgramFactory
  readonly answer: ProcessService | undefined
  readonly log: (line: LineText) => void
}

/** The ports that each component listens on, in the machine's network. */
const portsOf: { readonly [name: string]: readonly number[] } = {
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
  readonly #place: ComponentPlace
  readonly #process: ProcessHandle
  readonly #ports: readonly number[]

  /**
   * Starts the process under its program's name, after killing any that an earlier runtime left
   * behind. A `--cleanup` run gets its own name, so that it can run next to the main process.
   */
  constructor(name: string, place: ComponentPlace) {
    this.#place = place
    const { env, config, pod, log } = place
    const declared = config.ports.map(({ containerPort }) => containerPort)
    this.#ports = [...(portsOf[name] ?? []), ...declared]
    const { command = [], args = [] } = config
    const cleansUp = [...command, ...args].some((word) => word.startsWith('--cleanup'))
    const own = cleansUp ? `${name}-cleanup` : name
    const old = env.host.process(own)
    if (old?.status === 'running') old.kill()
    const program = place.factory(config, pod)
    // Copy the process's trace notes to the container's log.
    const tell = (kind: string, detail: string) => {
      const at = env.clock.wall()
      log(() => componentLine(name, at, kind, detail))
    }
    this.#process = env.host.start(own, program, tell)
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

  readonly service: PortService = {
    name: 'component',
    http: (request) => {
      const { answer, env } = this.#place
      return answer?.(env, request) ?? { status: 200, body: 'ok' }
    },
  }
}

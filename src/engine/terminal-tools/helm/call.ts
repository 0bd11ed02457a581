import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { goQuote } from '../../std/go-text'
import type { Flags } from '../../std/pflag/flags'
import type { CobraCommand } from '../cobra/command'
import { CliFailure, reword } from '../cobra/failure'
import { Client } from '../kubectl/client'
import type { Environment, ServerHandle } from '../kubectl/environment'
import { resolveKubeContext } from '../kubectl/kubeconfig'
import { HelmError } from './chart/error'
import { messageOf } from './errors'
import { connectionFlags, type HelmSettings, readSettings } from './settings'

const userAgent = 'Helm/4.2.0'

type ServerVersion = { readonly [field in 'gitVersion' | 'major' | 'minor']: string }

/** One invocation of a Helm command: its operands, flags and settings, and a lazy API client. */
export class HelmCall {
  readonly env: Environment
  readonly flags: Flags
  readonly settings: HelmSettings
  readonly #connection: Flags
  #client: Client | undefined
  #namespace: string
  #serverVersion: ServerVersion | undefined

  constructor(env: Environment, flags: Flags) {
    this.env = env
    this.flags = flags
    this.settings = readSettings(env, flags)
    this.#connection = connectionFlags(this.settings, flags.text('kubeconfig'))
    this.#namespace = this.settings.HELM_NAMESPACE
  }

  get args(): readonly string[] {
    return this.flags.operands
  }

  get client(): Client {
    this.#client ??= new Client(
      { ...this.env, dial: (address) => withUserAgent(this.env.dial(address)) },
      resolveKubeContext(this.env, this.#connection),
      this.#connection,
    )
    return this.#client
  }

  /** The namespace from `-n`, or else from the kubeconfig if it is valid, or else `default`. */
  get namespace(): string {
    try {
      this.#namespace ||= resolveKubeContext(this.env, this.#connection).namespace
    } catch (error) {
      if (!(error instanceof CliFailure)) throw error
    }
    return this.#namespace || 'default'
  }

  /** Requests the API server's version once. This is also Helm's `IsReachable`. */
  *serverVersion(): Task<ServerVersion> {
    try {
      this.#serverVersion ??= yield* this.client.request<ServerVersion>({
        method: 'GET',
        path: '/version',
      })
      return this.#serverVersion
    } catch (error) {
      throw new HelmError(reword([error], `kubernetes cluster unreachable: ${messageOf(error)}`))
    }
  }

  /** Writes a line to stderr, in the text format of Go's `slog`. */
  *log(
    level: 'DEBUG' | 'INFO' | 'WARN' | 'ERROR',
    msg: string,
    fields: { readonly [key: string]: string } = {},
  ): Task<void> {
    const pairs = Object.entries({ level, msg, ...fields }).map(
      ([key, value]) => `${key}=${/^[\w./-]+$/.test(value) ? value : goQuote(value)}`,
    )
    yield* this.printError(pairs.join(' '))
  }

  /** Writes `text` to stdout, without adding a newline. */
  print(text: string): Task<boolean> {
    return this.env.output.write(bytesOf(text))
  }

  /** Writes `text` and a newline to stderr. */
  printError(text: string): Task<boolean> {
    return this.env.errors.write(bytesOf(`${text}\n`))
  }
}

function withUserAgent(server: ServerHandle): ServerHandle {
  return {
    ...server,
    send: (request) => server.send({ ...request, userAgent }),
    watch: (request, sink) => server.watch({ ...request, userAgent }, sink),
  }
}

export interface HelmCommand extends CobraCommand<HelmCall> {
  readonly short: string
  /** The number of operands. Without `max`, there is no limit. Undefined if it takes none. */
  readonly args?: readonly [min: number, max?: number]
}

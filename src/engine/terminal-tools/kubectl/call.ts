import type { Task } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import type { Flags } from '../../std/pflag/flags'
import type { CobraCommand } from '../cobra/command'
import { CliFailure } from '../cobra/failure'
import { Client } from './client'
import type { Environment } from './environment'
import { globalFlags } from './interface/interface'
import { type ResolvedContext, resolveKubeContext } from './kubeconfig'

/**
 * One invocation of a kubectl command: its arguments, flags and environment, and a lazily created
 * API client. Combines the roles of kubectl's `cmdutil.Factory` and cli-runtime's `IOStreams`.
 */
export class Call {
  readonly env: Environment
  readonly command: Command
  /** The full name of the command, such as `kubectl rollout status`. */
  readonly path: string
  readonly flags: Flags
  /** Failures that don't stop the command. They are printed after it has finished. */
  readonly deferredFailures: CliFailure[] = []
  #kubeContext: ResolvedContext | undefined
  #client: Client | undefined

  constructor(env: Environment, command: Command, path: string, flags: Flags) {
    this.env = env
    this.command = command
    this.path = path
    this.flags = flags
  }

  /** The positional arguments: everything that is neither a command name nor a flag. */
  get args(): readonly string[] {
    return this.flags.operands
  }

  get kubeContext(): ResolvedContext {
    this.#kubeContext ??= resolveKubeContext(this.env, this.flags.subset(globalFlags))
    return this.#kubeContext
  }

  get client(): Client {
    this.#client ??= new Client(this.env, this.kubeContext, this.flags.subset(globalFlags))
    return this.#client
  }

  /** The number of distinct warnings that the API server has sent so far. */
  get warningCount(): number {
    return this.#client?.warningCount ?? 0
  }

  /** The namespace from `-n`, or else from the kubeconfig context, or else `default`. */
  get namespace(): string {
    return this.kubeContext.namespace
  }

  /** Writes `text` to stdout, without adding a newline. */
  print(text: string): Task<boolean> {
    return this.env.output.write(bytesOf(text))
  }

  /** Writes `text` and a newline to stderr. */
  printError(text: string): Task<boolean> {
    return this.env.errors.write(bytesOf(`${text}\n`))
  }

  /** Creates the failure for a usage error, with a hint to run `-h`. kubectl's `UsageErrorf`. */
  usageError(text: string): CliFailure {
    return new CliFailure(`${text}\nSee '${this.path} -h' for help and examples`)
  }
}

export type Command = CobraCommand<Call>

import type { Task } from '../../sim/task'
import { bytesOf } from '../../userland/files/bytes'
import { Client } from './client'
import type { Command } from './command'
import type { Environment } from './environment'
import { Failure } from './failure'
import type { Flags } from './flags'
import { globalFlags } from './interface/interface'
import { type Chosen, chosenContext } from './kubeconfig'

/** One run of one command: its words, its computer and, once it is asked for, its cluster. */
export class Call {
  readonly env: Environment
  readonly command: Command
  /** `kubectl rollout status`. */
  readonly path: string
  readonly flags: Flags
  /** Told at the end: the command goes on with what it can do. */
  readonly postponed: Failure[] = []
  #chosen: Chosen | undefined
  #client: Client | undefined

  constructor(env: Environment, command: Command, path: string, flags: Flags) {
    this.env = env
    this.command = command
    this.path = path
    this.flags = flags
  }

  /** What is neither the command nor a flag. */
  get args(): readonly string[] {
    return this.flags.operands
  }

  get chosen(): Chosen {
    this.#chosen ??= chosenContext(this.env, this.flags.among(globalFlags))
    return this.#chosen
  }

  get client(): Client {
    this.#client ??= new Client(this.env, this.chosen, this.flags.among(globalFlags))
    return this.#client
  }

  /** How many warnings the server has sent so far. */
  get warningCount(): number {
    return this.#client?.warningCount ?? 0
  }

  /** Of `-n`, or of the context. */
  get namespace(): string {
    return this.chosen.namespace
  }

  /** To its output, as text. */
  print(text: string): Task<boolean> {
    return this.env.output.write(bytesOf(text))
  }

  /** To its error output: a warning, a prompt. Without a new line at its end. */
  tell(text: string): Task<boolean> {
    return this.env.errors.write(bytesOf(`${text}\n`))
  }

  /** The command was called wrongly: kubectl adds where to look. */
  misuse(text: string): Failure {
    return new Failure(`${text}\nSee '${this.path} -h' for help and examples`)
  }
}

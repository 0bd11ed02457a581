import type { UserFiles } from '../../userland/files/file-system'
import type { Image } from '../../userland/images/image'
import type { Executable } from '../../userland/shell/execute'
import type { Program, Style, Terminal } from '../../userland/shell/process'
import type { ProcessStartOptions } from '../../userland/shell/process-table'
import { type Input, noInput, type Output } from '../../userland/shell/streams'
import { environmentOf } from './command'
import type { ContainerComputer } from './container-computer'
import type { ResolvedUser } from './container-user'
import type { ContainerConfig } from './cri'
import { type AttachableStreams, type OutputSink, SinkOutput } from './stream-session'

export interface ContainerProcessContext {
  readonly container: OutputSink
  readonly computer: ContainerComputer
  /**
   * The pod's hostname, for `HOSTNAME`. It is passed separately because reading `computer.hostname`
   * would mark the container's startup as pod-specific.
   */
  readonly hostname: string
  readonly image: Image
  readonly config: ContainerConfig
  readonly owner: ResolvedUser & { readonly ok: true }
  readonly workingDir: string
}

/**
 * The start options of a process that the runtime creates in a container: its init process or an
 * exec. The fields are computed lazily.
 */
export class ContainerProcessOptions implements ProcessStartOptions {
  readonly program: Program
  readonly args: readonly string[]
  readonly style: Style
  readonly #context: ContainerProcessContext
  readonly #streams: AttachableStreams | undefined

  constructor(
    context: ContainerProcessContext,
    { program, args, style }: Executable,
    streams?: AttachableStreams,
  ) {
    this.program = program
    this.args = args
    this.style = style
    this.#context = context
    this.#streams = streams
  }

  get variables(): Map<string, string> {
    const { image, config, hostname, owner } = this.#context
    const tty = this.#streams?.terminal !== undefined
    return environmentOf(image, { ...config, tty }, { hostname, home: owner.home })
  }

  get files(): UserFiles {
    const { computer, owner, workingDir } = this.#context
    return computer.files.for(owner.user, workingDir)
  }

  get input(): Input {
    return this.#streams?.input ?? noInput
  }

  get output(): Output {
    return this.#streams?.output ?? new SinkOutput(this.#context.container, 'stdout')
  }

  get errors(): Output {
    return this.#streams?.errors ?? new SinkOutput(this.#context.container, 'stderr')
  }

  get terminal(): Terminal | undefined {
    return this.#streams?.terminal
  }
}

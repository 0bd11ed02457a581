import type { Directory } from '../../../userland/files/node'
import type { User } from '../../../userland/files/user'
import type { Image } from '../../../userland/images/image'
import { goServer, goServerName } from '../../../userland/images/languages/go'
import { guess } from '../../../userland/images/stand-ins/guess'
import { resolveContainerUser } from '../container-user'
import { emptyConfig } from './build-computer'

/** A warning about a Dockerfile line that the build handled differently than Docker would. */
export interface BuildNote {
  readonly line: number
  readonly text: string
}

/**
 * One stage of a Dockerfile build: the image that FROM named, as changed by the instructions so
 * far.
 */
export class BuildStage {
  image: Image
  /** The stage's ARG values, which exist only during the build. */
  readonly arguments = new Map<string, string>()
  /**
   * The ARG values from before the first FROM. An ARG of the same name in the stage imports one.
   */
  readonly globalArguments: ReadonlyMap<string, string>
  /** The values of `--build-arg`, which replace the defaults of ARG. */
  readonly buildArgs: ReadonlyMap<string, string>
  shell: readonly string[] = ['/bin/sh', '-c']
  /** The bytes that the build has added to the base image. */
  addedBytes = 0
  /** The tools and steps that the build has skipped. A missing file may be their output. */
  readonly unknownTools = new Set<string>()
  /** The RUN instructions of this stage whose downloads or tools were taken as done. */
  readonly skipped: BuildNote[] = []
  /** Whether this stage has set CMD itself, instead of inheriting it from the base image. */
  hasCommand = false

  constructor(
    base: Image,
    globalArguments: ReadonlyMap<string, string>,
    buildArgs: ReadonlyMap<string, string>,
  ) {
    this.buildArgs = buildArgs
    this.image = { ...base, programs: { ...base.programs, guess, [goServerName]: goServer } }
    this.globalArguments = globalArguments
  }

  /** Continues the stage that FROM names. */
  inherit(parent: BuildStage): void {
    for (const tool of parent.unknownTools) this.unknownTools.add(tool)
    for (const [name, value] of parent.arguments) this.arguments.set(name, value)
    this.addedBytes = parent.addedBytes
    this.shell = parent.shell
  }

  update(changes: Partial<Image>): void {
    this.image = { ...this.image, ...changes }
  }

  setFiles(root: Directory, addedBytes: number): void {
    this.update({ files: () => root })
    this.addedBytes += addedBytes
  }

  /** The variables that an instruction can expand. ENV takes precedence over ARG. */
  get variables(): ReadonlyMap<string, string> {
    return new Map([...this.arguments, ...Object.entries(this.image.variables ?? {})])
  }

  get workingDir(): string {
    return this.image.workingDir ?? '/'
  }

  /**
   * Looks up a user in the image's `/etc/passwd`. Returns an error message if there is no such
   * user.
   */
  user(name = this.image.user): { readonly user: User; readonly home: string } | string {
    const { user: _, ...others } = this.image
    const owner = resolveContainerUser(
      emptyConfig,
      name === undefined ? others : { ...others, user: name },
    )
    return owner.ok ? owner : owner.error
  }

  /** Returns `name`, or an ID in its place if only a skipped step can have added that user. */
  knownUser(name: string): string {
    return this.unknownTools.size > 0 && typeof this.user(name) === 'string' ? '65532:65532' : name
  }
}

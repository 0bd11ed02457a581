import { seconds } from '../sim/time'
import { basePrograms } from '../userland/images/bases/programs'
import type { Image } from '../userland/images/image'
import type { Program } from '../userland/shell/process'
import { type RunOptions, type StartedCommand, TestComputer } from './computer'
import { LocalNetwork } from './local-network'

/**
 * A test computer with an image's files and programs. The image's files can also refer to the extra
 * `programs`.
 */
export class ImageComputer extends TestComputer {
  readonly image: Image

  constructor(
    image: Image,
    programs: { readonly [name: string]: Program } = {},
    network = new LocalNetwork(),
  ) {
    const systemPrograms = image.system ? basePrograms[image.system] : {}
    const all = { ...programs, ...systemPrograms, ...image.programs }
    super(Object.fromEntries(image.files().entries), all, network)
    this.image = image
  }

  /**
   * Starts the image's entrypoint as a pod would, with `args` replacing the image's `cmd`. Then
   * advances time by `options.timeout`, 1 s by default.
   */
  boot(args: readonly string[] = this.image.cmd, options: RunOptions = {}): StartedCommand {
    const variables = { ...this.image.variables, ...options.variables }
    const directory = this.image.workingDir ?? '/'
    const started = this.start([...this.image.entrypoint, ...args], {
      directory,
      ...options,
      variables,
    })
    this.advance(options.timeout ?? seconds(1))
    return started
  }
}

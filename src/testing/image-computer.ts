import { seconds } from '../sim/time'
import { basePrograms } from '../userland/images/bases/programs'
import type { Image } from '../userland/images/image'
import type { Program } from '../userland/shell/process'
import { type RunOptions, type Started, TestComputer } from './computer'
import { LocalNetwork } from './local-network'

/** A container of an image for tests, with what its files name of the programs that are given. */
export class ImageComputer extends TestComputer {
  readonly image: Image

  constructor(
    image: Image,
    programs: { readonly [name: string]: Program } = {},
    network = new LocalNetwork(),
  ) {
    const given = image.system ? basePrograms[image.system] : {}
    const all = { ...programs, ...given, ...image.programs }
    super(Object.fromEntries(image.files().entries), all, network)
    this.image = image
  }

  /** Starts what a pod would, with its `args` in the place of the image's; then a second passes. */
  boot(args: readonly string[] = this.image.cmd, options: RunOptions = {}): Started {
    const variables = { ...this.image.variables, ...options.variables }
    const folder = this.image.workingDir ?? '/'
    const started = this.start([...this.image.entrypoint, ...args], {
      folder,
      ...options,
      variables,
    })
    this.advance(options.patience ?? seconds(1))
    return started
  }
}

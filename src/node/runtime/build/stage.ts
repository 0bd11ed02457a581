import type { Directory } from '../../../userland/files/node'
import type { User } from '../../../userland/files/user'
import type { Image } from '../../../userland/images/image'
import { guess } from '../../../userland/images/servers/guess'
import { ownerOf } from '../container-user'
import { plainConfig } from './build-computer'

/** What a build says of a line that it took otherwise than Docker would. */
export interface BuildNote {
  readonly line: number
  readonly text: string
}

/** An image on its way: what FROM brought, changed line by line. */
export class Stage {
  /** `AS build`. */
  readonly name: string | undefined
  image: Image
  /** From ARG: for this build alone. */
  readonly arguments = new Map<string, string>()
  /** Those before the first FROM, which an ARG in the stage brings in. */
  readonly outerArguments: ReadonlyMap<string, string>
  shell: readonly string[] = ['/bin/sh', '-c']
  /** Bytes that its own layers add. */
  addedBytes = 0
  /** What ran here and is not simulated. Whatever is missing, it may have made. */
  readonly unknownTools = new Set<string>()
  /** Its CMD stands in this stage, and not in its base. */
  hasCommand = false

  constructor(name: string | undefined, base: Image, outer: ReadonlyMap<string, string>) {
    this.name = name
    this.image = { ...base, programs: { ...base.programs, guess } }
    this.outerArguments = outer
  }

  change(changes: Partial<Image>): void {
    this.image = { ...this.image, ...changes }
  }

  setFiles(root: Directory, addedBytes: number): void {
    this.change({ files: () => root })
    this.addedBytes += addedBytes
  }

  /** What a line may name: ENV goes before ARG. */
  get variables(): ReadonlyMap<string, string> {
    return new Map([...this.arguments, ...Object.entries(this.image.variables ?? {})])
  }

  get folder(): string {
    return this.image.folder ?? '/'
  }

  /** A user of the image's own `/etc/passwd`, or why there is none. */
  user(name = this.image.user): { readonly user: User; readonly home: string } | string {
    const { user: _, ...others } = this.image
    const owner = ownerOf(plainConfig, name === undefined ? others : { ...others, user: name })
    return owner.ok ? owner : owner.error
  }
}

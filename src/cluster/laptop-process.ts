import type { HomeFile } from '../lab/outcome'
import type { Process } from '../sim/process'
import type { Laptop } from './laptop'

export const laptopName = 'laptop'

/** The process of the user's own computer. It starts before the extras, which contain its `Laptop`. */
export class LaptopProcess implements Process {
  readonly #create: () => Laptop
  #laptop: Laptop | undefined

  constructor(create: () => Laptop) {
    this.#create = create
  }

  start(): void {}

  /** Created on first use. */
  get laptop(): Laptop {
    this.#laptop ??= this.#create()
    return this.#laptop
  }

  /** See `Laptop.describeFiles`. A run can be saved while it boots, so this needs no extras. */
  describeFiles(): readonly HomeFile[] {
    return this.#laptop?.describeFiles() ?? []
  }
}

// Well-known demo apps whose hosts are in their code, where no manifest shows them.
import rows from './demos.json'
import { matchesImage, shortRepository } from './repository-patterns'

export interface DemoApp {
  /**
   * The image's repositories, without tag or digest. `*` matches any text. A name on Docker Hub has
   * no `docker.io/`.
   */
  readonly images: readonly string[]
  /**
   * The calls, in the annotation's syntax: `db:5432, cache optional`. Each is added to those that the
   * configuration names, if such a Service exists, and decides whether that call is optional.
   */
  readonly calls: string
  /** Services that the configuration names, but that the program never calls. */
  readonly neverCalls?: readonly string[]
  /** The address of the source code that shows the calls. */
  readonly source: string
}

const demos: readonly DemoApp[] = rows

/** Returns the first row for an image reference. Undefined if there is none. */
export function demoOf(image: string): DemoApp | undefined {
  const repository = shortRepository(image)
  return demos.find(({ images }) => matchesImage(images, repository))
}

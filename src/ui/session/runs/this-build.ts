import type { Build } from '#engine/lab/runs/build'

/** The bundler writes both values into the page. */
export const THIS_BUILD: Build = {
  engine: import.meta.env.KUBARIUM_ENGINE,
  version: import.meta.env.KUBARIUM_VERSION,
}

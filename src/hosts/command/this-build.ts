/** The bundler writes both values into the command. A test that runs the source has to set them. */
export function thisBuild(): { readonly engine: string; readonly version: string } {
  return {
    engine: process.env.KUBARIUM_ENGINE ?? 'unknown',
    version: process.env.KUBARIUM_VERSION ?? 'unknown',
  }
}

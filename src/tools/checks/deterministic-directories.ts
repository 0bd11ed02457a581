import fs from 'node:fs'

const config = new URL('../../tsconfig.engine.json', import.meta.url)

/**
 * The directories of `src` whose code determines the outcome of a run. They compile without any
 * host's types, may not use the host's time, randomness or locale, and are hashed into the engine
 * version.
 */
export const deterministicDirectories: readonly string[] = JSON.parse(
  fs.readFileSync(config, 'utf8'),
).include.filter((name: string) => !name.includes('*'))

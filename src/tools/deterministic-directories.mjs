import fs from 'node:fs'

const config = new URL('../tsconfig.engine.json', import.meta.url)

/**
 * The directories of `src` whose code decides what happens in a run. They compile without the types
 * of any host, may not use the host's time, randomness or locale, and make up the engine version.
 */
export const deterministicDirectories = JSON.parse(fs.readFileSync(config, 'utf8')).include

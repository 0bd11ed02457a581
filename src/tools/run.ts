// Installs the dependencies if needed, then runs one of the project's TypeScript programs, if named.
// Example: run.ts src/testing/swarm/main.ts --seeds 20
import { ensureDependencies } from './build/install.ts'
import { runTypeScript } from './setup.ts'

const [entry, ...args] = process.argv.slice(2)
await ensureDependencies()
// These modules import installed packages.
const { descriptionsFile } = await import('./build/descriptions.ts')
const { buildVariables } = await import('./build/engine-version.ts')
Object.assign(process.env, buildVariables())
process.env.KUBARIUM_DESCRIPTIONS = descriptionsFile()
if (entry) await runTypeScript(entry, args)

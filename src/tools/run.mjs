// Installs the dependencies if needed, then runs one of the project's TypeScript programs, if named.
// Example: run.mjs src/testing/swarm/main.ts --seeds 20
import { descriptionsFile } from './descriptions.mjs'
import { buildVariables } from './engine-version.mjs'
import { ensureDependencies } from './install.mjs'
import { runTypeScript } from './setup.mjs'

const [entry, ...args] = process.argv.slice(2)
await ensureDependencies()
Object.assign(process.env, buildVariables())
process.env.KUBARIUM_DESCRIPTIONS = descriptionsFile()
if (entry) await runTypeScript(entry, args)

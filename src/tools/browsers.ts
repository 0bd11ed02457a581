// Checks that runs replay identically in Node and in browsers: `npm run browsers [-- --journals N
// --browser NAME]`.
import { ensureAllBuilt } from './build/build.ts'
import { ensureDependencies } from './build/install.ts'
import { runTypeScript } from './setup.ts'

await ensureDependencies()
await ensureAllBuilt()
await runTypeScript('src/testing/browsers/main.ts', process.argv.slice(2))

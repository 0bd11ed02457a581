// Checks that runs replay identically in Node and in browsers: `npm run browsers [-- --journals N
// --browser NAME]`.
import { ensureBuilt } from './build.mjs'
import { ensureDependencies, runTypeScript } from './setup.mjs'

ensureDependencies()
ensureBuilt('page')
await runTypeScript('src/testing/browsers/main.ts', process.argv.slice(2))

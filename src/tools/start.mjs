// Rebuilds whatever is out of date, then runs the `kubarium` command.
// Usage: start.mjs [serve | replay | export] [--port N …]
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { ensureBuilt } from './build.mjs'
import { endWithNpm, ensureDependencies, root } from './setup.mjs'

const isPageless = ['serve', 'replay'].includes(process.argv[2])
ensureDependencies()
if (!isPageless) ensureBuilt('page')
ensureBuilt('command')
endWithNpm()
await import(pathToFileURL(path.join(root, 'bin/kubarium.mjs')).href)

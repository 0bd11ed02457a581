// Rebuilds whatever is out of date, then runs the `kubarium` command.
// Usage: start.mjs [class | serve | attach | replay | export | lesson | what-if] [--port N …]
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { ensureBuilt } from './build.mjs'
import { ensureDependencies, exitWithNpm, root } from './setup.mjs'

const isHeadless = ['serve', 'replay', 'lesson', 'what-if'].includes(process.argv[2])
ensureDependencies()
if (!isHeadless) ensureBuilt('page')
ensureBuilt('command')
exitWithNpm()
await import(pathToFileURL(path.join(root, 'bin/kubarium.mjs')).href)

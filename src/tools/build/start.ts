// Rebuilds whatever is out of date, then runs the `kubarium` command.
// Usage: start.mjs [class | serve | attach | replay | export | lesson | what-if | workshop] [--port N …]
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from '../project-files.ts'
import { exitWithNpm } from '../setup.ts'
import { completePage, ensureAllBuilt, ensureBuilt } from './build.ts'
import { ensureDependencies } from './install.ts'

const args = process.argv.slice(2)
const needsPage =
  !['serve', 'replay', 'lesson', 'what-if', 'workshop'].includes(args[0] ?? '') &&
  !args.some((arg) => ['--help', '-h', '--version'].includes(arg))
await ensureDependencies()
if (needsPage && args[0] === 'export') await ensureAllBuilt()
else await Promise.all([needsPage && ensureBuilt('page'), ensureBuilt('command')])
exitWithNpm()
await import(pathToFileURL(path.join(root, 'bin/kubarium.mjs')).href)
// The server is listening by now, and works without the recordings and the manual.
if (needsPage) await completePage().catch(({ message }) => console.error(message))

#!/usr/bin/env node
// The command `kubarium`; `npm start` and `npm run serve` run it on a clone.
import fs from 'node:fs'
import path from 'node:path'
import { CommandError, UsageError } from './command-line'
import { serveHelp } from './serve-help'

/** The folder of this package, wherever this file was built into. */
function packageRoot(): string {
  let folder = import.meta.dirname
  while (!fs.existsSync(path.join(folder, 'package.json'))) folder = path.dirname(folder)
  return folder
}

const root = packageRoot()

/** How the commands are called where this was started from. */
const isClone = ['start', 'serve', 'replay', 'export'].includes(
  process.env.npm_lifecycle_event ?? '',
)
const [play, serve, again, exportTo] = isClone
  ? ['npm start --', 'npm run serve --', 'npm run replay --', 'npm run export --']
  : ['kubarium', 'kubarium serve', 'kubarium replay', 'kubarium export']

const usage = `usage: ${play} [--port 4173] [--open]
         the playground, in a browser
       ${play} --host ADDRESS [--port 4173] [--open]
         the page alone, for a classroom network; 0.0.0.0 is every address of this computer
       ${exportTo} DIR
         the page as a static site, for any web host
       ${serve} [--port 8001] [--preset NAME] [--masters N] [--workers N] …
         a cluster without a page, for kubectl; ${serve} --help has all flags
       ${again} FILE
         a saved run once more, and whether the same happened
       --help, --version`

/** The directory of the built page. */
function builtPage(): string {
  const dist = path.join(root, 'dist')
  if (fs.existsSync(path.join(dist, 'index.html'))) return dist
  throw new CommandError(`the page is missing from ${dist}: reinstall, or on a clone run npm start`)
}

/** A safety net for a running server: an exception in one connection must not end the others. */
function logUncaughtExceptions(): void {
  process.on('uncaughtException', (error) => console.error('Unexpected error:', error))
}

async function main(args: readonly string[]): Promise<void> {
  const wantsHelp = args.includes('--help') || args.includes('-h')
  if (wantsHelp) console.log(args[0] === 'serve' ? serveHelp(serve) : usage)
  else if (args.includes('--version')) {
    const { version } = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'))
    console.log(version)
  } else if (args[0] === 'serve') {
    await (await import('./headless')).headless(args.slice(1))
    logUncaughtExceptions()
  } else if (args[0] === 'replay') await (await import('./replay')).replay(args.slice(1))
  else if (args[0] === 'export') {
    // npm runs a script in the package's root.
    const cwd = (isClone && process.env.INIT_CWD) || process.cwd()
    const { exportCommand } = await import('./export-site')
    exportCommand(args.slice(1), builtPage(), cwd)
  } else if (args[0] && !args[0].startsWith('-')) throw new UsageError(`no command "${args[0]}"`)
  else {
    await (await import('./playground')).playground(args, builtPage())
    logUncaughtExceptions()
  }
}

/** A terminated npx does not tell what it runs, which would live on and keep its port. */
function endWithNpx(): void {
  const starter = process.ppid
  setInterval(() => process.ppid === starter || process.exit(0), 500).unref()
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(0))
if (process.env.npm_lifecycle_event === 'npx') endWithNpx()
try {
  await main(process.argv.slice(2))
} catch (error) {
  if (error instanceof CommandError) {
    console.error(error.message)
    process.exit(1)
  }
  if (!(error instanceof UsageError)) throw error
  console.error(`${error.message}\n${usage}`)
  process.exit(2)
}

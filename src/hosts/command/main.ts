#!/usr/bin/env node
// The entry point of the `kubarium` command. In a clone, `npm start` and `npm run serve` run it.
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { formatBuild } from '#engine/lab/runs/build'
import { CommandError, UsageError } from './command-line'
import { command, cwd, startCommand } from './invocation'
import { serveHelp } from './serve-help'
import { thisBuild } from './this-build'

/** Finds the package's root directory, from the source tree or from the built command. */
function packageRoot(): string {
  let directory = import.meta.dirname
  while (!fs.existsSync(path.join(directory, 'package.json'))) directory = path.dirname(directory)
  return directory
}

const root = packageRoot()

const usage = `usage: ${startCommand} [--port 4173] [--open] [--mirror PREFIX=URL]…
         serve the playground for a browser on this computer; --mirror fetches the downloads
         that start with PREFIX from URL
       ${startCommand} --host ADDRESS [--port 4173] [--open] [--mirror PREFIX=URL]…
         serve only the page, to a classroom network; 0.0.0.0 listens on all addresses
       ${command('class')} [NAME] [--host 0.0.0.0] [--port 4173] [--new] [--mirror PREFIX=URL]… [--workshop PATH]…
         serve the page with a relay for a live class; each NAME has its own links;
         --new starts a new class, and keeps the previous one under another name
       ${command('attach')} [--kubeconfig FILE] [--context NAME] [--namespace A,B] [--allow-writes] [--port 4174]
         show a real cluster in the page; read-only without --allow-writes
       ${command('export')} DIR [--workshop PATH]…
         write the page as a static site, for any web host; --workshop adds your own course
       ${command('export')} DIR --scorm LESSON [--no-solutions] [--no-review] [--pass-mark PERCENT]
         write a lesson or an exam as a SCORM 1.2 zip, for a learning platform
       ${command('serve')} [--port 8001] [--preset NAME] [--masters N] [--workers N] …
         run a cluster without the page, for kubectl; ${command('serve')} --help lists all flags
       ${command('what-if')} PATH… [--url URL] [--only ID] [--max-outage 10s] [--no-fixes] [--json]
         try every failure on an app's files, folder, archive, kustomization or chart; - reads
         standard input; also takes Helm's --set and --values (-f), and the cluster flags of
         serve; exits with 1 if an experiment is worse than --max-outage, which accepts an
         operator's inactive objects with --ignore-kind KIND
       ${command('workshop')} check PATH… [--json] [--fail-on CONCLUSION] [--allow-downloads] [--mirror PREFIX=URL]…
         play a course in Markdown or Killercoda scenarios, and list what a student will meet
       ${command('replay')} FILE
         replay a saved run, and check that its trace is the same
       ${command('lesson')} test PATH… [--seeds 3] [--seed 1] [--pause 3m] [--quick] [--learner] [--verbose]
         play lessons right and wrong, and list their problems; --pause idles between steps,
         --quick doesn't wait ten minutes after each mistake, and --learner plays only the
         solutions, and prints how long each step keeps a learner waiting; PATH is a file or a folder
       ${command('lesson')} check LESSON RESULT… [--csv]
         verify students' results by replay; LESSON is a file or a built-in lesson's id, and
         RESULT is a file or a folder
       --help, --version`

/** Returns the directory of the built page. Throws a `CommandError` if the page is missing. */
function builtPageDirectory(): string {
  const dist = path.join(root, 'dist')
  if (fs.existsSync(path.join(dist, 'index.html'))) return dist
  throw new CommandError(`the page is missing from ${dist}: reinstall, or on a clone run npm start`)
}

/** Keeps a running server alive, so that an exception in one connection doesn't end the others. */
function logUncaughtExceptions(): void {
  process.on('uncaughtException', (error) => console.error('Unexpected error:', error))
}

async function main(args: readonly string[]): Promise<void> {
  const wantsHelp = args.includes('--help') || args.includes('-h')
  if (wantsHelp) console.log(args[0] === 'serve' ? serveHelp(command('serve')) : usage)
  else if (args.includes('--version')) console.log(formatBuild(thisBuild()))
  else if (args[0] === 'attach') {
    const options = { dist: builtPageDirectory(), cwd, version: thisBuild().version }
    await (await import('./attach/attach')).attach(args.slice(1), options)
    logUncaughtExceptions()
  } else if (args[0] === 'class') {
    await (await import('./class/command')).serveClass(args.slice(1), builtPageDirectory())
    logUncaughtExceptions()
  } else if (args[0] === 'serve') {
    await (await import('./headless')).serveHeadless(args.slice(1))
    logUncaughtExceptions()
  } else if (args[0] === 'replay') await (await import('./replay')).replay(args.slice(1), cwd)
  else if (args[0] === 'lesson') await (await import('./lesson')).lessonCommand(args.slice(1), cwd)
  else if (args[0] === 'what-if') {
    const { whatIfCommand } = await import('./what-if/command')
    const { startThreads } = await import('./what-if/threads')
    const script = pathToFileURL(path.join(root, 'bin/trial-thread.mjs'))
    process.exitCode = await whatIfCommand(args.slice(1), cwd, () => startThreads(script))
  } else if (args[0] === 'workshop') {
    const { workshopCommand } = await import('./workshop/command')
    process.exitCode = await workshopCommand(args.slice(1), cwd)
  } else if (args[0] === 'export') {
    const { exportCommand } = await import('./export-site')
    await exportCommand(args.slice(1), builtPageDirectory(), cwd)
  } else if (args[0] && !args[0].startsWith('-')) throw new UsageError(`no command "${args[0]}"`)
  else {
    await (await import('./playground')).servePlayground(args, builtPageDirectory())
    logUncaughtExceptions()
  }
}

/**
 * Exits when the parent process does. A terminated npx doesn't signal its child, which would keep
 * running and hold its port.
 */
function exitWithNpx(): void {
  const parentPid = process.ppid
  setInterval(() => {
    try {
      // On Windows, an orphan keeps its `process.ppid`.
      process.kill(parentPid, 0)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ESRCH') process.exit(0)
    }
    if (process.ppid !== parentPid) process.exit(0)
  }, 500).unref()
}

// A signal is how a server ends. An interrupted test must not exit with 0.
if (!['lesson', 'what-if', 'workshop'].includes(process.argv[2] ?? '')) {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(0))
}
if (process.env.npm_lifecycle_event === 'npx') exitWithNpx()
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

// Runs a program within the process of an npm script.
import module from 'node:module'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from './project-files.ts'

/** The parent's process ID, read at startup because the parent may exit during a long setup. */
const parentPid = process.ppid

/**
 * Runs one of the project's TypeScript programs in this process, so that killing the command also
 * kills the program. A child process would keep running and hold its port.
 */
export async function runTypeScript(entry: string, args: string[]): Promise<void> {
  exitWithNpm()
  // This module imports an installed package.
  const hooks = await import('./module-hooks.ts')
  const file = path.join(root, entry)
  process.argv = [process.execPath, file, ...args]
  module.setSourceMapsSupport(true)
  module.registerHooks(hooks)
  await import(pathToFileURL(file).href)
}

/**
 * Terminates this process when npm exits. A terminated npm doesn't signal its scripts, so a server
 * would outlive the command.
 */
export function exitWithNpm() {
  if (process.env.npm_lifecycle_event === undefined) return
  setInterval(() => isParentRunning() || process.kill(process.pid, 'SIGTERM'), 500).unref()
}

/** On Windows, an orphan keeps its `process.ppid`, so this also probes that process. */
function isParentRunning() {
  try {
    return process.ppid === parentPid && process.kill(parentPid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}

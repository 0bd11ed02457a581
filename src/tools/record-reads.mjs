// Logs which of the project's files each module reads while unit tests run, because imports don't
// show that. `npm test` loads it into Vitest's workers, and gives the log to `passes.mjs`.
import childProcess from 'node:child_process'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { anyFile, generatedPath, root } from './project-files.mjs'

const log = fs.openSync(process.env.TEST_READS_LOG ?? '', 'a')
const readers = ['readFile', 'readdir', 'opendir', 'open', 'stat', 'exists', 'access', 'copyFile']

/** @returns {string | undefined} Undefined unless `file` is a path or URL in the project. */
function projectPath(file) {
  if (!file || (typeof file !== 'string' && !file.href)) return undefined
  if (/node_modules|\.cache/.test(String(file).replace(root, ''))) return undefined
  const absolute = String(file).startsWith('file:') ? fileURLToPath(String(file)) : String(file)
  const relative = path.relative(root, absolute).replaceAll('\\', '/')
  const isOutside = relative.startsWith('..') || path.isAbsolute(relative)
  return isOutside || generatedPath.test(relative) ? undefined : relative
}

/**
 * Returns the nearest module of the project on the stack, because it may keep what it read for later
 * test files. If only a library is on the stack, as for a snapshot, returns the running test file.
 */
function caller() {
  const { prepareStackTrace, stackTraceLimit } = Error
  Object.assign(Error, { prepareStackTrace: (_error, frames) => frames, stackTraceLimit: 30 })
  const files = Object(new Error().stack).map((frame) => frame.getFileName() ?? 'node:')
  Object.assign(Error, { prepareStackTrace, stackTraceLimit })
  return [...files, globalThis.__vitest_worker__?.filepath]
    .filter((file) => file !== import.meta.url && !file?.startsWith('node:'))
    .map(projectPath)
    .find(Boolean)
}

/** Logs the path that `pathOf` returns for the first argument of each call. */
function watch(owner, names, pathOf) {
  for (const name of names.flatMap((name) => [name, `${name}Sync`])) {
    if (!owner[name]) continue
    owner[name] = new Proxy(owner[name], {
      apply(original, receiver, args) {
        const read = pathOf(args[0])
        const module = read !== undefined && caller()
        if (module) fs.writeSync(log, `${module}\t${read}\n`)
        return Reflect.apply(original, receiver, args)
      },
    })
  }
}

watch(fs, [...readers, 'createReadStream'], projectPath)
watch(fs.promises, readers, projectPath)
// What another Node process reads is unknown.
watch(childProcess, ['spawn', 'execFile'], (program) =>
  program === process.execPath ? anyFile : undefined,
)
syncBuiltinESMExports()

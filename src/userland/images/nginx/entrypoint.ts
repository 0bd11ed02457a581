import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { writeAccess } from '../../files/user'
import type { Process } from '../../shell/process'
import { replaceProcess, runChild } from '../servers/execute'

const scriptDirectory = '/docker-entrypoint.d'
const defaultConfPath = '/etc/nginx/conf.d/default.conf'
const templateDirectory = '/etc/nginx/templates'

/**
 * The nginx image's `docker-entrypoint.sh`: runs the scripts in `/docker-entrypoint.d`, then
 * executes the command.
 */
export function* nginxEntrypoint(process: Process): Task<number> {
  const { args, files, errors, computer, variables } = process
  const command = args.slice(1)
  const isQuiet = (variables.get('NGINX_ENTRYPOINT_QUIET_LOGS') ?? '') !== ''
  const log = function* (text: string): Task<void> {
    if (!isQuiet) yield* process.print(`${text}\n`)
  }
  if (/^nginx(-debug)?$/.test(command[0] ?? '')) {
    const listed = files.list(scriptDirectory)
    const names = listed.ok ? listed.value : []
    if (names.length === 0)
      yield* log(
        `/docker-entrypoint.sh: No files found in ${scriptDirectory}/, skipping configuration`,
      )
    else {
      yield* log(
        `/docker-entrypoint.sh: ${scriptDirectory}/ is not empty, will attempt to perform configuration`,
      )
      yield* log(`/docker-entrypoint.sh: Looking for shell scripts in ${scriptDirectory}/`)
      for (const name of names) {
        const path = `${scriptDirectory}/${name}`
        if (name.endsWith('.envsh')) yield* log(`/docker-entrypoint.sh: Sourcing ${path}`)
        else if (!name.endsWith('.sh')) yield* log(`/docker-entrypoint.sh: Ignoring ${path}`)
        else if (!files.canAccess(path, 1))
          yield* log(`/docker-entrypoint.sh: Ignoring ${path}, not executable`)
        else {
          yield* log(`/docker-entrypoint.sh: Launching ${path}`)
          const builtin = builtinScripts[name]
          if (builtin) yield* builtin(process, log)
          else yield* runChild(process, [path])
        }
      }
      yield* log('/docker-entrypoint.sh: Configuration complete; ready for start up')
    }
    yield* wait(computer.sleep(millis(40)))
  }
  if (command.length === 0) {
    yield* errors.write('/docker-entrypoint.sh: exec: : not found\n')
    return 127
  }
  return yield* replaceProcess(process, command)
}

type EntrypointScript = (process: Process, log: (text: string) => Task<void>) => Task<void>

/**
 * Implementations of the scripts that the image ships in `/docker-entrypoint.d`, keyed by file
 * name.
 */
const builtinScripts: { readonly [script: string]: EntrypointScript } = {
  *'10-listen-on-ipv6-by-default.sh'({ files }, log) {
    const name = '10-listen-on-ipv6-by-default.sh'
    const read = files.read(defaultConfPath)
    if (!read.ok)
      yield* log(`${name}: info: ${defaultConfPath.slice(1)} is not a file or does not exist`)
    else if (!files.canAccess(defaultConfPath, writeAccess)) {
      yield* log(`${name}: info: can not modify ${defaultConfPath} (read-only file system?)`)
    } else {
      yield* log(`${name}: info: Getting the checksum of ${defaultConfPath}`)
      const isPackagedVersion = read.value.includes('listen  [::]:')
      yield* log(
        `${name}: info: ${isPackagedVersion ? `Enabled listen on IPv6 in ${defaultConfPath}` : `${defaultConfPath} differs from the packaged version`}`,
      )
    }
  },
  *'20-envsubst-on-templates.sh'({ files, variables }, log) {
    const listed = files.list(templateDirectory)
    if (!listed.ok) return
    for (const name of listed.value) {
      if (!name.endsWith('.template')) continue
      const [from, to] = [
        `${templateDirectory}/${name}`,
        `/etc/nginx/conf.d/${name.replace(/\.template$/, '')}`,
      ]
      const read = files.read(from)
      if (!read.ok) continue
      yield* log(`20-envsubst-on-templates.sh: Running envsubst on ${from} to ${to}`)
      // Substitute only the variables that are set in the environment, so that nginx's own
      // variables stay intact.
      const text = read.value.replace(/\$(?:\{(\w+)\}|(\w+))/g, (match, a: string, b: string) => {
        return variables.get(a ?? b) ?? match
      })
      files.write(to, text)
    }
  },
  *'30-tune-worker-processes.sh'() {},
}

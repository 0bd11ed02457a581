import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { Expression } from '../../../std/regex/expression'
import { writeAccess } from '../../files/user'
import type { Process } from '../../shell/process'
import { readText } from '../servers/data-files'
import { replaceProcess, runChild } from '../servers/execute'

const scriptDirectory = '/docker-entrypoint.d'
const defaultConfPath = '/etc/nginx/conf.d/default.conf'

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
        if (name.endsWith('.envsh')) {
          yield* log(`/docker-entrypoint.sh: Sourcing ${path}`)
          if (name === '15-local-resolvers.envsh') exportResolvers(process)
        } else if (!name.endsWith('.sh')) yield* log(`/docker-entrypoint.sh: Ignoring ${path}`)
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

function exportResolvers({ files, variables }: Process): void {
  if (!variables.get('NGINX_ENTRYPOINT_LOCAL_RESOLVERS')) return
  const lines = (readText(files, '/etc/resolv.conf') ?? '').matchAll(/^nameserver (\S+)/gm)
  variables.set('NGINX_LOCAL_RESOLVERS', Array.from(lines, ([, address]) => address).join(' '))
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
    const script = '20-envsubst-on-templates.sh'
    const setting = (name: string) => variables.get(`NGINX_ENVSUBST_${name}`)
    const source = setting('TEMPLATE_DIR') || '/etc/nginx/templates'
    const target = setting('OUTPUT_DIR') || '/etc/nginx/conf.d'
    const suffix = setting('TEMPLATE_SUFFIX') || '.template'
    const filter = Expression.compile(setting('FILTER') || '.', { kind: 'extended' })
    const listed = files.list(source)
    if (!listed.ok) return
    if (!files.canAccess(target, writeAccess))
      return yield* log(`${script}: ERROR: ${source} exists, but ${target} is not writable`)
    for (const name of listed.value.filter((entry) => entry.endsWith(suffix))) {
      const [from, to] = [`${source}/${name}`, `${target}/${name.slice(0, -suffix.length)}`]
      const read = files.read(from)
      if (!read.ok) continue
      yield* log(`${script}: Running envsubst on ${from} to ${to}`)
      // Substitute only the variables that are set in the environment, so that nginx's own
      // variables stay intact.
      const text = read.value.replace(/\$(?:\{(\w+)\}|(\w+))/g, (match, a: string, b: string) => {
        const isSelected = filter instanceof Expression && filter.exec(a ?? b)
        return isSelected ? (variables.get(a ?? b) ?? match) : match
      })
      files.write(to, text)
    }
  },
  *'30-tune-worker-processes.sh'() {},
}

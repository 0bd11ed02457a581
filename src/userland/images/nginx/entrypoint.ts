import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { writeAccess } from '../../files/user'
import type { Process } from '../../shell/process'
import { goOnAs, runChild } from '../servers/execute'

const scripts = '/docker-entrypoint.d'
const site = '/etc/nginx/conf.d/default.conf'
const templates = '/etc/nginx/templates'

/**
 * The nginx image's `docker-entrypoint.sh`: runs the scripts in `/docker-entrypoint.d`, then
 * executes the command.
 */
export function* nginxEntrypoint(process: Process): Task<number> {
  const { args, files, errors, computer, variables } = process
  const command = args.slice(1)
  const isQuiet = (variables.get('NGINX_ENTRYPOINT_QUIET_LOGS') ?? '') !== ''
  const say = function* (text: string): Task<void> {
    if (!isQuiet) yield* process.print(`${text}\n`)
  }
  if (/^nginx(-debug)?$/.test(command[0] ?? '')) {
    const listed = files.list(scripts)
    const names = listed.ok ? listed.value : []
    if (names.length === 0)
      yield* say(`/docker-entrypoint.sh: No files found in ${scripts}/, skipping configuration`)
    else {
      yield* say(
        `/docker-entrypoint.sh: ${scripts}/ is not empty, will attempt to perform configuration`,
      )
      yield* say(`/docker-entrypoint.sh: Looking for shell scripts in ${scripts}/`)
      for (const name of names) {
        const path = `${scripts}/${name}`
        if (name.endsWith('.envsh')) yield* say(`/docker-entrypoint.sh: Sourcing ${path}`)
        else if (!name.endsWith('.sh')) yield* say(`/docker-entrypoint.sh: Ignoring ${path}`)
        else if (!files.canAccess(path, 1))
          yield* say(`/docker-entrypoint.sh: Ignoring ${path}, not executable`)
        else {
          yield* say(`/docker-entrypoint.sh: Launching ${path}`)
          const own = prepare[name]
          if (own) yield* own(process, say)
          else yield* runChild(process, [path])
        }
      }
      yield* say('/docker-entrypoint.sh: Configuration complete; ready for start up')
    }
    yield* wait(computer.sleep(millis(40)))
  }
  if (command.length === 0) {
    yield* errors.write('/docker-entrypoint.sh: exec: : not found\n')
    return 127
  }
  return yield* goOnAs(process, command)
}

type Step = (process: Process, say: (text: string) => Task<void>) => Task<void>

/**
 * Implementations of the scripts that the image ships in `/docker-entrypoint.d`, keyed by file
 * name.
 */
const prepare: { readonly [script: string]: Step } = {
  *'10-listen-on-ipv6-by-default.sh'({ files }, say) {
    const name = '10-listen-on-ipv6-by-default.sh'
    const read = files.read(site)
    if (!read.ok) yield* say(`${name}: info: ${site.slice(1)} is not a file or does not exist`)
    else if (!files.canAccess(site, writeAccess)) {
      yield* say(`${name}: info: can not modify ${site} (read-only file system?)`)
    } else {
      yield* say(`${name}: info: Getting the checksum of ${site}`)
      const isOwn = read.value.includes('listen  [::]:')
      yield* say(
        `${name}: info: ${isOwn ? `Enabled listen on IPv6 in ${site}` : `${site} differs from the packaged version`}`,
      )
    }
  },
  *'20-envsubst-on-templates.sh'({ files, variables }, say) {
    const listed = files.list(templates)
    if (!listed.ok) return
    for (const name of listed.value) {
      if (!name.endsWith('.template')) continue
      const [from, to] = [
        `${templates}/${name}`,
        `/etc/nginx/conf.d/${name.replace(/\.template$/, '')}`,
      ]
      const read = files.read(from)
      if (!read.ok) continue
      yield* say(`20-envsubst-on-templates.sh: Running envsubst on ${from} to ${to}`)
      // Substitute only the variables that are set in the environment, so that nginx's own
      // variables stay intact.
      const text = read.value.replace(/\$(?:\{(\w+)\}|(\w+))/g, (whole, a: string, b: string) => {
        return variables.get(a ?? b) ?? whole
      })
      files.write(to, text)
    }
  },
  *'30-tune-worker-processes.sh'() {},
}

import type { Task } from '../../../sim/task'
import { decodeBase64 } from '../../../std/base64'
import { type Gap, refusedGap } from '../../../std/gap'
import { errorText } from '../../../userland/files/errno'
import { newLineReader } from '../../../userland/images/servers/lines'
import { reportGap } from '../../../userland/shell/options'
import type { Process } from '../../../userland/shell/process'

/** `gpg --dearmor`, which converts a repository's signing key for apt. */
export function* gpg(process: Process): Task<number> {
  const error = yield* dearmor(process)
  if (error) yield* reportGap(process, error)
  return error ? 2 : 0
}

function* dearmor(process: Process): Task<string | Gap | undefined> {
  const { args, files } = process
  const rest = args.slice(1).filter((arg) => !/^--(batch|dearmor|yes)$/.test(arg))
  const [isValid, path] = /^(?:(?:-o|--output) (\S+))?$/.exec(rest.join(' ')) ?? []
  if (isValid === undefined || !args.includes('--dearmor'))
    return refusedGap(
      'program',
      ['gpg', ...rest.slice(0, 1)].join(' '),
      'Kubarium simulates only --dearmor [-o FILE]',
    )
  const readLine = newLineReader(process.input)
  const lines: string[] = []
  for (let line = yield* readLine(); line !== undefined; line = yield* readLine())
    lines.push(line.trim())
  if (!lines[0]?.startsWith('-----BEGIN PGP')) return 'no valid OpenPGP data found.'
  const bytes = decodeBase64(lines.filter((line) => /^[A-Za-z\d+/]+=*$/.test(line)).join(''))
  if (path === undefined) return void (yield* process.output.write(bytes))
  const written = files.write(path, bytes)
  return written.ok ? undefined : `can't create '${path}': ${errorText(written.error)}`
}

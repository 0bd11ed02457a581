import type { Task } from '../../../sim/task'
import { encodeBase64 } from '../../../std/base64'
import { hashPassword } from '../../codecs/apr1'
import { parseKnownOptions } from '../../shell/options'
import type { Process } from '../../shell/process'

const table = { short: 'bcmnC:r:Dv', refused: 'D v', ignored: 'C r', redundant: 'b m' }

/**
 * Apache's `htpasswd`, in the forms `htpasswd -nb user password` and `htpasswd -bc file user
 * password`.
 */
export function* htpasswd(process: Process): Task<number> {
  const { files, computer } = process
  const options = yield* parseKnownOptions(process, table)
  if (typeof options === 'number') return options
  const positional = [...options.operands]
  const path = options.has('n') ? undefined : positional.shift()
  const [user, password] = positional
  if (user === undefined || password === undefined) {
    yield* process.errors.write(
      'Usage:\n\thtpasswd [-cimB25dpsDv] [-C cost] [-r rounds] passwordfile username\n\thtpasswd -n[imB25dps] [-C cost] [-r rounds] username\n',
    )
    return 2
  }
  const salt = Array.from({ length: 6 }, () => String.fromCharCode(computer.random(256))).join('')
  const line = `${user}:${hashPassword(password, encodeBase64(salt).replaceAll('+', '.'))}\n`
  if (path === undefined) {
    yield* process.print(`${line}\n`)
    return 0
  }
  const before = options.has('c') ? undefined : files.read(path)
  const others = (before?.ok ? before.value : '')
    .split('\n')
    .filter((item) => item !== '' && !item.startsWith(`${user}:`))
  if (!files.write(path, [...others, line].join('\n')).ok) {
    yield* process.errors.write(`htpasswd: cannot create file ${path}\n`)
    return 1
  }
  yield* process.errors.write(`Adding password for user ${user}\n`)
  return 0
}

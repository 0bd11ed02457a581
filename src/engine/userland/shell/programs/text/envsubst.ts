import type { Task } from '../../../../sim/task'
import { bytesOf } from '../../../../std/bytes'
import { parseOptions } from '../../options'
import type { Process } from '../../process'
import { eachLine } from './inputs'

const references = /\$(?:\{[a-z_]\w*\}|[a-z_]\w*)/gi
const nameOf = (reference: string): string => reference.replace(/\W/g, '')

/** GNU gettext's `envsubst`. If an argument lists variables, only those are substituted. */
export function* envsubst(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: '',
    operandsMax: 1,
    usage: '[SHELL-FORMAT]',
  })
  if (typeof options === 'number') return options
  const [format] = options.operands
  const selected = (format?.match(references) ?? []).map(nameOf)
  const substitute = (reference: string) =>
    format === undefined || selected.includes(nameOf(reference))
      ? bytesOf(process.variables.get(nameOf(reference)) ?? '')
      : reference
  yield* eachLine(process, [], (line, isTerminated) =>
    process.write(line.replace(references, substitute) + (isTerminated ? '\n' : '')),
  )
  return 0
}

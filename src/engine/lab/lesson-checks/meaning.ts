// Answers a check's `meaning`: one text for all the ways to write a value.
import { parseCronFields } from '../../api/cron/cron-fields'
import { cronDescriptors } from '../../api/cron/cron-schedule'
import type { Container } from '../../api/generated/core-v1'
import { formatQuantity, parseQuantity } from '../../api/machinery/quantity'
import { formatRequirements, selectorRequirements } from '../../api/machinery/selectors'
import { fieldOf } from '../../std/plain-object'
import { splitWords } from './words'

/** An image's ENTRYPOINT and CMD. Undefined if the image is unknown. */
export type FindImage = (
  name: string,
) => { readonly entrypoint: readonly string[]; readonly cmd: readonly string[] } | undefined

const quantityList = /^(requests|limits|hard|capacity|default|defaultRequest|min|max)$/

/** The type to pass to `meaningOf`. Undefined if the field has only one spelling. */
export function meaningType(value: unknown, field: string, parent: string): string | undefined {
  if (fieldOf(value, 'matchLabels') ?? fieldOf(value, 'matchExpressions')) return 'selector'
  if (typeof value !== 'string' || /^(data|labels|annotations)$/.test(parent)) return undefined
  if (quantityList.test(parent) || /^(sizeLimit|averageValue)$/.test(field)) return 'quantity'
  return field === 'schedule' || field === 'image' ? field : undefined
}

/** A `command` is a container or a probe's `exec`. A value of an unknown type is returned as JSON. */
export function meaningOf(type: string | undefined, value: unknown, findImage?: FindImage): string {
  switch (type) {
    case 'image':
      return String(value).replace(/^(docker\.io\/)?(library\/)?|:latest$/g, '')
    case 'quantity': {
      const parsed = parseQuantity(String(value))
      return parsed.ok ? formatQuantity({ ...parsed.quantity, format: 'DecimalSI' }) : String(value)
    }
    case 'selector':
      return formatRequirements(
        (selectorRequirements(value as object) ?? []).map((one) =>
          one.operator === '=' ? { ...one, operator: 'in' } : one,
        ),
      )
    case 'schedule':
      return expandSchedule(String(value))
    case 'command':
      return JSON.stringify(withoutShell(commandLine(value as Container, findImage)))
    default:
      return JSON.stringify(typeof value === 'string' ? value.trim() : value)
  }
}

function expandSchedule(text: string): string {
  const fields = parseCronFields(String(fieldOf(cronDescriptors, text) ?? text))
  if (typeof fields === 'string') return text
  const lists = Object.values(fields).map(({ values }) => [...values].sort((a, b) => a - b))
  return `${lists.join(' ')} ${fields.days.isStar || fields.weekdays.isStar ? 'and' : 'or'}`
}

function commandLine({ image = '', command, args }: Container, findImage?: FindImage) {
  if (command) return [...command, ...(args ?? [])]
  const { entrypoint = ['ENTRYPOINT'], cmd = [] } = findImage?.(image) ?? {}
  const [program = '-'] = args ?? []
  // An official image's script prepares its own server, and only executes any other program.
  const isPassedOn =
    entrypoint[0]?.endsWith('docker-entrypoint.sh') && program[0] !== '-' && program !== cmd[0]
  return [...(isPassedOn ? [] : entrypoint), ...(args ?? cmd)]
}

/** `/bin/sh -c 'sleep 5'` is `sleep 5`. A script with any other shell syntax keeps its shell. */
function withoutShell([path = '', ...args]: readonly string[]): readonly string[] {
  const program = path.replace(/^(\/usr)?\/bin\//, '')
  if (!/^(ba)?sh$/.test(program) || args[0] !== '-c' || args.length !== 2) return [program, ...args]
  const script = args[1]!.trim()
  if (/^[\w ./:,=+'"-]+$/.test(script)) return withoutShell(splitWords(script))
  return [program, '-c', script.replace(/(?<= )(["'])(\w[\w ./-]*)\1/g, '$2')]
}

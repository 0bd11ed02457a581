// Turns the arguments of the `lab` program into a lab command, by the command's own validators.
import type { Check } from '../../lab/commands/checks'
import type { LabCommand } from '../../lab/commands/commands'
import { checksByType, type ParsedCommand } from '../../lab/commands/parse-command'

export type CommandType = LabCommand['type']

export interface LabArgument {
  readonly name: string
  readonly flag: string
  readonly check: Check
  readonly isRequired: boolean
  readonly isBoolean: boolean
}

/** Reduces `perSecond`, `per-second` and `PerSecond` to one spelling. */
export const normalizeName = (name: string): string => name.replaceAll('-', '').toLowerCase()

export function fieldsOf(type: CommandType): readonly LabArgument[] {
  return Object.entries(checksByType[type]).map(([name, check]) => ({
    name,
    flag: `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`,
    check,
    isRequired: check(undefined) !== undefined,
    isBoolean: check(true) === undefined,
  }))
}

/** The fields that may be given without their flag, in order: the required ones, or the only one. */
export function operandsOf(fields: readonly LabArgument[]): readonly LabArgument[] {
  return fields.length === 1 ? fields : fields.filter(({ isRequired }) => isRequired)
}

export function parseArguments(type: CommandType, args: readonly string[]): ParsedCommand {
  const fields = fieldsOf(type)
  const given = collectValues(fields, args)
  if (typeof given === 'string') return { ok: false, error: given }
  const command: { [field: string]: unknown } = { type }
  for (const field of fields) {
    const texts = given.get(field)
    if (!texts && field.isRequired) {
      const name = field.name === 'machine' ? 'a machine' : field.flag
      return { ok: false, error: `${name} is required` }
    }
    if (!texts) continue
    const value = readingsOf(texts).find((reading) => field.check(reading) === undefined)
    if (value === undefined) return { ok: false, error: `${field.flag} ${field.check(texts[0])}` }
    // `kubectl get -o name` prints `pod/web`, which the command would read as a namespace and a name.
    command[field.name] = field.name === 'pod' ? String(value).replace(/^pod\//, '') : value
  }
  return { ok: true, command: command as LabCommand }
}

/** Returns the texts that were given for each field, or an error message. */
function collectValues(
  fields: readonly LabArgument[],
  args: readonly string[],
): ReadonlyMap<LabArgument, readonly string[]> | string {
  const given = new Map<LabArgument, string[]>()
  const add = (field: LabArgument, text: string) =>
    given.set(field, [...(given.get(field) ?? []), text])
  const operands: string[] = []
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (!arg.startsWith('-')) {
      operands.push(arg)
      continue
    }
    const [, flag = '', attached] = /^([^=]*)(?:=(.*))?$/s.exec(arg) ?? []
    const spelling = flag === '-n' ? 'namespace' : normalizeName(flag)
    const field = fields.find(({ name }) => normalizeName(name) === spelling)
    if (!field) return `unknown flag: ${flag}`
    const isBare = field.isBoolean && rest[0] !== 'true' && rest[0] !== 'false'
    const text = attached ?? (isBare ? 'true' : rest.shift())
    if (text === undefined) return `flag needs an argument: ${flag}`
    add(field, text)
  }
  const open = operandsOf(fields).filter((field) => !given.has(field))
  for (const operand of operands) {
    const field = open.shift() ?? fields.find(({ name }) => name === 'groups')
    if (!field) return `unexpected argument "${operand}"`
    add(field, operand)
  }
  return given
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

/** The values that a flag's texts can stand for: a string, JSON, a list, or a list of lists. */
function readingsOf(texts: readonly string[]): readonly unknown[] {
  const items = texts.flatMap((text) => text.split(','))
  const lists = texts.flatMap((text) => text.split('/')).map((list) => list.split(','))
  const [only = ''] = texts
  const single = texts.length === 1 ? [only, parseJson(only)] : []
  return [...single, items, items.map(parseJson), lists]
}

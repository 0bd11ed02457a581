// The subcommands, help and Tab completion of the `lab` program, derived from the lab commands.
import { checksByType } from '../../lab/commands/parse-command'
import {
  type CommandType,
  fieldsOf,
  type LabArgument,
  normalizeName,
  operandsOf,
} from './arguments'

const useClock = 'a script can\'t control the clock; to let cluster time pass, use "sleep 30"'
const onlyCopy = 'only the copy of a real cluster needs it'

/** The lab commands that the program doesn't offer, each with the reason. */
export const refusals: { readonly [type in CommandType]?: string } = {
  speed: useClock,
  step: useClock,
  awaitStep: useClock,
  beginStep: 'only a lesson can begin a step',
  finishExam: 'use the Finish button instead',
  openPage: 'use "xdg-open URL" instead',
  pressBrowser: "use the browser's buttons instead",
  typeLine: 'type the line here instead',
  awaitLine: 'use "wait" instead',
  closeShell: 'use "exit" instead',
  setImageTag: 'use "docker" instead',
  mapPort: 'use "kubectl port-forward", or kind\'s extraPortMappings',
  addStandIns: onlyCopy,
  addDisks: onlyCopy,
  finishDownload: 'use "curl" or "wget" instead',
  writeDirectory: 'use "mkdir" or "tar" instead',
  writeFile: 'use a redirection instead, such as "cat > FILE"',
}

const allTypes = Object.keys(checksByType) as readonly CommandType[]
const offeredTypes = allTypes.filter((type) => !refusals[type])

/** Undefined if there is no such lab command. */
export const typeNamed = (name: string): CommandType | undefined =>
  allTypes.find((type) => normalizeName(type) === normalizeName(name))

function usageOfField(field: LabArgument, index: number): string {
  const { name, flag, check, isRequired, isBoolean } = field
  if (name === 'machine' && index === 0) return 'MACHINE'
  const usage = isBoolean ? flag : `${flag} ${check.choices?.join('|') ?? '…'}`
  return isRequired ? usage : `[${usage}]`
}

export const usageOf = (type: CommandType): string =>
  ['lab', type, ...fieldsOf(type).map(usageOfField)].join(' ')

/** A command's usage, and what each of its fields accepts. */
export function helpFor(type: CommandType): string {
  const fields = fieldsOf(type).map(({ flag, check }) => `  ${flag} ${check(null)}\n`)
  return `Usage: ${usageOf(type)}\n${fields.join('')}`
}

export const overview = (): string =>
  [
    "lab does what the Kubernetes API can't: it cuts power and links, and sends test traffic.",
    'It is part of Kubarium, not of Kubernetes.',
    '',
    ...offeredTypes.map((type) => `  ${usageOf(type)}`),
    '  lab diagnose',
    '  lab result',
    '  lab gaps',
    '  lab eval CHECK',
    '',
    'Run "lab help COMMAND" for the values that a command accepts.',
    '',
  ].join('\n')

const machineFields = ['machine', 'from', 'to', 'groups']

/** Returns the words that can follow `args` and begin with `prefix`. */
export function completeLab(
  args: readonly string[],
  prefix: string,
  machines: readonly string[],
): readonly string[] {
  return candidatesAfter(args, prefix, machines).filter((word) => word.startsWith(prefix))
}

function candidatesAfter(
  [name, ...args]: readonly string[],
  prefix: string,
  machines: readonly string[],
): readonly string[] {
  if (name === undefined) return [...offeredTypes, 'diagnose', 'result', 'gaps', 'eval', 'help']
  if (name === 'help') return args.length === 0 ? offeredTypes : []
  const type = typeNamed(name)
  if (!type) return []
  const fields = fieldsOf(type)
  const previous = normalizeName(args.at(-1) ?? '')
  const flagged = fields.find(
    ({ name, isBoolean }) => !isBoolean && normalizeName(name) === previous,
  )
  const hasFlags = args.some((arg) => arg.startsWith('-'))
  const field = flagged ?? (hasFlags ? undefined : operandsOf(fields)[args.length])
  if (!field || prefix.startsWith('-')) return fields.map(({ flag }) => flag)
  const names = machineFields.includes(field.name) ? machines : []
  const senders =
    field.name === 'from' && type !== 'cutLink' && type !== 'healLink' ? ['internet'] : []
  return (field.check.choices ?? [...names, ...senders]).filter((word) => !field.check(word))
}

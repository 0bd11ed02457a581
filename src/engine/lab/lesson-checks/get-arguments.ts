// Parses the argument of a check's `get` and `old`, which is that of `kubectl get`.
import { fail } from '../../api/cel/values'
import {
  type FieldTerm,
  parseFieldSelector,
  parseLabelSelector,
  type Requirements,
  type SelectorResult,
} from '../../api/machinery/selectors'
import { splitWords } from './words'

interface Selection {
  /** A resource or category as the author wrote it: `po`, `deployments.apps`, `all`. */
  readonly type: string
  /** Undefined selects all objects of the type. */
  readonly name?: string
}

export interface GetArguments {
  readonly selections: readonly Selection[]
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined
  readonly labels: Requirements
  readonly fields: readonly FieldTerm[]
  /** The field names that lead to the value of `--sort-by`. Undefined without that flag. */
  readonly sortBy: readonly string[] | undefined
  readonly ignoresNotFound: boolean
  readonly showsManagedFields: boolean
}

const shorthands = new Map([
  ['n', 'namespace'],
  ['l', 'selector'],
  ['o', 'output'],
  ['A', 'all-namespaces'],
])
const valueFlags = ['namespace', 'selector', 'field-selector', 'output', 'sort-by']
const booleanFlags = [
  'all-namespaces',
  'ignore-not-found',
  'show-managed-fields',
  // These two change only kubectl's tables.
  'no-headers',
  'show-labels',
]

/** Throws an `ErrorValue` if kubectl would refuse the arguments. */
export function parseGetArguments(text: string): GetArguments {
  const { operands, flags } = parseFlags(text, { values: valueFlags, booleans: booleanFlags })
  const is = (name: string) => flags.has(name) && flags.get(name) !== 'false'
  const selections = selectionsOf(operands)
  const hasNames = selections.some(({ name }) => name !== undefined)
  if (hasNames && (flags.has('selector') || flags.has('field-selector'))) {
    fail('name cannot be provided when a selector is specified')
  }
  if (!['json', 'yaml', 'wide'].includes(flags.get('output') ?? 'json')) {
    fail('the result is always what -o json prints: remove -o, and select fields in CEL')
  }
  return {
    selections,
    namespace: is('all-namespaces') ? undefined : flags.get('namespace') || 'default',
    labels: selectorOf(parseLabelSelector(flags.get('selector') ?? '')),
    fields: selectorOf(parseFieldSelector(flags.get('field-selector') ?? '')),
    sortBy: flags.get('sort-by')?.match(/[^.{}[\]]+/g) ?? undefined,
    ignoresNotFound: is('ignore-not-found'),
    showsManagedFields: is('show-managed-fields'),
  }
}

const selectorOf = <T>(parsed: SelectorResult<T>): T =>
  parsed.ok ? parsed.selector : fail(parsed.error)

/** A repeated flag keeps its last value, except `--as-group`, which has one value per line. */
export function parseFlags(
  text: string,
  known: { readonly values: readonly string[]; readonly booleans: readonly string[] },
): { operands: string[]; flags: Map<string, string> } {
  const words = splitWords(text)
  const operands: string[] = []
  const flags = new Map<string, string>()
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!word.startsWith('-')) {
      operands.push(word)
      continue
    }
    const [, long, short = '', attached] = /^(?:--([^=]*)|-(.?))=?(.+)?$/s.exec(word) ?? []
    const name = long ?? shorthands.get(short) ?? ''
    if (known.booleans.includes(name)) flags.set(name, attached ?? 'true')
    else if (!known.values.includes(name)) fail(`unknown flag: ${word}`)
    else {
      let value = attached ?? words.shift() ?? fail(`flag needs an argument: ${word}`)
      // A check's string is already in quotes, so authors leave those of a set expression out.
      while (name === 'selector' && /^(in|notin)(\(|$)|^\(/.test(words[0] ?? '')) {
        value += ` ${words.shift()}`
      }
      flags.set(
        name,
        name === 'as-group' && flags.has(name) ? `${flags.get(name)}\n${value}` : value,
      )
    }
  }
  return { operands, flags }
}

/** Parses `TYPE[,TYPE…] [NAME…]` or `TYPE/NAME…`. */
function selectionsOf(operands: readonly string[]): Selection[] {
  const [types, ...names] = operands
  if (types === undefined) return fail('you must specify the type of resource to get')
  if (types === 'kubectl' || types === 'get') {
    return fail("write only what follows `kubectl get`, as in get('pods')")
  }
  if (!operands.some((operand) => operand.includes('/'))) {
    return types
      .split(',')
      .flatMap((type) => (names.length > 0 ? names.map((name) => ({ type, name })) : [{ type }]))
  }
  return operands.map((operand) => {
    const [type, name, ...more] = operand.split('/')
    return type && name && more.length === 0
      ? { type, name }
      : fail('arguments in resource/name form must have a single resource and name')
  })
}

import type { Task } from '../../../sim/task'
import { type Bytes, losslessTextOf } from '../../../std/bytes'
import { parseJson } from '../../../std/json'
import type { Flag } from '../../../std/pflag/flags'
import { readAll, readPath } from '../../../userland/shell/streams'
import { isUrl } from '../../kubectl/manifest-url'
import type { HelmCall } from '../call'
import { stringFlag } from '../flags'
import { fetchFile } from '../repository/getter'
import type { Values } from '../templates/values'
import { fileBytesMax } from './archive'
import { assign, parseAssignments, typedValue } from './assignments'
import { mergeMaps } from './coalesce'
import { loadValues } from './decode'
import { HelmError, orPathError, withContext } from './error'

export const valueFlags: readonly Flag[] = [
  stringFlag('values', 'a YAML file or URL with values', { kind: 'strings', short: 'f' }),
  stringFlag('set', 'set values, as in a.b=1,list={x,y}', { kind: 'array' }),
  stringFlag('set-string', 'like --set, but every value is a string', { kind: 'array' }),
  stringFlag('set-file', "set a value to a file's content, as in key=path", { kind: 'array' }),
  stringFlag('set-json', 'set values from JSON, as in key=[1,2]', { kind: 'array' }),
  stringFlag('set-literal', 'set one string, without escapes or lists', { kind: 'array' }),
]

/** The flags in rising precedence, which doesn't depend on their order on the command line. */
const setFlags = [
  ['set-json', 'json'],
  ['set', 'text'],
  ['set-string', 'text'],
  ['set-file', 'text'],
  ['set-literal', 'literal'],
] as const

/** Returns the user's values. Helm's `Options.MergeValues`. */
export function* readValueFlags(call: HelmCall): Task<Values> {
  let values: Values = {}
  for (const path of call.flags.list('values')) {
    const data = yield* readSource(call, path)
    values = withContext(`failed to parse ${path}`, () => mergeMaps(values, loadValues(data)))
  }
  for (const [flag, syntax] of setFlags) {
    const context = `failed parsing --${flag} data`
    for (const text of call.flags.list(flag)) {
      if (syntax === 'json' && text.trimStart().startsWith('{')) {
        const parsed = parseJson(text)
        if (!parsed.ok) throw new HelmError(`${context} JSON: ${text}`)
        values = mergeMaps(values, parsed.value as Values)
        continue
      }
      for (const [path, raw] of withContext(context, () => parseAssignments(text, syntax))) {
        const value = yield* convert(call, flag, raw)
        values = withContext(context, () => assign(values, path, value) as Values)
      }
    }
  }
  return values
}

function* convert(call: HelmCall, flag: string, value: unknown): Task<unknown> {
  if (Array.isArray(value)) {
    const items: unknown[] = []
    for (const item of value) items.push(yield* convert(call, flag, item))
    return items
  }
  if (flag === 'set-file') return losslessTextOf(yield* readSource(call, String(value)))
  return flag === 'set' ? typedValue(String(value)) : value
}

function* readSource(call: HelmCall, path: string): Task<Bytes> {
  if (isUrl(path)) return yield* fetchFile(call, path)
  if (path !== '-') return orPathError(`open ${path}`, yield* readPath(call.env.files, path))
  const data = yield* readAll(call.env.input, fileBytesMax + 1)
  if (data.length <= fileBytesMax) return data
  throw new HelmError(`stdin is larger than the maximum file size ${fileBytesMax}`)
}

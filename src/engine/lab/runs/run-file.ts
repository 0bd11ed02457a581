import { DEPTH_MAX } from '../../std/json'
import { isPlainObject } from '../../std/plain-object'
import {
  anything,
  type Check,
  nonEmptyString,
  optional,
  time,
  validateFields,
} from '../commands/checks'
import { parseSpec } from '../spec/parse-spec'
import type { Build } from './build'
import { validateInput } from './input-checks'
import { outcomeChecks } from './outcome-checks'
import type { RecordedRun, RunInput } from './run'
import { blankUnreadTexts } from './unread-texts'

/** A run as it is stored in a file or a link, with the build that recorded it. */
export interface RunFile extends RecordedRun, Build {
  /**
   * The page's saved state: the note that a shared link's author left, the editor's tabs and the
   * view. The page validates it.
   */
  readonly page?: unknown
}

export type ParsedRun =
  { readonly ok: true; readonly run: RunFile } | { readonly ok: false; readonly error: string }

/**
 * The version of the run file format; see `docs/develop/stored-formats.md`. Each format only adds
 * fields to the one before.
 */
const format = 3
const knownFormats: readonly unknown[] = [1, 2, 3]
/**
 * The nesting limit of a run file: the API server's limit for an object, plus room for the run's
 * enclosing fields.
 */
const depthMax = DEPTH_MAX + 10
/**
 * The longest run: a century. Much beyond that, microseconds since 1970 no longer fit exactly in a
 * number.
 */
const runTimeMax = 100 * 365 * 24 * 3_600_000_000
const runTime: Check = (end) =>
  time(end) ?? ((end as number) > runTimeMax ? 'is over 100 years' : undefined)
/** Messages quote a file's engine and version, so these can't be any text. */
export const buildName: Check = (name) =>
  typeof name === 'string' && /^[\w .+-]{1,64}$/.test(name) ? undefined : 'must be a version'

/** The texts of the editor's tabs that a run file shares. */
function sharedTextsIn({ page }: RunFile): readonly unknown[] {
  const tabs: unknown[] = isPlainObject(page) && Array.isArray(page.texts) ? page.texts : []
  return tabs.filter(isPlainObject).map(({ text }) => text)
}

/** Every run leaves the browser through this function, which blanks its unread texts. */
export function serializeRun(run: RunFile): string {
  const { inputs, objects, state, page, ...head } = blankUnreadTexts(run, sharedTextsIn(run))
  const lines = (items: readonly unknown[]) =>
    `[${items.map((item) => `\n    ${JSON.stringify(item)}`).join(',')}\n  ]`
  const fields = [
    JSON.stringify({ kubarium: 'run', format, ...head }, null, 2).slice(0, -2),
    `"objects": ${lines(objects)}`,
    ...(state ? [`"state": ${JSON.stringify(state)}`] : []),
    ...(page ? [`"page": ${JSON.stringify(page)}`] : []),
    `"inputs": ${lines(inputs)}`,
  ]
  return `${fields.join(',\n  ')}\n}\n`
}

/**
 * Validates a journal's inputs and their order. If `isStrict` is set, an input that this version
 * can't replay makes the whole run invalid. Undefined if the inputs are valid.
 */
function validateInputs(inputs: unknown, end: number, isStrict: boolean): string | undefined {
  if (!Array.isArray(inputs)) return 'inputs must be a list'
  let last = 0
  for (const [position, input] of inputs.entries()) {
    const name = `inputs[${position}]`
    if (!isPlainObject(input)) return `${name} must be an object`
    const { at } = input
    if (typeof at !== 'number' || !Number.isInteger(at) || at < last || at > end) {
      return `${name}.at must be a moment between the input before it and the end`
    }
    const error = isStrict ? validateInput(input, name) : undefined
    if (error) return error
    last = at
  }
  return undefined
}

function isTooDeep(value: unknown): boolean {
  let level: readonly unknown[] = [value]
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > depthMax) return true
    level = level.flatMap((part) =>
      typeof part === 'object' && part !== null ? Object.values(part) : [],
    )
  }
  return false
}

/**
 * Validates a stored run. A run from an engine other than `engine` may have inputs that this
 * version can't replay; restoring it skips and reports them.
 */
export function parseRun(content: string, engine?: string): ParsedRun {
  let value: unknown
  try {
    value = JSON.parse(content)
  } catch {
    return { ok: false, error: 'it is not JSON, or a part of it is missing' }
  }
  return parseRunValue(value, engine)
}

/** Like `parseRun`, for a run that is part of another JSON document. */
export function parseRunValue(value: unknown, engine?: string): ParsedRun {
  if (!isPlainObject(value) || value.kubarium !== 'run') {
    return { ok: false, error: 'it holds no run' }
  }
  if (!knownFormats.includes(value.format)) {
    const supported = `this version reads formats 1 to ${format}`
    return { ok: false, error: `its format is ${JSON.stringify(value.format)}, and ${supported}` }
  }
  if (isTooDeep(value)) return { ok: false, error: `it is nested over ${depthMax} levels deep` }
  const spec = parseSpec(value.spec)
  if (!spec.ok) return spec
  const { kubarium: _, format: __, inputs, ...rest } = value
  const checks = {
    spec: anything,
    time: runTime,
    traceHash: nonEmptyString,
    engine: buildName,
    version: optional(buildName),
    page: anything,
  }
  const isStrict = engine === undefined || engine === rest.engine
  const error =
    validateFields('run', rest, { ...checks, ...outcomeChecks }) ??
    validateInputs(inputs, rest.time as number, isStrict)
  if (error) return { ok: false, error }
  const run = rest as unknown as RunFile
  return {
    ok: true,
    run: { ...run, objects: run.objects ?? [], spec: spec.spec, inputs: inputs as RunInput[] },
  }
}

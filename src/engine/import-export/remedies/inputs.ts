// What a chart or a kustomization needs from its user before it yields any object.
import { formatCommandLine } from '../../std/command-line'
import { joinPath } from '../../std/go-path'
import { baseName, samplesOf } from '../app/paths'
import { valueFor } from './missing-objects'
import { applyRemedy, helmCommands, type IndexedApp, listNames, type Obstacle } from './obstacle'
import { missingSubcharts } from './subcharts'

const missingFile = /loading KV pairs: .* lstat \/(?:root|home\/[^/]+)\/(.+): no such file/
const chartFailure = /execution error at \(([^/]+)\/([^:]+):(\d+):\d+\): (.*)/
const schemaFailure = /following chart\(s\):\s+(\S+):((?:\s+- at .*)+)/
/** Matches a line of a sample that leaves a password empty. Both sed and JavaScript read it. */
const emptySecret = /(PASS|SECRET|KEY|TOKEN)[A-Z_]*=$/m
/** Matches the guard in `(.Values.a | default dict).b`. */
const emptyDefault = /\s*\|\s*default\s+(dict|\(\s*dict\s*\))\s*|\s+(?=\)\.)/g
/** Matches `index .Values.a "b"`. */
const lookup = /\b(?:index|get) \(?([$.\w]+)\)?((?:\s+"\w+")+)/g

/** Whether the rules need `AppState.files` for these errors. */
export const needsFiles = (errors: string): boolean =>
  missingFile.test(errors) || chartFailure.test(errors) || missingSubcharts.test(errors)

type Files = ReadonlyMap<string, string>

export function inputObstacles({ state: { lastApply, files } }: IndexedApp): readonly Obstacle[] {
  if (!lastApply || !files) return []
  const { line, errors } = lastApply
  const [, path] = missingFile.exec(errors) ?? []
  if (path) return [fileObstacle(joinPath(path), line, files)]
  const [, chart] = chartFailure.exec(errors) ?? schemaFailure.exec(errors) ?? []
  const keys = [...requiredKeys(errors, files), ...schemaKeys(errors)].filter(
    (key) => !line.includes(` ${key}=`),
  )
  if (keys.length === 0) return []
  const flags = formatCommandLine(keys.flatMap((key) => ['--set', `${key}=${valueFor(key)}`]))
  const commands = [...(line.match(helmCommands) ?? [])]
  const own = commands.find((one) => one.split(' ').includes(`./${chart}`)) ?? commands.at(-1)
  const changed = line.replace(helmCommands, (one) => (one === own ? `${one} ${flags}` : one))
  return [
    {
      id: `values ${chart} ${keys}`,
      title: `The chart requires a value for ${listNames(keys)}.`,
      detail: 'Helm installs nothing without it. The placeholder is a made-up value.',
      remedy: applyRemedy('Set placeholder', changed),
    },
  ]
}

function fileObstacle(path: string, line: string, files: Files): Obstacle {
  const inHome = (file: string) => `~/${formatCommandLine([file])}`
  const sample = samplesOf(path).find((one) => files.has(one))
  const copy = (from: string) =>
    emptySecret.test(files.get(from) ?? '')
      ? `sed -E 's/${emptySecret.source}/&placeholder/' ${inHome(from)} > ${inHome(path)}`
      : `cp ${inHome(from)} ${inHome(path)}`
  const create = `mkdir -p ${inHome(joinPath(path, '..'))} && touch ${inHome(path)}`
  return {
    id: `file ${path}`,
    title: `The file ${path} doesn't exist.`,
    detail: `A generator of the kustomization reads it. The new file ${sample ? "has the sample's values" : 'is empty'}.`,
    remedy: sample
      ? applyRemedy(`Copy ${baseName(sample)}`, line, [copy(sample)])
      : applyRemedy('Create empty file', line, [create]),
  }
}

/**
 * Finds the argument of the `required` that failed. Helm prints only the author's message, and the
 * position in the outermost template.
 */
function requiredKeys(errors: string, files: Files): readonly string[] {
  const [, , template, lineNumber, message = ''] = chartFailure.exec(errors) ?? []
  if (!template) return []
  const calls = [...files].flatMap(([path, text]) =>
    [...text.matchAll(/\{\{[^{}]*\}\}/g)]
      .filter(([action]) => /\brequired\s+["`($]/.test(action))
      .map(({ 0: action, index }) => {
        const before = text.slice(0, index)
        const isHere =
          path.endsWith(`/${template}`) && `${before.split('\n').length}` === lineNumber
        return {
          action,
          before,
          score: Number(isHere) + 2 * Number(action.includes(`"${message}"`)),
        }
      }),
  )
  const [call] = calls.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)
  // A packed subchart's templates aren't among the files.
  const argument = call
    ? argumentOf(call, message)
    : /(?:\.Values\.)?(\w+(?:\.\w+)+) is required/.exec(message)?.[1]
  // With `dig` or a variable, only the message has the whole path.
  const paths = message.replaceAll('.Values.', '').match(/\w+(\.\w+)+/g) ?? []
  const field = call?.action.match(/\$\w+(\.[\w.]+)/)?.[1]
  const isMeant = (path: string) =>
    argument ? path.startsWith(`${argument}.`) : field && path.endsWith(field)
  const key = paths.find(isMeant) ?? argument
  const keys = key ? [key] : demandedKeys(message)
  const subcharts = [...template.matchAll(/charts\/([^/]+)/g)].map(([, name]) => name)
  return keys.map((one) => (one.startsWith('global.') ? one : [...subcharts, one].join('.')))
}

/** Reads the message of a `fail`, such as `a.user and a.password must be set, or …`. */
function demandedKeys(message: string): readonly string[] {
  const [, subject = ''] =
    /^(.*?) (?:must be (?:set|provided|specified)|are required)\b/.exec(message) ?? []
  const [firstChoice = ''] = subject.replaceAll('.Values.', '').split(/ or |, but | when /)
  return firstChoice.match(/[a-z]\w*(\.\w+)+/g) ?? []
}

/** Undefined unless the argument is a field of `.Values`, directly or through `with`. */
function argumentOf({ action, before }: { action: string; before: string }, message: string) {
  const [head = '', tail = ''] = action
    .replace(emptyDefault, '')
    .replace(lookup, (_, map, keys) => map + keys.replace(/\s+"(\w+)"/g, '.$1'))
    .split(`"${message}"`)
  const fieldsIn = (text: string) => text.replace(/"[^"]*"|\)/g, '').match(/[$\w]*(\.\w+)+/g) ?? []
  const field =
    (/^\s*[|)]/.test(tail) ? undefined : fieldsIn(tail)[0]) ?? fieldsIn(head).at(-1) ?? ''
  const [, scope = ''] = [...before.matchAll(/\{\{-?\s*with ([$.\w]+)/g)].at(-1) ?? []
  return /^[$.\w]*\.Values\.([\w.]+)$/.exec(scope + field)?.[1]
}

/** The values that `values.schema.json` finds missing or empty. */
function schemaKeys(errors: string): readonly string[] {
  const [, , violations = ''] = schemaFailure.exec(errors) ?? []
  const missing = violations.matchAll(/at '(.*?)': (?:missing propert\w+ (.*)|minLength: got 0)/g)
  return [...missing].flatMap(([, at, names = '']) =>
    names.split(', ').map((name) => `${at}/${name}`.match(/[\w-]+/g)?.join('.') ?? ''),
  )
}

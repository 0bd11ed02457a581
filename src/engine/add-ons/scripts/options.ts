// Reads the container's arguments, and the exports of its module.
import { fieldsOf, type ScriptFields } from './values'

export interface ScriptOptions {
  readonly path: string
  /** The file's name without its extension, as a DNS label. */
  readonly name: string
  /** Undefined without `--leader-elect`. */
  readonly lease: string | undefined
  /** Undefined without `--health-probe-bind-address`. */
  readonly probePort: number | undefined
  /** Undefined if the arguments are valid. */
  readonly error: string | undefined
}

const usage =
  'Usage: /controller MODULE.js [--leader-elect] [--leader-election-id=NAME] [--health-probe-bind-address=:PORT]'
const watchedResourcesMax = 50

export function parseOptions(args: readonly string[], workingDir = '/'): ScriptOptions {
  const [file = '', extra] = args.filter((arg) => !arg.startsWith('-'))
  const stem = file.slice(file.lastIndexOf('/') + 1).replace(/\.m?js$/i, '')
  const name =
    stem
      .slice(0, 50)
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-') ?? 'controller'
  let [isElected, lease, unknown] = [false, name, extra]
  let probePort: number | undefined
  for (const arg of args.filter((arg) => arg.startsWith('-'))) {
    const id = /^--?leader-election-id=([a-z\d][a-z\d.-]*)$/.exec(arg)?.[1]
    const port = /^--?health-probe-bind-address=(?:0\.0\.0\.0)?:(\d+)$/.exec(arg)?.[1]
    if (id) lease = id
    else if (port && Number(port) < 2 ** 16) probePort = Number(port)
    else if (/^--?leader-elect(=true|=false)?$/.test(arg)) isElected = !arg.endsWith('false')
    else unknown = arg
  }
  const fault =
    file === '' ? "The container's args name no module" : unknown && `Unknown argument ${unknown}`
  const path = file.startsWith('/') ? file : `${workingDir.replace(/\/$/, '')}/${file}`
  const error = fault && `${fault}. ${usage}`
  return { path, name, lease: isElected ? lease : undefined, probePort, error }
}

/** Returns the names of `for` and `owns`, or what is wrong with the module's exports. */
export function watchedResources({
  watches,
  canReconcile,
}: ScriptFields): readonly string[] | string {
  if (!canReconcile) {
    return 'The module must export a function: export async function reconcile({ namespace, name }, k8s) { … }'
  }
  const { for: main, owns = [], ...rest } = fieldsOf(watches)
  const names = [main].concat(owns)
  if (names.length > watchedResourcesMax)
    return `watches can name at most ${watchedResourcesMax} resources`
  const [unknown] = Object.keys(rest)
  if (unknown === undefined && names.every((name) => typeof name === 'string')) return names
  const fault =
    unknown === undefined
      ? 'The module must export what it watches'
      : `watches has the unknown field "${unknown}". Its form is`
  return `${fault}: export const watches = { for: 'deployments', owns: ['pods'] }`
}

// Finds the earlier step that would have made the file, object or variable that a failed step lacks.
import type { Finding } from './judge'

/** A command, a script or a manifest that the check has come past. */
export interface EarlierStep {
  /** `FILE` or `FILE:LINE`. */
  readonly place: string
  /** Its text, with that of the manifests that it applies. */
  readonly text: string
  readonly finding: Finding
}

export interface Cause {
  readonly step: EarlierStep
  readonly lacks: string
}

/** The messages of real programs that name what is missing. */
const missingNameForms = [
  // Error from server (NotFound): deployments.apps "web" not found
  /"([^"\s]+)" not found/,
  // error: the path "web.yaml" does not exist
  /"([^"\s]+)" does not exist/,
  // cat: notes.txt: No such file or directory
  /([^\s:'"]+)['"]?: [Nn]o such file or directory/,
  // no matches for kind "Certificate" in version "cert-manager.io/v1"
  /(?:no matches for kind|doesn't have a resource type|no context exists with the name:) "([^"\s]+)"/,
  // Error: INSTALLATION FAILED: repo bitnami not found
  /\brepo (\S+) not found/,
  // curl: (6) Could not resolve host: web.shop
  /(?:Could not resolve host: |bad address ')([\w-]+)/,
]
const missingName = new RegExp(missingNameForms.map(({ source }) => source).join('|'), 'g')

/** A line that only uses what it names, as `kubectl get pod web` does. */
const readingLine =
  /^\s*(#|(sudo )?(cd|ls|less|rm|grep|test|\[|echo [^>]*$|cat [^>]*$|(kubectl|k)( -\S+( \S+)?)* (get|describe|logs|exec|delete|wait|rollout|top|auth|scale|set|label|annotate|patch|edit|port-forward)\b[^>]*$))/

/** Undefined if no earlier step is known to make what `text` lacks. `earlier` is in the order of play. */
export function findCause(
  text: string,
  errorOutput: string,
  earlier: readonly EarlierStep[],
): Cause | undefined {
  const names = [...errorOutput.matchAll(missingName)].map((groups) =>
    groups
      .slice(1)
      .join('')
      .replace(/^.*\/(?=.)/, ''),
  )
  const variables = [...text.matchAll(/\$\{?([A-Za-z_]\w*)/g)]
    .map(([, name = '']) => name)
    .filter((name) => !assigns(text, name))
  const candidates = [
    ...variables.map((name) => [`$${name}`, (line: string) => assigns(line, name)] as const),
    ...names.map((name) => [name, (line: string) => makes(line, name)] as const),
  ]
  for (const [lacks, isMaker] of candidates) {
    // If a later step has made it, the earlier one explains nothing.
    const step = earlier.findLast((one) => one.text.split('\n').some(isMaker))
    if (step && didNotRun(step, isMaker)) return { step, lacks }
  }
  return undefined
}

const assigns = (text: string, variable: string): boolean =>
  text.split(/[\s;(]+/).some((word) => word.startsWith(`${variable}=`))

function makes(line: string, name: string): boolean {
  if (readingLine.test(line)) return false
  // A namespace or an input is needed by the line, not made by it.
  const words = line.replace(/(^|\s)(-n|--namespace|-f|--filename|namespace:)[ =]\S+/g, '')
  return words.split(/[^\w.-]+/).some((word) => word.replace(/\.git$/, '') === name)
}

/** Whether the step stopped or was skipped, or else the line that makes it has a refused program. */
function didNotRun({ text, finding }: EarlierStep, isMaker: (line: string) => boolean): boolean {
  const { verdict, errorOutput, gaps } = finding
  if (errorOutput !== undefined || verdict === 'needs-input') return true
  const refused = gaps.filter(({ handling }) => handling === 'refused')
  return text
    .split('\n')
    .some((line) => isMaker(line) && refused.some(({ name }) => line.includes(name)))
}

// Finds the earlier step that would have made the file, object or variable that a failed step lacks.
import type { Finding } from './judge'

/** A command, a script or a manifest that the check has come past. */
export interface EarlierStep {
  /** `FILE` or `FILE:LINE`. */
  readonly place: string
  /** Its text, with that of the manifests that it applies. */
  readonly text: string
  readonly finding: Finding
  /** What it lacked itself, and so can't have been meant to make. */
  readonly lacks?: string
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

/** Only this much of a line is compared with the forms, which take quadratic time. */
const lineLengthMax = 500
/** Each captures the part of a line that names what it makes, and has an example. */
const makerForms = Object.values({
  'kubectl create namespace shop':
    /\b(?:kubectl|k) .*?\b(?:create|run|expose|autoscale|set-context) (.*)/,
  'helm repo add bitnami URL': /\bhelm .*?\b(?:install|repo add|create) (.*)/,
  'git clone URL/shop.git': /\b(?:git clone|mkdir|touch|tee|vim?|nano|wget|curl .*-\w*O\w*) (.*)/,
  'cp a.yaml b.yaml': /\b(?:cp|mv|ln) .* (\S+)\s*$/,
  'kompose convert -o web.yaml': /(?:>| -o| -out| -keyout| --output)[ =]*([^\s&].*)/,
  '  name: web': /^ {1,4}name: (.*)/,
})
/** `vim web.yaml`, which changes a file that may exist. */
const editedFile = /^(?:sudo )?(?:vim?|nano|code) +([^\s+-]\S*)/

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
    if (step && step.lacks !== lacks && didNotRun(step, isMaker)) return { step, lacks }
  }
  return findEdit(text, earlier)
}

const assigns = (text: string, variable: string): boolean =>
  text.split(/[\s;(]+/).some((word) => word.startsWith(`${variable}=`))

function makes(line: string, name: string): boolean {
  if (/^\s*#/.test(line)) return false
  const made = makerForms
    .map((form) => form.exec(line.slice(0, lineLengthMax))?.[1] ?? '')
    .join(' ')
  // A namespace or an input is needed by the line, not made by it.
  const words = made.replace(/(^|\s)(-n|--namespace|-f|--filename|--from-\S+?|--image)[ =]\S+/g, '')
  return words.split(/[^\w.-]+/).some((word) => word.replace(/\.git$/, '') === name)
}

/** Returns the step in which the student edits a file that `text` uses. Undefined if there is none. */
function findEdit(text: string, earlier: readonly EarlierStep[]): Cause | undefined {
  const words = text.split(/[\s=]+/)
  for (const step of earlier.toReversed()) {
    const [, file = ''] = editedFile.exec(step.text) ?? []
    if (file && words.includes(file)) return { step, lacks: `the student's edit of ${file}` }
  }
  return undefined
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

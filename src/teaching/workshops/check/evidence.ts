// Finds the earlier step that would have made the file, object or variable that a failed step lacks.
import { fullKind, kindsIn, objectName } from '../format/manifests'
import { withoutDocument } from '../format/shell-text'
import type { WorkshopFinding } from './judge'

/** A command, a script or a manifest that the check has come past. */
export interface EarlierStep {
  /** `FILE` or `FILE:LINE`. */
  readonly place: string
  /** Its text, with the `objectLines` of the manifests that it applies. */
  readonly text: string
  readonly finding: WorkshopFinding
  /** What it lacked itself, and so can't have been meant to make. */
  readonly lacks?: string
}

export interface LikelyCause {
  readonly step: EarlierStep
  readonly lacks: string
}

/** The messages of real programs that name what is missing. Each has an example. */
const missingForms = Object.values({
  'deployments.apps "web" not found': /(?<kind>\w+)[\w.]* "(?<name>[^"\s]+)" not found/,
  'repo bitnami not found': /\b(?<kind>repo) (?<name>\S+) not found/,
  'no context exists with the name: "dev"':
    /no (?<kind>context) exists with the name: "(?<name>\S+)"/,
  'the path "web.yaml" does not exist': /the path "(?<name>[^"\s]+)" does not exist/,
  'cat: notes.txt: No such file or directory': /(?<name>[^\s:'"]+)['"]?: [Nn]o such file/,
})

/** The commands that make something. Without a kind, each makes files. */
const makerForms: readonly (readonly [form: RegExp, kind?: string])[] = [
  [/\b(?:kubectl|k) .*?\bcreate (?<kind>[a-z]+) (?<names>.*)/],
  [/\b(?:kubectl|k) .*?\brun (?<names>.*)/, 'pod'],
  [/\b(?:kubectl|k) .*?\bexpose (?:.*--name[ =])?(?<names>.*)/, 'service'],
  [/\b(?:kubectl|k) .*?\bset-context (?<names>.*)/, 'context'],
  [/\bhelm repo add (?<names>\S+)/, 'repo'],
  [/\b(?:git clone|helm create|mkdir|touch|tee|wget|curl .*-\w*O\w*) (?<names>.*)/],
  // An editor makes its file, but not that file's directory.
  [/\b(?:vim?|nano) (?:\S*\/)?(?<names>\S+)/],
  [/\b(?:cp|mv|ln) .* (?<names>\S+)\s*$/],
  [/(?:>| -o| -out| -keyout| --output)[ =]*(?<names>[^\s&].*)/],
]
/** Only this much of a line is compared with the forms, which take quadratic time. */
const lineLengthMax = 500
/** `vim web.yaml`, which changes a file that may exist. */
const editedFile = /^(?:sudo )?(?:vim?|nano|code) +([^\s+-]\S*)/

/** Undefined if no earlier step is known to make what `text` lacks. `earlier` is in the order of play. */
export function findCause(
  text: string,
  errorOutput: string,
  earlier: readonly EarlierStep[],
): LikelyCause | undefined {
  const missing = errorOutput
    .split('\n')
    .flatMap((line) => missingForms.map((form) => form.exec(line)?.groups))
    .filter((groups) => groups !== undefined)
    .map(({ kind = 'file', name = '' }) => ({ kind, name: name.replace(/^.*\/(?=.)/, '') }))
  const candidates = [
    ...variablesIn(text).map(
      (name) => [`$${name}`, (line: string) => assigns(line, name)] as const,
    ),
    ...missing.map((one) => [one.name, (line: string) => makes(line, one)] as const),
  ]
  for (const [lacks, isMaker] of candidates) {
    // If a later step has made it, the earlier one explains nothing.
    const step = earlier.findLast((one) => one.text.split('\n').some(isMaker))
    if (step && step.lacks !== lacks && didNotRun(step, isMaker)) return { step, lacks }
  }
  return findEdit(text, earlier)
}

/** Returns the variables that the typing shell expands in a text, unless the text gives them a value. */
export function variablesIn(text: string): readonly string[] {
  const expanded = withoutDocument(text).replace(/"[^"]*"|'[^']*'/g, (quoted) =>
    quoted.startsWith('"') ? quoted : '',
  )
  const uses = expanded.matchAll(/(?<!\\)\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g)
  const bound: readonly string[] = text.match(/(?<=\b(?:for|read|read -r) )\w+/g) ?? []
  const isBound = (name: string) => assigns(text, name) || bound.includes(name)
  return [...new Set([...uses].map(([, bare, braced]) => (bare ?? braced)!))].filter(
    (name) => !isBound(name),
  )
}

const assigns = (text: string, variable: string): boolean =>
  text.split(/[\s;(]+/).some((word) => word.startsWith(`${variable}=`))

function makes(line: string, missing: { readonly kind: string; readonly name: string }): boolean {
  return makerForms.some(([form, defaultKind = 'file']) => {
    const { kind = defaultKind, names } = form.exec(line.slice(0, lineLengthMax))?.groups ?? {}
    if (!names || /^\s*#/.test(line) || fullKind(kind) !== fullKind(missing.kind)) return false
    // A namespace or an input is needed by the line, not made by it.
    const words = names.replace(
      /(^|\s)(-n|--namespace|-f|--filename|--from-\S+?|--image)[ =]\S+/g,
      '',
    )
    return words.split(/[^\w.-]+/).some((word) => word.replace(/\.git$/, '') === missing.name)
  })
}

/** Returns a line for each object of the manifests in a text, as if `kubectl create` made it. */
export const objectLines = (text: string): readonly string[] =>
  text.split(/^---|^(?=apiVersion:)/m).flatMap((document) => {
    const [[kind], name] = [kindsIn(document), objectName(document)]
    return kind && name ? `kubectl create ${kind} ${name}` : []
  })

/** Returns the step in which the student edits a file that `text` uses. Undefined if there is none. */
function findEdit(text: string, earlier: readonly EarlierStep[]): LikelyCause | undefined {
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

// Generates src/engine/terminal-tools/kubectl/interface/data/commands.json from the descriptions and flags in a real
// kubectl's `--help`.
// Usage: node src/tools/generators/record-kubectl.mjs PATH_TO_KUBECTL
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'

const program = process.argv[2]
if (!program) throw new Error('usage: node src/tools/generators/record-kubectl.mjs PATH')

/**
 * The list flags whose values are not split at commas (pflag's `StringArray`). The help output
 * doesn't distinguish them from other list flags.
 */
const stringArrayFlags = new Set(
  `annotation annotations appendarg as-group as-user-extra audience allowlist-entry env exec-env for
  from-literal group option prependarg prune-allowlist resource-name rule serviceaccount user`.split(
    /\s+/,
  ),
)
/** The value of each flag that may be used without a value (pflag's `NoOptDefVal`). */
const noOptionDefaults = { cascade: 'background', 'dry-run': 'unchanged', validate: 'strict' }

/** The `--record` flag, which is hidden from the help output but still widely used. */
const recordFlag = {
  name: 'record',
  kind: 'bool',
  usage: 'Record current kubectl command in the resource annotation.',
  isHidden: true,
  deprecated: '--record will be removed in the future',
}

/** Other flags that are hidden from the help output, by command. */
const hiddenFlags = {
  autoscale: [
    {
      name: 'cpu-percent',
      kind: 'int',
      default: '-1',
      usage: 'The target average CPU utilization over all the pods.',
      isHidden: true,
      deprecated:
        "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
    },
  ],
}

const env = { HOME: '/root', KUBECONFIG: '/dev/null' }
const kubectl = (...args) => execFileSync(program, args, { encoding: 'utf8', env, stdio: 'pipe' })

function takesRecord(commandPath) {
  try {
    kubectl(...commandPath, '--record', '--help')
    return true
  } catch {
    return false
  }
}

/** Returns the text under a heading, up to the next heading. Undefined if the heading is absent. */
function sectionOf(text, heading) {
  const start = text.indexOf(`\n${heading}:\n`)
  if (start < 0) return undefined
  const rest = text.slice(start + heading.length + 3)
  const end = rest.search(/\n\n(?=\S)/)
  return end < 0 ? rest.trimEnd() : rest.slice(0, end)
}

const groupHeading = /^(?:[A-Z][\w() ]*Commands(?: \(\w+\))?):$/

const groups = {}

/** Returns the name and short description of each subcommand that a help text lists. */
function parseSubcommands(text) {
  const found = []
  let isListing = false
  for (const line of text.split('\n')) {
    if (groupHeading.test(line)) isListing = true
    else if (/^\S/.test(line)) isListing = false
    else if (isListing) {
      const entry = /^ {2}([a-z][\w-]*) +(\S.*)$/.exec(line)
      if (entry) found.push([entry[1], entry[2]])
    }
  }
  return found
}

function kindOf(name, printedDefault) {
  if (printedDefault.startsWith('[')) return stringArrayFlags.has(name) ? 'array' : 'strings'
  if (printedDefault === 'true' || printedDefault === 'false') return 'bool'
  if (/^-?\d+$/.test(printedDefault)) return 'int'
  if (printedDefault === '') return 'pairs'
  return /^(\d+m)?\d+m?s$/.test(printedDefault) ? 'duration' : 'string'
}

function parseFlags(text = '') {
  const flags = []
  for (const [, short, name, printedDefault, usage] of text.matchAll(
    /^ {4}(?:-(\w), )?--([\w-]+)=(.*):\n\t(.*)$/gm,
  )) {
    const kind = kindOf(name, printedDefault)
    const defaultValue = printedDefault.replace(/^(['[])(.*)['\]]$/, '$2')
    const isZeroValue = ["''", '', '[]', 'false', '0', '0s'].includes(printedDefault)
    flags.push({
      name,
      ...(short ? { short } : {}),
      kind,
      ...(isZeroValue ? {} : { default: defaultValue }),
      ...(noOptionDefaults[name] ? { bare: noOptionDefaults[name] } : {}),
      usage,
    })
  }
  return flags
}

const commands = {}
const flagsByKey = {}

/**
 * Stores a flag's definition once and returns its key, because most flags appear in many commands.
 * Different flags with the same name get a numeric suffix.
 */
function internFlag(flag) {
  for (let n = 1; ; n++) {
    const name = n === 1 ? flag.name : `${flag.name} ${n}`
    flagsByKey[name] ??= flag
    if (JSON.stringify(flagsByKey[name]) === JSON.stringify(flag)) return name
  }
}

const unindent = (text) => text?.replace(/^ {2}/gm, '')

function record(commandPath, short) {
  const text = kubectl(...commandPath, '--help')
  const path = ['kubectl', ...commandPath].join(' ')
  const long = text.split(/\n\n(?=\S[^\n]*:\n)/)[0].trimEnd()
  const aliases = sectionOf(text, 'Aliases')
    ?.split(', ')
    .filter((alias) => alias !== commandPath.at(-1))
  const examples = unindent(sectionOf(text, 'Examples'))
  const usage = sectionOf(text, 'Usage')
    .trim()
    .slice(path.length + 1)
  const visibleFlags = parseFlags(sectionOf(text, 'Options'))
  const commandHiddenFlags = hiddenFlags[commandPath.join(' ')] ?? []
  const flags = [
    ...visibleFlags,
    ...commandHiddenFlags,
    ...(takesRecord(commandPath) ? [recordFlag] : []),
  ].map(internFlag)
  commands[commandPath.join(' ')] = {
    short,
    ...(long === short ? {} : { long }),
    ...(aliases ? { aliases } : {}),
    ...(examples ? { examples } : {}),
    usage,
    flags,
  }
  for (const [name, about] of parseSubcommands(text)) record([...commandPath, name], about)
}

record([], 'kubectl controls the Kubernetes cluster manager.')
for (const part of kubectl('--help').split('\n\n')) {
  const [heading, ...lines] = part.split('\n')
  if (!/(Commands.*|plugins):$/.test(heading)) continue
  groups[heading.slice(0, -1)] = lines.map((line) => line.trim().split(' ')[0])
}
const options = kubectl('options')
const globalFlags = parseFlags(options.slice(options.indexOf('\n') + 1)).map(internFlag)
const file = new URL(
  '../../engine/terminal-tools/kubectl/interface/data/commands.json',
  import.meta.url,
)
writeFileSync(
  file,
  `${JSON.stringify({ groups, commands, globalFlags, flags: flagsByKey }, null, 1)}\n`,
)

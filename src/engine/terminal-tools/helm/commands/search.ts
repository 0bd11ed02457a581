import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { type Gap, refusedGap } from '../../../std/gap'
import { compareText } from '../../../std/go-text'
import { groupBy } from '../../../std/group-by'
import { compileGoRegexp } from '../../../std/regex/go-regexp'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall, HelmCommand } from '../call'
import { HelmError, withContext } from '../chart/error'
import { messageOf } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { formatTable, outputFlag, printOutput } from '../output'
import { builtInHint } from '../repository/built-in'
import { type ChartVersion, versionMatcher } from '../repository/index-file'
import { versionConstraint, versionFlags } from '../repository/locate'
import { readCachedIndex, readRepositories } from '../repository/repositories'

interface Result extends ChartVersion {
  /** The first field that matches: 0 is the name, and 3 the keywords. Lower ranks first. */
  readonly score: number
}

const resultFlags = [
  outputFlag,
  stringFlag('max-col-width', 'the widest column', { kind: 'int', default: '50' }),
  boolFlag('fail-on-no-result', 'fail if nothing matches'),
]

const repo: HelmCommand = {
  name: 'repo',
  short: 'search the names, descriptions and keywords in the added repositories',
  usage: '[keyword]',
  args: [0],
  flags: [
    ...versionFlags,
    ...resultFlags,
    boolFlag('versions', 'list every version', { short: 'l' }),
    boolFlag('regexp', 'the keyword is a regular expression', { short: 'r' }),
  ],
  *run(call) {
    const { flags } = call
    const matches = yield* searchIndexes(call)
    const shown = flags.is('versions')
      ? matches
      : [...groupBy(matches, ({ name }) => name).values()].flatMap((all) => all.slice(0, 1))
    if (shown.length === 0 && flags.is('fail-on-no-result')) throw new HelmError('no results found')
    const charts = shown.map(({ name, version, appVersion = '', description = '' }) => ({
      name,
      version,
      app_version: appVersion,
      description,
    }))
    const table = formatTable(
      [['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...charts.map(Object.values)],
      flags.number('max-col-width') || undefined,
    )
    yield* printOutput(call, charts, charts.length > 0 ? table : 'No results found\n')
  },
}

/** Returns the matching versions in order, with names of the form `REPOSITORY/CHART`. */
function* searchIndexes(call: HelmCall): Task<Result[]> {
  const repositories = readRepositories(call)
  if (repositories.length === 0) throw new HelmError(`no repositories configured\n${builtInHint}`)
  const findKeyword = keywordFinder(call)
  const isAllowed = withContext('an invalid version/constraint format', () =>
    versionMatcher(versionConstraint(call) || '>0.0.0'),
  )
  const results: Result[] = []
  for (const repository of repositories) {
    try {
      for (const entry of readCachedIndex(call, repository.name).filter(isAllowed)) {
        const name = `${repository.name}/${entry.name}`
        const fields = [entry.name, name, entry.description, entry.keywords?.join(' ')]
        const line = bytesOf(fields.join('\v'))
        const start = findKeyword(line)
        if (start < 0) continue
        results.push({ ...entry, name, score: line.slice(0, start).split('\v').length - 1 })
      }
    } catch (error) {
      yield* call.printError(
        `level=WARN msg="repo is corrupt or missing" repo=${repository.name} error="${messageOf(error)}"`,
      )
    }
  }
  return results.sort((a, b) => a.score - b.score || compareText(a.name, b.name))
}

/** The returned function gives the position of the keyword, or -1. */
function keywordFinder({ args, flags }: HelmCall): (line: string) => number {
  const keyword = args.join(' ')
  const lowercase = bytesOf(keyword).toLowerCase()
  if (!flags.is('regexp')) return (line) => line.toLowerCase().indexOf(lowercase)
  const expression = compileGoRegexp(keyword)
  if (typeof expression === 'string') throw new HelmError(expression)
  return (line) => expression.search(line, 0)?.[0] ?? -1
}

export const hubGap: Gap = {
  ...refusedGap(
    'program',
    'helm search hub',
    `Kubarium only downloads files, and doesn't query Artifact Hub. Search https://artifacthub.io in your browser, then run "helm repo add" and "helm search repo".\n${builtInHint}`,
  ),
  isDisplayOnly: true,
}

const hub: HelmCommand = {
  name: 'hub',
  short: 'search Artifact Hub (not available here)',
  usage: '[KEYWORD]',
  args: [0],
  flags: [...resultFlags, ...defineUnreadFlags({ redundant: 'endpoint= list-repo-url' })],
  run() {
    throw new HelmError(hubGap)
  },
}

export const search: HelmCommand = {
  name: 'search',
  short: 'search for charts',
  commands: [hub, repo],
}

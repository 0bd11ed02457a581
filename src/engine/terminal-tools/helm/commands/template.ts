import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { groupBy } from '../../../std/group-by'
import { pathMatcher } from '../../../std/helm-ignore'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall, HelmCommand } from '../call'
import { assumedCapabilities } from '../chart/capabilities'
import { HelmError } from '../chart/error'
import { type ChartYaml, joinManifests, splitManifests } from '../chart/manifests'
import { RenderError, type RenderedChart, renderChart } from '../chart/render'
import { nameAndChart, nameFlags } from '../chart/render-call'
import { inContext } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { clusterCapabilities, renderWithHost } from '../release/cluster-render'
import { readDryRun } from '../release/flags'
import { releaseNameError } from '../release/name'
import { chartFlags, loadChartAndValues } from '../release/prepare'
import { buildTargets } from '../release/targets'
import { writeFile } from '../repository/files'

export const template: HelmCommand = {
  name: 'template',
  short: "print a chart's manifests without installing them",
  usage: '[NAME] [CHART]',
  examples: 'helm template demo ./web --set replicaCount=3 -s templates/deployment.yaml',
  args: [1],
  flags: [
    ...chartFlags,
    ...nameFlags,
    stringFlag('api-versions', 'add to .Capabilities.APIVersions', { kind: 'strings', short: 'a' }),
    stringFlag('dry-run', 'with "server", read the cluster', { bare: 'unset', default: 'client' }),
    boolFlag('include-crds', 'also print the files in crds/'),
    boolFlag('is-upgrade', 'render as for an upgrade'),
    stringFlag('kube-version', 'the version in .Capabilities.KubeVersion'),
    boolFlag('no-hooks', 'omit hooks'),
    stringFlag('output-dir', 'write a file for each template into this directory'),
    boolFlag('release-name', "append the release's name to --output-dir"),
    stringFlag('show-only', 'print only these templates', { kind: 'array', short: 's' }),
    boolFlag('skip-tests', 'omit test hooks'),
    boolFlag('validate', '', { isHidden: true, deprecated: "use '--dry-run=server' instead" }),
    // Helm accepts the flags of `install` here, without an effect.
    ...defineUnreadFlags({
      redundant: 'atomic create-namespace rollback-on-failure skip-crds timeout= wait',
    }),
  ],
  *run(call) {
    const [name, reference] = nameAndChart(call, 'release-name')
    try {
      yield* printRendered(call, name, yield* render(call, name, reference))
    } catch (error) {
      if (!(error instanceof RenderError)) throw error
      if (!call.flags.is('debug')) {
        throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`)
      }
      if (error.sources.length > 0) yield* printSources(call, error.sources, [])
      throw error
    }
  },
}

function* render(call: HelmCall, name: string, reference: string): Task<RenderedChart> {
  const { flags, namespace } = call
  const assumed = assumedCapabilities(flags.text('kube-version'), flags.list('api-versions'))
  const isOnline = (yield* readDryRun(call)) === 'server' || flags.is('validate')
  const { chart, values } = yield* loadChartAndValues(call, reference)
  const nameError = releaseNameError(name)
  if (nameError) throw new HelmError(`release name check failed: ${nameError}`)
  const options = {
    release: { name, namespace, revision: 1, isUpgrade: flags.is('is-upgrade') },
    capabilities: isOnline ? yield* clusterCapabilities(call) : assumed,
    skipSchemaValidation: flags.is('skip-schema-validation'),
  }
  const rendered = yield* renderWithHost(call, isOnline, (host) =>
    renderChart(chart, values, { ...options, host }),
  )
  const context = 'unable to build kubernetes objects from release manifest'
  if (isOnline) yield* inContext(context, buildTargets(call, rendered.manifest))
  return rendered
}

function* printRendered(call: HelmCall, name: string, rendered: RenderedChart): Task<void> {
  const { flags } = call
  const sources = [...(flags.is('include-crds') ? rendered.crds : []), ...rendered.manifests]
  const hooks = rendered.hooks.filter(
    ({ events }) => !flags.is('no-hooks') && !(flags.is('skip-tests') && events.includes('test')),
  )
  if (!flags.text('output-dir')) return yield* printSources(call, sources, hooks)
  const directory = flags.text('output-dir') + (flags.is('release-name') ? `/${name}` : '')
  const all = [...sources, ...hooks]
  for (const [path, group] of groupBy(all, ({ path }) => path)) {
    writeFile(call.env.files, `${directory}/${path}`, bytesOf(joinManifests(group)))
  }
  yield* call.print(`${all.map(({ path }) => `wrote ${directory}/${path}\n`).join('')}\n`)
}

function* printSources(
  call: HelmCall,
  sources: readonly ChartYaml[],
  hooks: ChartYaml[],
): Task<void> {
  const text = `${joinManifests(sources).trim()}\n${joinManifests(hooks)}`
  const selected = call.flags.list('show-only').flatMap((pattern) => {
    const matches = pathMatcher(pattern)
    const documents = splitManifests(text).filter((document) =>
      matches(/# Source: [^/]+\/(.+)/.exec(document)?.[1] ?? ''),
    )
    if (documents.length === 0) throw new HelmError(`could not find template ${pattern} in chart`)
    return documents.map((document) => `---\n${document}\n`)
  })
  yield* call.print(selected.join('') || text)
}

// Mistakes that a real program would fail on, although its stand-in runs.

import type { Pod } from '../../../api/generated/core-v1'
import { isWithin } from '../../../lab/calls/data-directory'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import { documentRoots } from '../../../lab/calls/web-servers'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { type PodContainer, podContainers } from '../containers/containers'
import { portOf } from '../containers/probes'
import { textVariable, variableSource, variablesIn } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { remark } from '../verdict'

const shellOperator = /^(&&|\|\|?)$/
/** Matches the programs that commonly read a pipe. Before any other word, `|` may be a delimiter. */
const pipeReader =
  /(^|\/)(tee|[ef]?grep|(ba)?sh|jq|awk|sed|cat|cut|sort|head|tail|wc|xargs|tar|gzip|base64|nc|logger|psql|mysql|kubectl|curl|pino-pretty|bunyan)( |$)/
/** Matches the paths that Flask and FastAPI serve without a route. */
const builtInPath = /^\/(static\/|docs|redoc|openapi\.json)/
const probeKinds = ['startup', 'liveness', 'readiness'] as const
/** Matches the programs that hand their arguments to a shell, and scripts, which may. */
const mayRunShell = /(sh|watch|su|eval|entrypoint|parallel)$/

/** Finds a shell operator such as `&&` in a command that no shell runs, and a newline at the end of a password. */
export function standInWarnings(context: DiagnosisContext, pod: Pod): readonly Verdict[] {
  return podContainers(pod)
    .filter(({ spec }) => isStandIn(spec))
    .flatMap((one) => [operatorWarning(context, one), newlineWarning(context, one)])
    .filter((one) => one !== undefined)
}

function operatorWarning(context: DiagnosisContext, { pod, spec, path }: PodContainer) {
  const { command = [], args = [] } = spec
  const words = [...command, ...args]
  const index = words.findIndex((word, at) => isOperator(word, words[at + 1]))
  const [program] = command
  if (!program || index < 0 || words.slice(0, index).some((word) => mayRunShell.test(word)))
    return undefined
  const source = context.podSource(pod, [...path, index < command.length ? 'command' : 'args'])
  return remark({ type: 'noShell', operator: words[index]!, program }, source)
}

/** Whether a word is meant for a shell, and isn't a value. A command follows an operator. */
function isOperator(word: string, next: string | undefined): boolean {
  if (!shellOperator.test(word) || !next || next.startsWith('-')) return false
  return word !== '|' || pipeReader.test(next)
}

function newlineWarning(context: DiagnosisContext, container: PodContainer) {
  const variable = variablesIn(context, container).find(
    ({ key, value, from }) =>
      from?.kind === 'Secret' && textVariable.test(key) && /^.+\n$/.test(value),
  )
  const source = variable && variableSource(context, container, variable)
  return variable && remark({ type: 'trailingNewline', variable: variable.key }, source)
}

/** Finds an HTTP probe that a stand-in passes, although the app's source has no route for its path. */
export function probePathRemark(
  context: DiagnosisContext,
  pod: Pod | undefined,
): Verdict | undefined {
  for (const container of pod ? podContainers(pod) : []) {
    for (const kind of probeKinds) {
      const probe = container.spec[`${kind}Probe`]
      if (!probe?.httpGet || probe.httpGet.host) continue
      const { path = '/' } = probe.httpGet
      const sockets = context.machinery?.openPorts(container.pod)
      const { routes } = sockets?.find(({ port }) => port === portOf(container, probe)) ?? {}
      if (!routes || mayServe(routes, path)) continue
      const workload = context.workloadOf(container.pod).metadata.name
      const field = [...container.path, `${kind}Probe`, 'httpGet', 'path']
      const cause = { type: 'probeWithoutRoute', workload, probe: kind, path, routes } as const
      return remark(cause, context.podSource(container.pod, field))
    }
  }
  return undefined
}

/** Ignores a path's case and final slash, because some frameworks do too, or redirect, which a probe accepts. */
function mayServe(routes: readonly string[], path: string): boolean {
  const normalize = (text: string) =>
    `/${text
      .toLowerCase()
      .replace(/[?#].*/, '')
      .split('/')
      .filter(Boolean)
      .join('/')}`
  const asked = normalize(path)
  return builtInPath.test(asked) || routes.some((route) => normalize(route) === asked)
}

/** Finds a volume that hides the start page or a PHP script of the user's image, in a pod with one container. */
export function hiddenPageRemark(
  context: DiagnosisContext,
  pod: Pod | undefined,
): Verdict | undefined {
  const [container, other] = pod ? podContainers(pod) : []
  if (!pod || !container || other || !isStandIn(container.spec)) return undefined
  const { name, volumeMounts = [] } = container.spec
  for (const [index, { name: volume, mountPath }] of volumeMounts.entries()) {
    const root = documentRoots.find((one) => isWithin(one, mountPath.replace(/\/$/, '')))
    // A ConfigMap is there to replace the pages, and may have another start page.
    const isConfig = pod.spec.volumes?.some((one) => one.name === volume && one.configMap)
    if (!root || isConfig) continue
    const files = context.machinery?.hiddenFiles(pod, name, root) ?? []
    const having = (name: RegExp) =>
      files.find(({ path }) => name.test(path.slice(root.length + 1)))
    const page = having(/^index\.\w+$/) ?? having(/^[^/]+\.php$/)
    const field = [...container.path, 'volumeMounts', index, 'mountPath']
    if (page)
      return remark({ type: 'hiddenPage', volume, page: page.path }, context.podSource(pod, field))
  }
  return undefined
}

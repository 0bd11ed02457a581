// Applies an app to a new cluster, with the remedies that the page's Fix all would run.
import type { Pod } from '#engine/api/generated/core-v1'
import { resourcePath } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import { baseName, isYamlOrJson } from '#engine/import-export/app/paths'
import { findObstacles } from '#engine/import-export/remedies/find-obstacles'
import { FixAll, pollMicros } from '#engine/import-export/remedies/fix-all'
import {
  type AppState,
  hasCrashed,
  IndexedApp,
  type LastApply,
} from '#engine/import-export/remedies/obstacle'
import { inactiveObstacles } from '#engine/import-export/remedies/placeholders'
import { describeRefused } from '#engine/import-export/remedies/refused-objects'
import { emptySubchartObstacles } from '#engine/import-export/remedies/subcharts'
import { textOf } from '#engine/std/bytes'
import { explainOddSpaces } from '#engine/std/odd-spaces'
import type { AppFiles, Installation, NoReport } from '../trial'
import { historyOf, runLine, type TrialHost } from './host'

/** Matches the errors of kubectl and Helm after which part of the files is unread. */
const readError = /error parsing|error converting|error validating|^error: (accumulating|invalid)/m

export async function installApp(
  host: TrialHost,
  { directories, line }: AppFiles,
): Promise<Installation | NoReport> {
  const texts = new Map<string, string>()
  for (const { name: path, files } of directories) {
    for (const { name, data } of files) texts.set(`${path}/${name}`, textOf(data))
    const [result] = await host.lab.command([{ type: 'writeDirectory', path, files }])
    if (result?.ok === false) return { refusal: `${result.error}.` }
  }
  let lastApply = { line, errors: await errorsOf(host, line) }
  // A placeholder can break a chart, whose own message then explains more than the last error.
  const demands = new Set<string>()
  const plan = new FixAll()
  const notes: string[] = []
  while (!readError.test(lastApply.errors)) {
    const state = { ...(await appStateOf(host, lastApply)), files: texts }
    for (const one of lastApply.errors.match(/^.*execution error.*/gm) ?? []) demands.add(one)
    const next = plan.next(state, host.cluster.sim.now)
    if (!next) break
    for (const { title, detail, remedy } of next) {
      notes.push(`${title} ${detail} Remedy: ${remedy?.label}.`)
      for (const one of remedy?.lines ?? []) {
        const errors = await errorsOf(host, one)
        if (remedy?.appliesAgain) lastApply = { line: remedy.appliesAgain, errors }
      }
    }
    await host.runFor(pollMicros)
  }
  const errors = lastApply.errors.trim()
  const isEmpty = host.cluster.actions.userObjects().objects.length === 0
  if (readError.test(errors) || isEmpty) {
    const advice = /execution error|\.Values|schema\(s\)/.test(errors)
      ? ['Pass the values with --set or --values.']
      : []
    const causes = [...demands.add(errors), ...describeOddSpaces(directories, errors)]
    return { refusal: ["The app can't be applied.", ...notes, ...causes, ...advice].join('\n') }
  }
  const app = new IndexedApp(await appStateOf(host, lastApply))
  const inactive = [...inactiveObstacles(app), ...emptySubchartObstacles(app)].filter(
    ({ isMinor }) => !isMinor,
  )
  const remaining = findObstacles(app.state).map(({ title }) => title)
  const refused = [...describeRefused(errors), ...describeOddSpaces(directories, errors)]
  return { past: await historyOf(host), refused, inactive, notes: [...notes, ...remaining] }
}

/** A sentence for each file that the errors name, and whose odd spaces they don't explain. */
function describeOddSpaces(
  directories: AppFiles['directories'],
  errors: string,
): readonly string[] {
  return directories
    .flatMap(({ files }) => files)
    .filter(({ name }) => isYamlOrJson(name) && errors.includes(baseName(name)))
    .flatMap(({ name, data }) => {
      const advice = explainOddSpaces(textOf(data))
      return advice ? `${name}: ${advice}` : []
    })
}

async function errorsOf(host: TrialHost, line: string): Promise<string> {
  const { stderr } = await runLine(host, line)
  return stderr.replace(/^((# )?warning:|level=(warn|info) |[IW]\d{4} ).*\n/gim, '')
}

async function appStateOf({ cluster, transport }: TrialHost, lastApply: LastApply) {
  const objects = cluster.objects()
  const logs = new Map<string, string>()
  for (const pod of objects.filter(({ kind }) => kind === 'Pod') as Pod[]) {
    for (const { name: container, state } of containerStatusesOf(pod)) {
      if (!hasCrashed(pod, container)) continue
      const path = `${resourcePath(PODS, pod.metadata)}/log`
      const query = { container, previous: `${state?.running !== undefined}` }
      const { status, body } = await transport.send<string>({ method: 'GET', path, query })
      if (status === 200) logs.set(`${pod.metadata.uid} ${container}`, String(body))
    }
  }
  const crashLog: AppState['crashLog'] = (pod, name) => logs.get(`${pod.metadata.uid} ${name}`)
  return { spec: cluster.spec, objects, lastApply, crashLog }
}

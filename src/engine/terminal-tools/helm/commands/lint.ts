import { joinPath } from '../../../std/go-path'
import type { UserFiles } from '../../../userland/files/file-system'
import type { HelmCall, HelmCommand } from '../call'
import { unpackArchive } from '../chart/archive'
import { assumedCapabilities } from '../chart/capabilities'
import { readChartDirectory } from '../chart/directory'
import { HelmError, orPathError, withContext } from '../chart/error'
import type { RenderOptions } from '../chart/render'
import { templateHost } from '../chart/render-call'
import { readValueFlags, valueFlags } from '../chart/value-flags'
import { messageOf } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { type LintSubject, lintChart } from '../lint/lint'
import { namesIn } from '../repository/files'

export const lint: HelmCommand = {
  name: 'lint',
  short: 'check a chart for mistakes',
  usage: 'PATH',
  examples: 'helm lint ./web\nhelm lint ./web -f production.yaml --strict',
  args: [1],
  flags: [
    ...valueFlags,
    stringFlag('kube-version', 'the version of Kubernetes to check against'),
    boolFlag('quiet', 'print only warnings and errors'),
    boolFlag('skip-schema-validation', 'ignore values.schema.json'),
    boolFlag('strict', 'fail on warnings too'),
    boolFlag('with-subcharts', 'also check the charts in charts/'),
  ],
  *run(call) {
    const { flags, env } = call
    const log: string[] = []
    const options = renderOptions(call, log)
    const values = yield* readValueFlags(call)
    const paths = flags.is('with-subcharts') ? withSubcharts(env.files, call.args) : call.args
    const failing = flags.is('strict') ? ['WARNING', 'ERROR'] : ['ERROR']
    let failed = 0
    let report = ''
    for (const path of paths) {
      try {
        const findings = [...lintChart(readSubject(env.files, path), values, options)]
        const lines = findings
          .filter(([severity]) => severity !== 'INFO' || !flags.is('quiet'))
          .map(([severity, text]) => `[${severity}] ${text}\n`)
          .join('')
        if (lines || !flags.is('quiet')) report += `==> Linting ${path}\n${lines}\n`
        if (findings.some(([severity]) => failing.includes(severity))) failed += 1
      } catch (error) {
        report += `==> Linting ${path}\nError ${messageOf(error)}\n\n`
        failed += 1
      }
    }
    for (const line of log) yield* call.printError(line)
    yield* call.print(report)
    const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`
    if (failed > 0) throw new HelmError(summary)
    if (report) yield* call.print(`${summary}\n`)
  },
}

function renderOptions(call: HelmCall, log: string[]): RenderOptions {
  return {
    release: { name: 'test-release', namespace: call.namespace, revision: 0, isUpgrade: false },
    capabilities: assumedCapabilities(call.flags.text('kube-version')),
    host: { ...templateHost(call, log), isLint: true },
    skipSchemaValidation: call.flags.is('skip-schema-validation'),
  }
}

const isArchive = (path: string): boolean => /\.(tgz|tar\.gz)$/.test(path)

/** Adds the charts in `charts/`, at any depth. Symbolic links aren't followed. */
function withSubcharts(files: UserFiles, paths: readonly string[]): string[] {
  const isDirectory = (path: string): boolean => {
    const node = files.stat(path, false)
    return node.ok && node.value.type === 'folder'
  }
  return paths.flatMap((path) => {
    const directory = joinPath(path, 'charts')
    const subcharts = (isDirectory(directory) ? namesIn(files, directory) : [])
      .map((name) => `${directory}/${name}`)
      .filter((entry) => isArchive(entry) || isDirectory(entry))
    return [path, ...withSubcharts(files, subcharts)]
  })
}

function readSubject(disk: UserFiles, path: string): LintSubject {
  if (isArchive(path)) {
    const archive = orPathError(`unable to open tarball: open ${path}`, disk.read(path))
    const files = withContext('unable to extract tarball', () => unpackArchive(archive))
    return { path, files, hasTemplates: files.some(({ name }) => name.startsWith('templates/')) }
  }
  const file = joinPath(path, 'Chart.yaml')
  orPathError(`unable to check Chart.yaml file in chart: stat ${file}`, disk.stat(file))
  return {
    path: orPathError(`stat ${path}`, disk.realPath(path)),
    files: readChartDirectory(disk, path),
    hasTemplates: disk.exists(`${path}/templates`),
  }
}

import { joinPath } from '../../../std/go-path'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCommand } from '../call'
import { archiveOf } from '../chart/archive'
import { checkDependencies } from '../chart/dependencies'
import { HelmError, withContext } from '../chart/error'
import { loadChart } from '../chart/load'
import { boolFlag, stringFlag } from '../flags'
import { updateDependencies } from '../repository/dependencies'
import { writeFile } from '../repository/files'
import { getterFlags } from '../repository/getter'
import { archiveName } from '../repository/index-file'
import { parseVersion } from '../templates/semver'

export const packageCommand: HelmCommand = {
  name: 'package',
  short: "pack a chart's directory into a .tgz",
  usage: '[CHART_PATH] [...]',
  examples: 'helm package ./web\nhelm package ./web --version 1.2.0 -d repository',
  args: [0],
  flags: [
    stringFlag('app-version', "replace the chart's appVersion"),
    boolFlag('dependency-update', 'download the dependencies first', { short: 'u' }),
    stringFlag('destination', 'the directory for the archive', { short: 'd', default: '.' }),
    stringFlag('version', "replace the chart's version"),
    ...getterFlags,
    ...defineUnreadFlags({ refused: 'sign', ignored: 'key= keyring= passphrase-file= plain-http' }),
  ],
  *run(call) {
    const { args, flags, env } = call
    if (args.length === 0) throw new HelmError('need at least one argument, the path to the chart')
    const directory = flags.isDefault('destination') ? env.files.cwd : flags.text('destination')
    for (const path of args) {
      if (flags.is('dependency-update')) yield* updateDependencies(call, path)
      const chart = loadChart(env.files, path)
      const metadata = { ...chart.metadata }
      if (flags.text('version')) metadata.version = flags.text('version')
      if (flags.text('app-version')) metadata.appVersion = flags.text('app-version')
      if (!parseVersion(metadata.version)) throw new HelmError('invalid semantic version')
      checkDependencies(chart)
      const file = joinPath(directory, archiveName(metadata))
      const archive = archiveOf({ ...chart, metadata }, env.now())
      withContext('failed to save', () => writeFile(env.files, file, archive))
      yield* call.print(`Successfully packaged chart and saved it to: ${file}\n`)
    }
  },
}

import { buildInfo } from '../build-info'
import type { HelmCommand } from '../call'
import { runTemplates } from '../chart/render'
import { templateHost } from '../chart/render-call'
import { boolFlag, stringFlag } from '../flags'

export const version: HelmCommand = {
  name: 'version',
  short: 'print the version of Helm that Kubarium simulates',
  flags: [
    boolFlag('short', 'print only the version number'),
    stringFlag('template', 'a template, such as {{.Version}}'),
  ],
  *run(call) {
    const text = call.flags.text('template')
    if (text) {
      const template = { name: 'version', text, scope: { ...buildInfo }, basePath: '' }
      yield* call.print(runTemplates([template], templateHost(call)).get(template.name) ?? '')
      return
    }
    const fields = Object.entries(buildInfo).map(([name, value]) => `${name}:"${value}"`)
    yield* call.print(
      call.flags.is('short')
        ? `${buildInfo.Version}+g${buildInfo.GitCommit.slice(0, 7)}\n`
        : `version.BuildInfo{${fields.join(', ')}}\n`,
    )
  },
}

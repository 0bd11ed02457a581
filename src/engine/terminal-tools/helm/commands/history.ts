import type { HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { stringFlag } from '../flags'
import { formatTable, outputFlag, printOutput } from '../output'
import { ansiTime, summaryOf } from '../release/print'
import { notFound, readHistory } from '../release/storage'

const heading = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION']

export const history: HelmCommand = {
  name: 'history',
  aliases: ['hist'],
  short: "list a release's revisions",
  usage: 'RELEASE_NAME',
  args: [1, 1],
  flags: [outputFlag, stringFlag('max', 'how many to list', { kind: 'int', default: '256' })],
  *run(call) {
    const all = yield* readHistory(call, call.args[0] as string)
    if (all.length === 0) throw new HelmError(notFound)
    const entries = all
      .slice(Math.max(0, all.length - call.flags.number('max')))
      .map((release) => ({
        revision: release.version,
        updated: release.info.last_deployed,
        ...summaryOf(release),
        description: release.info.description ?? '',
      }))
    const rows = entries.map((entry) =>
      Object.values({ ...entry, updated: ansiTime(entry.updated) }).map(String),
    )
    yield* printOutput(call, entries, formatTable([heading, ...rows]))
  },
}

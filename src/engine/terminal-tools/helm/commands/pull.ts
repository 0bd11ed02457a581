import { joinPath } from '../../../std/go-path'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCommand } from '../call'
import { unpackArchive } from '../chart/archive'
import { HelmError } from '../chart/error'
import { chartFromFiles } from '../chart/load'
import { boolFlag, stringFlag } from '../flags'
import { writeFile } from '../repository/files'
import { chartPathFlags, downloadChart } from '../repository/locate'

export const pull: HelmCommand = {
  name: 'pull',
  aliases: ['fetch'],
  short: 'download a chart from a repository',
  usage: '[chart URL | repo/chartname] [...]',
  examples: 'helm pull kubarium/web --untar',
  args: [1],
  flags: [
    ...chartPathFlags,
    stringFlag('destination', 'the directory to write to', { short: 'd', default: '.' }),
    boolFlag('untar', 'unpack the chart'),
    stringFlag('untardir', 'the directory to unpack in, below the destination', { default: '.' }),
    ...defineUnreadFlags({ refused: 'prov' }),
  ],
  *run(call) {
    const { files } = call.env
    const destination = call.flags.text('destination')
    const untarDirectory = call.flags.text('untardir')
    for (const reference of call.args) {
      const archive = yield* downloadChart(call, reference)
      if (!call.flags.is('untar')) {
        writeFile(files, joinPath(destination, archive.name), archive.data)
        continue
      }
      const content = unpackArchive(archive.data)
      const base = untarDirectory.startsWith('/') ? '' : destination
      const directory = joinPath(base, untarDirectory, chartFromFiles(content).metadata.name)
      if (files.exists(directory)) {
        throw new HelmError(
          `failed to untar: a file or directory with the name ${directory} already exists`,
        )
      }
      for (const { name, data } of content) writeFile(files, `${directory}/${name}`, data)
    }
  },
}

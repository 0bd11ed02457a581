import { joinPath } from '../../../std/go-path'
import { absolute } from '../../../userland/files/walk'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import { scaffold } from '../bundled'
import type { HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { writeFile } from '../repository/files'

const chartName = /^[a-zA-Z0-9._-]+$/

export const create: HelmCommand = {
  name: 'create',
  short: 'create a directory with a new chart, which runs nginx',
  usage: 'NAME',
  args: [1, 1],
  flags: defineUnreadFlags({ refused: 'starter=' }),
  *run(call) {
    const { files } = call.env
    const [operand = ''] = call.args
    yield* call.print(`Creating ${operand}\n`)
    const directory = joinPath(absolute(files.cwd, operand))
    const name = operand && directory.slice(directory.lastIndexOf('/') + 1)
    if (!chartName.test(name)) {
      throw new HelmError(`chart name must match the regular expression "${chartName.source}"`)
    }
    if (files.exists(directory) && !files.list(directory).ok) {
      throw new HelmError(`file ${directory} already exists and is not a directory`)
    }
    for (const [file, text] of Object.entries(scaffold)) {
      const path = `${directory}/${file}`
      if (files.exists(path)) {
        yield* call.print(`WARNING: File "${path}" already exists. Overwriting.\n`)
      }
      writeFile(files, path, text.replaceAll('<CHARTNAME>', name))
    }
    files.makeDirectory(`${directory}/charts`)
  },
}

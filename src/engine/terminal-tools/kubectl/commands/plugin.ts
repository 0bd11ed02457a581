// `kubectl plugin list`. Mirrors `PluginListOptions.Run` in k8s.io/kubectl.

import { CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import { interfaceOf } from '../interface/interface'

const prefix = /^kubectl-./

/** Lists the files named `kubectl-*` in the directories of `PATH`. */
const list: Command = {
  ...interfaceOf('plugin list'),
  *run(call) {
    const { files, variables } = call.env
    const directories = (variables.get('PATH') ?? '')
      .split(':')
      .filter((directory) => directory !== '')
    const found = [...new Set(directories)].flatMap((directory) => {
      const names = files.list(directory)
      const plugins = names.ok ? names.value.filter((name) => prefix.test(name)) : []
      return plugins.map((name) => (call.flags.is('name-only') ? name : `${directory}/${name}`))
    })
    if (found.length === 0) throw new CliFailure('unable to find any kubectl plugins in your PATH')
    yield* call.print('The following compatible plugins are available:\n\n')
    yield* call.print(found.map((path) => `${path}\n`).join(''))
  },
}

export const plugin: Command = { ...interfaceOf('plugin'), commands: [list] }

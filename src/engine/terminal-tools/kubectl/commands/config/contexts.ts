// The `kubectl config` subcommands for contexts. Mirrors `GetContextsOptions`, `useContextOptions`,
// `setContextOptions` and their siblings in k8s.io/kubectl/pkg/cmd/config.

import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { throwAll } from '../../failure'
import { helpOf } from '../../help'
import { interfaceOf } from '../../interface/interface'
import { TabWriter } from '../../printers/tab-writer'
import { type ConfigFields, ConfigFiles } from './config-files'

/**
 * Returns false if a `config` subcommand has exactly `count` arguments. Otherwise prints its help
 * and throws, except for the `delete-*` subcommands, which don't fail: for those it returns true.
 */
export function* rejectWrongArgCount(call: Call, count: number) {
  const { args, command, path } = call
  if (args.length === count) return false
  yield* call.print(helpOf(command, path))
  if (!command.name.startsWith('delete-')) {
    throw new CliFailure(`Unexpected args: [${args.join(' ')}]`)
  }
  return true
}

export const currentContext: Command = {
  ...interfaceOf('config current-context'),
  *run(call) {
    const { current } = new ConfigFiles(call)
    if (current === '') throw new CliFailure('current-context is not set')
    yield* call.print(`${current}\n`)
  },
}

export const getContexts: Command = {
  ...interfaceOf('config get-contexts'),
  *run(call) {
    const { flags, args } = call
    const output = flags.text('output')
    if (output !== '' && output !== 'name') {
      throw new CliFailure(
        `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
      )
    }
    const files = new ConfigFiles(call)
    const all = files.entries('contexts')
    const requested = args.length > 0 ? args : [...all.keys()]
    const missing = requested.filter((name) => !all.has(name))
    const found = requested.filter((name) => all.has(name))
    if (output === 'name') yield* call.print(found.map((name) => `${name}\n`).join(''))
    else {
      const heading = ['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE']
      const rows = found.map((name) => {
        const { cluster = '', user = '', namespace = '' } = all.get(name) as ConfigFields
        return [name === files.current ? '*' : '', name, cluster, user, namespace].map(String)
      })
      const lines = flags.is('no-headers') ? rows : [heading, ...rows]
      yield* call.print(new TabWriter().text(lines))
    }
    throwAll(missing.map((name) => new CliFailure(`context ${name} not found`)))
  },
}

export const useContext: Command = {
  ...interfaceOf('config use-context'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 1)) return 1
    const [name = ''] = call.args
    const files = new ConfigFiles(call)
    if (!files.entries('contexts').has(name)) {
      throw new CliFailure(`no context exists with the name: "${name}"`)
    }
    files.current = name
    files.save()
    yield* call.print(`Switched to context "${name}".\n`)
    return 0
  },
}

export const setContext: Command = {
  ...interfaceOf('config set-context'),
  *run(call) {
    const { flags, args } = call
    if (args.length > 1) {
      yield* rejectWrongArgCount(call, 1)
      return 1
    }
    const files = new ConfigFiles(call)
    const isCurrent = flags.is('current')
    if (isCurrent && args.length > 0) {
      throw new CliFailure('you cannot specify both a context name and --current')
    }
    if (!isCurrent && !args[0]) {
      throw new CliFailure('you must specify a non-empty context name or --current')
    }
    const name = isCurrent ? files.current : (args[0] as string)
    if (name === '') throw new CliFailure('no current context is set')
    const existing = files.entries('contexts').get(name)
    const providedFlags = ['cluster', 'user', 'namespace'].filter((flag) => flags.has(flag))
    const changed = Object.fromEntries(providedFlags.map((flag) => [flag, flags.text(flag)]))
    files.set('contexts', name, { ...existing, ...changed })
    files.save()
    yield* call.print(`Context "${name}" ${existing ? 'modified' : 'created'}.\n`)
    return 0
  },
}

export const renameContext: Command = {
  ...interfaceOf('config rename-context'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 2)) return 1
    const [name = '', newName = ''] = call.args
    const files = new ConfigFiles(call)
    const contexts = files.entries('contexts')
    const fields = contexts.get(name)
    if (!fields) {
      throw new CliFailure(`cannot rename the context "${name}", it's not in ${files.path}`)
    }
    if (contexts.has(newName)) {
      throw new CliFailure(
        `cannot rename the context "${name}", the context "${newName}" already exists in ${files.path}`,
      )
    }
    files.delete('contexts', name)
    files.set('contexts', newName, fields)
    if (files.current === name) files.current = newName
    files.save()
    yield* call.print(`Context "${name}" renamed to "${newName}".\n`)
    return 0
  },
}

export const deleteContext: Command = {
  ...interfaceOf('config delete-context'),
  *run(call) {
    if (yield* rejectWrongArgCount(call, 1)) return 0
    const [name = ''] = call.args
    const files = new ConfigFiles(call)
    if (!files.entries('contexts').has(name)) {
      throw new CliFailure(`cannot delete context ${name}, not in ${files.path}`)
    }
    if (files.current === name) {
      yield* call.printError(
        'warning: this removed your active context, use "kubectl config use-context" to select a different one',
      )
    }
    files.delete('contexts', name)
    files.save()
    yield* call.print(`deleted context ${name} from ${files.path}\n`)
    return 0
  },
}

// `kubectl get`. Mirrors `GetOptions.Run` in k8s.io/kubectl.

import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { AggregateFailure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { outputOf } from '../../printers/output-format'
import { getObjects } from './objects'
import { getRaw } from './raw'
import { getTables } from './tables'
import { getAndWatch } from './watch'

const noResourceMessage = `Required resource not specified.
Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).`

export const get: Command = {
  ...interfaceOf('get'),
  *run(call) {
    const { flags, args } = call
    if (flags.text('raw')) {
      yield* getRaw(call)
      return 0
    }
    const output = outputOf(call)
    const isTable = output === '' || output === 'wide'
    const isWatch = flags.is('watch') || flags.is('watch-only')
    if (!isWatch && args.length === 0 && !flags.has('filename') && !flags.has('kustomize')) {
      yield* call.printError(
        'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n',
      )
      throw call.usageError(noResourceMessage)
    }
    if (flags.is('show-labels') && !isTable) {
      throw new CliFailure(`--show-labels option cannot be used with ${output} printer`)
    }
    if (flags.is('output-watch-events') && !isWatch) {
      throw new CliFailure(
        '--output-watch-events option can only be used with --watch or --watch-only',
      )
    }
    if (isWatch) return yield* getAndWatch(call, isTable)
    yield* isTable ? getTables(call) : getObjects(call)
    if (call.deferredFailures.length > 0)
      throw new AggregateFailure(call.deferredFailures.splice(0))
    return 0
  },
}

import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { objectsInManifest } from '../manifest'
import { readFileOrStdin } from './files'

/**
 * Runs `kubectl create --raw` or `replace --raw`: sends the first object of a file, unmodified, to
 * an arbitrary API server path.
 */
export function* sendRaw(call: Call, method: 'POST' | 'PUT', files: readonly string[]): Task<void> {
  if (files.length !== 1) throw new CliFailure('--raw can only use a single local file or stdin')
  const [file = ''] = files
  const [manifest] = objectsInManifest(yield* readFileOrStdin(call, file), file)
  const path = call.flags.text('raw')
  const response = yield* call.client.request({ method, path, body: manifest?.object })
  yield* call.print(JSON.stringify(response))
}

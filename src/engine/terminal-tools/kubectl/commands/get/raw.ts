// `kubectl get --raw`. Mirrors `rawhttp.RawGet` in k8s.io/kubectl.

import type { Task } from '../../../../sim/task'
import { parseUrlQuery } from '../../../../std/url-query'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { compactJson } from '../../printers/json'

/**
 * Sends a GET request to the `--raw` path, such as `/healthz`, and prints the response body without
 * formatting.
 */
export function* getRaw(call: Call): Task<void> {
  const { flags, args } = call
  if (args.length > 0) throw new CliFailure('arguments may not be passed when --raw is specified')
  if (flags.is('watch') || flags.is('watch-only') || flags.text('selector')) {
    throw new CliFailure(
      '--raw may not be specified with other flags that filter the server request or alter the output',
    )
  }
  if (flags.text('output')) throw new CliFailure('--raw and --output are mutually exclusive')
  const url = flags.text('raw')
  if (!url.startsWith('/')) {
    throw new CliFailure(`--raw must be a valid URL path: parse "${url}": invalid URI for request`)
  }
  const [path = '', query = ''] = url.split('?')
  const body = yield* call.client.request<unknown>({
    method: 'GET',
    path,
    ...(query ? { query: parseUrlQuery(query) } : {}),
  })
  yield* call.print(typeof body === 'string' ? body : `${compactJson(body)}\n`)
}

// `kubectl api-versions`. Mirrors `APIVersionsOptions.RunAPIVersions` in k8s.io/kubectl.

import { groupVersionOf } from '../../../client/discovery'
import { compareText } from '../../../std/go-text'
import type { Command } from '../call'
import { interfaceOf } from '../interface/interface'

export const apiVersions: Command = {
  ...interfaceOf('api-versions'),
  *run(call) {
    if (call.args.length > 0)
      throw call.usageError(`unexpected arguments: [${call.args.join(' ')}]`)
    const all = new Set((yield* call.client.resources()).map(groupVersionOf))
    const versions = [...all].sort(compareText)
    yield* call.print(versions.map((version) => `${version}\n`).join(''))
  },
}

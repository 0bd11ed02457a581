// `kubectl patch`. Mirrors `PatchOptions.RunPatch` in k8s.io/kubectl.

import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH } from '../../../api/patch/patch'
import type { Task } from '../../../sim/task'
import { goQuote } from '../../../std/go-text'
import { parseYaml } from '../../../std/yaml-text'
import { CliFailure, withPrefix } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { ServerFailure } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { forEachFetched, isLocal } from '../writing/change'
import { readFileOrStdin } from '../writing/files'
import { patchLocally } from '../writing/local-patch'
import { withChangeCause } from '../writing/record'
import { createObjectWriter, objectLocation } from '../writing/writing'

const patchTypes = ['json', 'merge', 'strategic'] as const
type PatchType = (typeof patchTypes)[number]
const mediaTypes = { json: JSON_PATCH, merge: MERGE_PATCH, strategic: STRATEGIC_MERGE_PATCH }

export const patch: Command = {
  ...interfaceOf('patch'),
  *run(call) {
    const { flags, args } = call
    const writer = yield* createObjectWriter(call)
    if (isLocal(call) && args.length > 0) {
      throw new CliFailure('cannot specify --local and server resources')
    }
    const body = yield* readPatch(call)
    const type = parsePatchType(call)
    const printer = new ObjectPrinter(call, { operation: 'patched' })
    const subresource = flags.text('subresource')
    const count = yield* forEachFetched(call, args, function* ({ target, object }) {
      const location = objectLocation(target.namespace, target.name)
      const patchLocation = subresource ? { ...location, subresource } : location
      let changed = object
      if (writer.dryRun === 'client' || isLocal(call)) changed = patchLocally(type, object, body)
      else {
        try {
          changed = yield* writer.patch(target.resource, patchLocation, { type, body })
        } catch (error) {
          if (!(error instanceof ServerFailure) || error.status.code !== 415) throw error
          const kind = `${target.resource.group}/${target.resource.version}, Kind=${target.resource.kind}`
          throw new CliFailure(
            `${mediaTypes[type]} is not supported by ${kind}: ${error.status.message}`,
          )
        }
        const recorded = withChangeCause(call, changed)
        if (recorded !== changed) {
          const { annotations } = recorded.metadata
          const causePatch = { type: 'merge', body: { metadata: { annotations } } } as const
          changed = yield* writer.patch(target.resource, patchLocation, causePatch)
        }
      }
      const isSame = semanticEqual(object, changed)
      yield* printer.print(changed, isSame ? 'patched (no change)' : 'patched')
    })
    if (count === 0) throw new CliFailure('no objects passed to patch')
  },
}

function* readPatch(call: Call): Task<unknown> {
  const { flags } = call
  const [inlinePatch, file] = [flags.text('patch'), flags.text('patch-file')]
  if (inlinePatch && file) throw new CliFailure('cannot specify --patch and --patch-file together')
  if (!inlinePatch && !file) {
    throw new CliFailure(
      'must specify --patch or --patch-file containing the contents of the patch',
    )
  }
  const text = file ? yield* readPatchFile(call, file) : inlinePatch
  const parsed = parseYaml(text)
  if (parsed.ok) return parsed.value
  // A malformed patch that looks like JSON is sent unparsed, so that the error comes from the
  // server.
  if (text.trimStart().startsWith('{') && !isLocal(call)) return text
  throw new CliFailure(`unable to parse ${goQuote(inlinePatch)}: ${parsed.error}`)
}

function readPatchFile(call: Call, path: string): Task<string> {
  return withPrefix('unable to read patch file', readFileOrStdin(call, path))
}

function parsePatchType({ flags }: Call): PatchType {
  const input = flags.text('type')
  const type = patchTypes.find((candidate) => candidate === input.toLowerCase())
  if (type) return type
  throw new CliFailure(`--type must be one of [${patchTypes.join(' ')}], not ${goQuote(input)}`)
}

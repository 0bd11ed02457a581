// `kubectl explain`. Mirrors `ExplainOptions.Run` in k8s.io/kubectl.

import {
  findKind,
  findResource,
  fullName,
  groupVersionOf,
  type ResourceVersionInfo,
} from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { UnprefixedFailure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { formatOpenApiV2Text } from './openapi-v2-text'
import { formatPlainText } from './plain-text'
import { type ExplainSchema, fetchSchemas, type Schemas } from './schema'

const outputFormats = ['plaintext', 'plaintext-openapiv2']

export const explain: Command = {
  ...interfaceOf('explain'),
  *run(call) {
    const { flags, args } = call
    if (args.length === 0) {
      throw new CliFailure(
        'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
      )
    }
    if (args.length > 1) throw new CliFailure('We accept only this format: explain RESOURCE')
    const output = flags.text('output')
    const { resource, path } = yield* parseExplainTarget(
      call,
      (args[0] as string).replace(/\.$/, ''),
    )
    if (!outputFormats.includes(output)) throw new CliFailure(`unrecognized format: ${output}`)
    const schemas = yield* fetchSchemas(call, resource)
    const kind = schemas.ofKind(resource)
    const isRecursive = flags.is('recursive')
    if (output === 'plaintext-openapiv2') {
      const schema = fieldAt(schemas, { kind, path, reportedSegment: 'missing' })
      yield* call.print(formatOpenApiV2Text(schemas, resource, schema, path.at(-1), isRecursive))
      return
    }
    const group = resource.group ? `GROUP:      ${resource.group}\n` : ''
    yield* call.print(`${group}KIND:       ${resource.kind}\nVERSION:    ${resource.version}\n\n`)
    const schema = fieldAt(schemas, { kind, path, reportedSegment: 'last' })
    yield* call.print(formatPlainText(schemas, schema, path.at(-1), isRecursive))
  },
}

interface ExplainTarget {
  readonly resource: ResourceVersionInfo
  readonly path: readonly string[]
}

/**
 * Splits an argument such as `cronjobs.batch.spec.schedule` into an API resource and a field path,
 * honoring `--api-version`.
 */
function* parseExplainTarget(call: Call, arg: string): Task<ExplainTarget> {
  const [type = '', ...path] = arg.split('.')
  const all = yield* call.client.resources()
  const found = findResource(all, type)
  // Upstream `kubectl explain` prints this error without the usual `error:` prefix.
  if (!found) throw new UnprefixedFailure(`the server doesn't have a resource type "${type}"`)
  const version = call.flags.text('api-version')
  if (version === '') {
    const qualified = [found, ...all.filter(({ isPreferred }) => isPreferred)].find(
      (resource) => resource.resource === found.resource && arg.startsWith(fullName(resource)),
    )
    if (!qualified) return { resource: found, path }
    return { resource: qualified, path: arg.slice(fullName(qualified).length).split('.').slice(1) }
  }
  if (version === groupVersionOf(found)) return { resource: found, path }
  const other = findKind(all, version, found.kind)
  if (other) return { resource: other, path }
  const [group, name] = version.includes('/') ? version.split('/') : ['', version]
  throw new CliFailure(`couldn't find resource for "${group}/${name}, Resource=${found.resource}"`)
}

/**
 * Follows a field path from a kind's schema. If the path does not exist, the error names either its
 * last segment or the first missing one, depending on `reportedSegment`.
 */
function fieldAt(
  schemas: Schemas,
  {
    kind,
    path,
    reportedSegment,
  }: {
    readonly kind: ExplainSchema
    readonly path: readonly string[]
    readonly reportedSegment: 'last' | 'missing'
  },
): ExplainSchema {
  let schema = kind
  for (const name of path) {
    const field = schemas.elementOf(schema).properties?.[name]
    if (!field) {
      throw new CliFailure(
        `field "${reportedSegment === 'last' ? path.at(-1) : name}" does not exist`,
      )
    }
    schema = field
  }
  return schema
}

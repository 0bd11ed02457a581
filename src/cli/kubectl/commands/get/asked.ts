import { type ResourceRef, resourcePath } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import type { ApiResource } from '../../discovery'
import { Failure } from '../../failure'
import { nothingNamed, readNames, writtenTargets } from '../../select'

/** One object, or all of a resource, that `get` is for. */
export interface Asked {
  readonly resource: ApiResource
  /** Missing: of the whole cluster. */
  readonly namespace?: string
  /** Missing: all. */
  readonly name?: string
}

export function* askedOf(call: Call): Task<readonly Asked[]> {
  const { flags, args } = call
  const files = flags.list('filename')
  if (files.length > 0 || flags.text('kustomize')) {
    if (args.length > 0) {
      throw new Failure(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      )
    }
    const targets = yield* writtenTargets(call, files)
    return targets.map(({ resource, namespace, name }) => ({
      resource,
      name,
      ...(namespace ? { namespace } : {}),
    }))
  }
  const isEverywhere = flags.is('all-namespaces')
  const named = yield* readNames(call, args)
  if (named.length === 0) throw new Failure(nothingNamed)
  return named.flatMap(({ resource, names }) => {
    const isBound = resource.namespaced && !isEverywhere
    const place = isBound ? { namespace: call.namespace } : {}
    if (!names) {
      if (flags.text('subresource')) {
        throw new Failure('subresource cannot be used when bulk resources are specified')
      }
      return [{ resource, ...place }]
    }
    if (flags.text('selector') || flags.text('field-selector')) {
      throw new Failure('name cannot be provided when a selector is specified')
    }
    if (isEverywhere && resource.namespaced) {
      throw new Failure('a resource cannot be retrieved by name across all namespaces')
    }
    return names.map((name) => ({ resource, name, ...place }))
  })
}

export function pathOf({ flags }: Call, { resource, namespace, name }: Asked): string {
  const subresource = flags.text('subresource')
  return resourcePath(resource, {
    ...(namespace ? { namespace } : {}),
    ...(name ? { name } : {}),
    ...(subresource ? { subresource } : {}),
  })
}

/** `apps/v1, Resource=deployments`: as Go prints it. */
export const resourceText = ({ group, version, resource }: ResourceRef) =>
  `${group}/${version}, Resource=${resource}`

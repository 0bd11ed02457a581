// Resolves the arguments of `kubectl get` into the objects and lists to request. Upstream uses
// `resource.Builder` from k8s.io/cli-runtime.
import { type ResourceRef, resourcePath } from '../../../../api/object'
import type { ResourceVersionInfo } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { manifestTargets, noResourcesMessage, parseResourceArgs } from '../../select'

/** One object, or one list of objects, that `kubectl get` requests. */
export interface GetTarget {
  readonly resource: ResourceVersionInfo
  /**
   * The namespace to read from. Undefined for a cluster-scoped resource and with
   * `--all-namespaces`.
   */
  readonly namespace?: string
  /** The name of the object to get. Undefined to list all objects of the resource. */
  readonly name?: string
}

export function* resolveGetTargets(call: Call): Task<readonly GetTarget[]> {
  const { flags, args } = call
  const files = flags.list('filename')
  if (files.length > 0 || flags.text('kustomize')) {
    if (args.length > 0) {
      throw new CliFailure(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      )
    }
    const targets = yield* manifestTargets(call, files)
    return targets.map(({ resource, namespace, name }) => ({
      resource,
      name,
      ...(namespace ? { namespace } : {}),
    }))
  }
  const isAllNamespaces = flags.is('all-namespaces')
  const named = yield* parseResourceArgs(call, args)
  if (named.length === 0) throw new CliFailure(noResourcesMessage)
  return named.flatMap(({ resource, names }) => {
    const isInNamespace = resource.namespaced && !isAllNamespaces
    const scope = isInNamespace ? { namespace: call.namespace } : {}
    if (!names) {
      if (flags.text('subresource')) {
        throw new CliFailure('subresource cannot be used when bulk resources are specified')
      }
      return [{ resource, ...scope }]
    }
    if (flags.text('selector') || flags.text('field-selector')) {
      throw new CliFailure('name cannot be provided when a selector is specified')
    }
    if (isAllNamespaces && resource.namespaced) {
      throw new CliFailure('a resource cannot be retrieved by name across all namespaces')
    }
    return names.map((name) => ({ resource, name, ...scope }))
  })
}

export function pathOf({ flags }: Call, { resource, namespace, name }: GetTarget): string {
  const subresource = flags.text('subresource')
  return resourcePath(resource, {
    ...(namespace ? { namespace } : {}),
    ...(name ? { name } : {}),
    ...(subresource ? { subresource } : {}),
  })
}

/**
 * Formats a resource as Go's `GroupVersionResource.String` does: `apps/v1, Resource=deployments`.
 */
export const formatGroupVersionResource = ({ group, version, resource }: ResourceRef) =>
  `${group}/${version}, Resource=${resource}`

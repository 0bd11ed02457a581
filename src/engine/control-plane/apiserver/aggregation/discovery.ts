// Adds aggregated API servers to discovery: kube-aggregator's `discoveryManager` and `apisHandler`.
import type { ApiGroup, ApiGroupVersion, ApiResource } from '../../../api/machinery/discovery'
import { compareKubeVersions } from '../../../api/machinery/kube-version'
import { compareText } from '../../../std/go-text'
import { parseJson } from '../../../std/json'

export interface RemoteVersion extends ApiGroupVersion {
  readonly group: string
}

const isStrings = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')

/**
 * Parses an `APIResourceList`, which a user's program may have sent. Undefined if it is malformed.
 * Drops the verb `watch`, because simulated HTTP can't stream.
 */
export function parseResourceList(text: string): readonly ApiResource[] | undefined {
  const parsed = parseJson(text)
  const { resources } = ((parsed.ok && parsed.value) || {}) as { readonly resources?: unknown }
  if (!Array.isArray(resources)) return undefined
  const entries = resources.flatMap((entry): ApiResource[] => {
    const { name, kind, singularName, namespaced, verbs, shortNames, categories } = entry ?? {}
    if (typeof name !== 'string' || typeof kind !== 'string') return []
    return [
      {
        name,
        kind,
        singularName: typeof singularName === 'string' ? singularName : '',
        namespaced: namespaced === true,
        verbs: isStrings(verbs) ? verbs.filter((verb) => verb !== 'watch') : [],
        ...(isStrings(shortNames) && { shortNames }),
        ...(isStrings(categories) && { categories }),
      },
    ]
  })
  return entries
    .filter(({ name }) => !name.includes('/'))
    .map((resource) => {
      const subresources = entries
        .filter(({ name }) => name.startsWith(`${resource.name}/`))
        .map((entry) => ({ ...entry, name: entry.name.slice(resource.name.length + 1) }))
      return subresources.length > 0 ? { ...resource, subresources } : resource
    })
}

/** Adds the remote versions to the groups. Each replaces a local version of the same name. */
export function withRemoteVersions(
  groups: readonly ApiGroup[],
  remote: readonly RemoteVersion[],
): readonly ApiGroup[] {
  const added = remote.map(({ group }) => group).sort(compareText)
  return [...new Set([...groups.map(({ name }) => name), ...added])].map((name) => {
    const found = groups.find((group) => group.name === name)
    const own = remote.filter(({ group }) => group === name)
    if (found && own.length === 0) return found
    const kept = found?.versions.filter((a) => !own.some((b) => a.version === b.version)) ?? []
    const versions = [...kept, ...own].sort((a, b) => compareKubeVersions(a.version, b.version))
    return { name, versions }
  })
}

import type { ClusterRole, PolicyRule } from '../../../api/generated/rbac-v1'
import { selectorMatches } from '../../../api/machinery/selectors'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { apiVersionOf, resourcePath } from '../../../api/object'
import { CLUSTERROLES } from '../../../api/resources'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller } from '../context'

const controllerName = 'clusterrole-aggregation-controller'
const workers = 5

/**
 * Returns the rules of all ClusterRoles that `role` selects, without duplicates, ordered by
 * selector and then by role name.
 */
export function aggregatedRules(
  role: ClusterRole,
  roles: Iterable<ClusterRole>,
): readonly PolicyRule[] {
  const others = [...roles]
    .filter(({ metadata }) => metadata.name !== role.metadata.name)
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
  const rules = new Map<string, PolicyRule>()
  for (const selector of role.aggregationRule?.clusterRoleSelectors ?? []) {
    for (const other of others) {
      if (!selectorMatches(selector, other.metadata.labels)) continue
      for (const rule of other.rules ?? []) {
        const key = ruleKey(rule)
        if (!rules.has(key)) rules.set(key, rule)
      }
    }
  }
  return [...rules.values()]
}

/** Returns a key for deduplication: two rules have the same key only if they are equal. */
function ruleKey(rule: PolicyRule): string {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  return JSON.stringify([verbs, apiGroups, resources, resourceNames, nonResourceURLs])
}

/**
 * Fills each ClusterRole that has an `aggregationRule` with the rules of the roles that it selects.
 * Upstream's `syncClusterRole`.
 */
export const clusterRoleAggregationController: Controller = {
  name: controllerName,
  setup: (context) => {
    const client = context.client(controllerName)
    const roles = context.informer(CLUSTERROLES).store
    const queue = new WorkQueue(context.env)
    const changed = () => {
      for (const { metadata, aggregationRule } of roles.values()) {
        if (aggregationRule) queue.add(metadata.name)
      }
    }
    roles.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed })
    function* sync(name: string): Task<SyncResult> {
      const role = roles.get(name)
      if (!role?.aggregationRule) return synced
      const rules = aggregatedRules(role, roles.values())
      if (semanticEqual(role.rules ?? [], rules)) return synced
      const written = yield* client.request({
        method: 'PATCH',
        path: resourcePath(CLUSTERROLES, { name }),
        contentType: 'application/apply-patch+yaml',
        query: { fieldManager: controllerName, force: 'true' },
        body: {
          apiVersion: apiVersionOf(CLUSTERROLES),
          kind: CLUSTERROLES.kind,
          metadata: { name },
          rules,
        },
      })
      return ignoreNotFound(written)
    }
    return () => startWorkers(context.env, queue, workers, sync)
  },
}

import { useMemo } from 'react'
import type { PolicyRule } from '#engine/api/generated/rbac-v1'
import { findResource } from '#engine/api/machinery/discovery'
import type { KubeObject } from '#engine/api/object'
import { explainDenial, parseAccessDenied, withImplicitGroups } from '#engine/api/rbac/explain'
import { nodeNameOfUser } from '#engine/api/rbac/node-identity'
import { subjectOf } from '../../session/objects/object-path'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { useAll } from '../../session/sources/hooks'
import { showDetails } from '../../session/view/ui-state'
import { actingUserStore } from '../../session/work/acting-user'
import { setDialog } from '../dialog-state'
import type { ForbiddenHelpProps } from './forbidden-help'

/** The rule that a refused request lacks, and the roles and bindings that almost allow it. */
export default function DenialExplanation({ message, groups }: ForbiddenHelpProps) {
  const session = useSession()
  const objects = useAll(session.cluster.policyObjects)
  const request = useMemo(
    () => refusedRequest(session, message, groups),
    [session, message, groups],
  )
  const explanation = useMemo(() => request && explainDenial(objects, request), [objects, request])
  if (!request || !explanation) return null
  const { rule, nearMisses, allowedBy } = explanation
  const { namespace } = request.access
  return (
    <div className="mt-1.5 space-y-1.5 text-[13px] text-ink" data-testid="forbidden-help">
      {allowedBy ? (
        <p>
          <ObjectLink object={allowedBy} /> allows this request now.
        </p>
      ) : (
        <>
          {nodeNameOfUser(request.user) !== undefined && (
            <p>The Node authorizer limits a kubelet to the objects of its own pods.</p>
          )}
          {nearMisses.map(({ object, text }) => (
            <p key={`${subjectOf(object).key} ${text}`}>
              <ObjectLink object={object} /> {text}
            </p>
          ))}
          <p>
            The user needs a role with this rule, bound{' '}
            {namespace ? `in the namespace ${namespace}` : 'by a ClusterRoleBinding'}:
          </p>
          <pre className="rounded-lg bg-grey-soft px-2 py-1 font-mono text-xs whitespace-pre-wrap wrap-anywhere">
            {ruleYaml(rule)}
          </pre>
        </>
      )}
    </div>
  )
}

function refusedRequest(session: Session, message: string, groups: readonly string[] | undefined) {
  const parsed = parseAccessDenied(message)
  if (!parsed) return undefined
  const { actingAs } = actingUserStore(session).getState()
  const actingGroups = actingAs?.user === parsed.user ? actingAs.groups : undefined
  const { access } = parsed
  return {
    user: withImplicitGroups(parsed.user, groups ?? actingGroups),
    access,
    isClusterScoped: findResource(access.group, 'v1', access.resource)?.namespaced === false,
  }
}

function ruleYaml(rule: PolicyRule): string {
  const lines = Object.entries(rule).map(([field, values]) => `${field}: ${JSON.stringify(values)}`)
  return `- ${lines.join('\n  ')}`
}

function ObjectLink({ object }: { readonly object: KubeObject }) {
  const page = usePage()
  const inspect = () => {
    setDialog(page, undefined)
    showDetails(page, subjectOf(object))
  }
  return (
    <button type="button" className="link" title="Show details" onClick={inspect}>
      {object.kind} {object.metadata.name}
    </button>
  )
}

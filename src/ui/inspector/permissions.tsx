// The inspector's sections for ServiceAccounts, roles and bindings.

import { useMemo } from 'react'
import type { ClusterRole, PolicyRule, Subject } from '#engine/api/generated/rbac-v1'
import type { KubeObject } from '#engine/api/object'
import {
  type Binding,
  grantsOf,
  policyOf,
  type RbacPolicy,
  roleOf,
  serviceAccountUser,
  subjectNamespace,
} from '#engine/api/rbac/policy'
import { CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES } from '#engine/api/resources'
import { Button } from '../base/controls/button'
import { useBlindSpot } from '../kinds/cluster/visibility'
import { Explanation } from '../marks/explanation'
import { useCapability } from '../session/capabilities'
import { subjectOf, typedKeyOf } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { useAll } from '../session/sources/hooks'
import { actAs } from '../session/work/acting-user'
import { ExpandableList, Hint, Section, SubjectLink } from './parts'

interface Props<T> {
  readonly object: T
  readonly policy: RbacPolicy
  readonly bindings: readonly Binding[]
}

export function Permissions({ object }: { readonly object: KubeObject }) {
  const objects = useAll(useSession().cluster.policyObjects)
  const all = useMemo(() => {
    const bindings = objects.filter(({ kind }) => kind?.endsWith('RoleBinding')) as Binding[]
    return { policy: policyOf(objects), bindings }
  }, [objects])
  if (object.kind === 'ServiceAccount') return <AccountPermissions object={object} {...all} />
  if (object.kind?.endsWith('Binding'))
    return <BindingDetails object={object as Binding} {...all} />
  return <RoleDetails object={object} {...all} />
}

/** Returns why the page may lack a binding or role that applies. Undefined if it has them all. */
function useRbacBlindSpot(namespace: string | undefined): string | undefined {
  const blindSpots = [
    useBlindSpot(ROLEBINDINGS, namespace),
    useBlindSpot(ROLES, namespace),
    useBlindSpot(CLUSTERROLEBINDINGS),
    useBlindSpot(CLUSTERROLES),
  ]
  return blindSpots.find(Boolean)
}

function AccountPermissions({ object, policy, bindings }: Props<KubeObject>) {
  const blindSpot = useRbacBlindSpot(undefined)
  const user = serviceAccountUser(object.metadata.namespace ?? '', object.metadata.name)
  const namespaces = new Set(bindings.map(({ metadata }) => metadata.namespace ?? ''))
  const own = [...namespaces]
    .flatMap((namespace) => grantsOf(policy, user, namespace))
    .filter(({ binding, subject }) => subject.kind !== 'Group' || !isDefault(binding))
  return (
    <Section title="What it can do">
      <div className="space-y-2.5" data-testid="permissions">
        {own.map(({ binding }) => (
          <div key={typedKeyOf(binding)}>
            <p className="mb-1 text-[13px]">
              <span className="font-semibold">{scopeOf(binding)}</span>, through{' '}
              <Link object={binding} />
            </p>
            <BoundRules policy={policy} binding={binding} />
          </div>
        ))}
        <Hint>
          {blindSpot && `This may be incomplete. ${blindSpot} `}
          <Explanation>
            {!blindSpot && own.length === 0 && 'No binding names this ServiceAccount. '}
          </Explanation>
          By default, every account can read API discovery and review its own access.
        </Hint>
      </div>
    </Section>
  )
}

function RoleDetails({ object, policy, bindings }: Props<ClusterRole>) {
  const key = typedKeyOf(object)
  const blindSpot = useRbacBlindSpot(object.metadata.namespace)
  const users = bindings.filter((binding) => {
    const role = roleOf(policy, binding)
    return role && typedKeyOf(role) === key
  })
  return (
    <>
      <Section title="Rules">
        <Rules rules={object.rules ?? []} />
        {object.aggregationRule && (
          <Hint>A controller collects these rules from the ClusterRoles with matching labels.</Hint>
        )}
      </Section>
      <Section title={blindSpot ? 'Bound by' : `Bound by (${users.length})`}>
        {blindSpot && <Hint>This may be incomplete. {blindSpot}</Hint>}
        {!blindSpot && users.length === 0 && (
          <Explanation>
            <Hint>No binding refers to this role, so it has no effect.</Hint>
          </Explanation>
        )}
        <ExpandableList items={users} what="bindings">
          {(binding) => (
            <li key={typedKeyOf(binding)}>
              <Link object={binding} /> <span className="text-muted">{scopeOf(binding)}</span>
            </li>
          )}
        </ExpandableList>
      </Section>
    </>
  )
}

function BindingDetails({ object: binding, policy }: Props<Binding>) {
  const { subjects = [] } = binding
  const role = roleOf(policy, binding)
  return (
    <>
      <Section title={`Subjects (${subjects.length})`}>
        {subjects.length === 0 && (
          <Explanation>
            <Hint>This binding has no subjects, so it has no effect.</Hint>
          </Explanation>
        )}
        <ExpandableList items={subjects} what="subjects">
          {(subject, index) => <SubjectLine key={index} binding={binding} subject={subject} />}
        </ExpandableList>
      </Section>
      <Section title="What they can do">
        {role && (
          <p className="mb-1 text-[13px]">
            <span className="font-semibold">{scopeOf(binding)}</span>, as in <Link object={role} />
          </p>
        )}
        <BoundRules policy={policy} binding={binding} />
      </Section>
    </>
  )
}

function SubjectLine({
  binding,
  subject,
}: {
  readonly binding: Binding
  readonly subject: Subject
}) {
  const session = useSession()
  const { kind, name } = subject
  const namespace = subjectNamespace({ binding, subject })
  const canImpersonate = useCapability('impersonation')
  const isAccount = kind === 'ServiceAccount'
  const user = isAccount ? serviceAccountUser(namespace, name).user : name
  return (
    <li className="flex items-center justify-between gap-2">
      <span className="min-w-0 wrap-anywhere">
        <span className="text-muted">{kind}</span>{' '}
        <span className="font-medium">{isAccount ? `${namespace}/${name}` : name}</span>
      </span>
      {canImpersonate && kind !== 'Group' && (
        <Button
          className="h-6 shrink-0 px-2 text-xs"
          aria-label={`Act as ${name}`}
          onClick={() => actAs(session, { user, groups: [] })}
        >
          Act as
        </Button>
      )}
    </li>
  )
}

function BoundRules({
  policy,
  binding,
}: {
  readonly policy: RbacPolicy
  readonly binding: Binding
}) {
  const role = roleOf(policy, binding)
  const { kind, name } = binding.roleRef
  const blindSpot = useBlindSpot(kind === 'Role' ? ROLES : CLUSTERROLES, binding.metadata.namespace)
  if (!role && blindSpot) return <Hint>{`What the ${kind} ${name} allows. ${blindSpot}`}</Hint>
  if (!role) return <Hint>{`Nothing, because the ${kind} ${name} doesn't exist.`}</Hint>
  if (!binding.metadata.namespace) return <Rules rules={role.rules ?? []} />
  return (
    <>
      <Rules rules={role.rules?.filter(({ resources }) => resources?.length) ?? []} />
      {kind === 'ClusterRole' && (
        <Explanation>
          <Hint>A RoleBinding grants no cluster-scoped resources.</Hint>
        </Explanation>
      )}
    </>
  )
}

function Rules({ rules }: { readonly rules: readonly PolicyRule[] }) {
  if (rules.length === 0) return <Hint>No rules</Hint>
  return (
    <ExpandableList items={rules} what="rules">
      {(rule, index) => (
        <li
          key={index}
          className="rounded-lg bg-grey-soft px-2 py-1 wrap-anywhere"
          data-testid="permission-rule"
        >
          <span className="font-semibold">{listOrAll(rule.verbs, 'all verbs')}</span> on{' '}
          {targetOf(rule)}
        </li>
      )}
    </ExpandableList>
  )
}

/** Describes what a rule applies to: `deployments named web in apps`. */
function targetOf({ apiGroups = [], resources = [], resourceNames, nonResourceURLs }: PolicyRule) {
  if (nonResourceURLs?.length) return listOrAll(nonResourceURLs, 'all URLs')
  const names = resourceNames?.length ? ` named ${resourceNames.join(', ')}` : ''
  const groups = listOrAll(
    apiGroups.map((group) => group || 'core'),
    'all API groups',
  )
  return (
    <>
      {listOrAll(resources, 'all resources') + names} <span className="text-muted">({groups})</span>
    </>
  )
}

const listOrAll = (values: readonly string[], all: string) =>
  values.includes('*') ? all : values.join(', ')

const scopeOf = ({ metadata: { namespace } }: Binding) =>
  namespace ? `In the namespace ${namespace}` : 'In the whole cluster'

const isDefault = ({ metadata }: Binding) =>
  metadata.labels?.['kubernetes.io/bootstrapping'] === 'rbac-defaults'

function Link({ object }: { readonly object: KubeObject }) {
  return (
    <SubjectLink subject={subjectOf(object)}>
      {object.kind} {object.metadata.name}
    </SubjectLink>
  )
}

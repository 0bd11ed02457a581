// Proposes goals for what Services, policies, configuration and RBAC do, however the learner writes them.
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ConfigMap, Pod, Secret, Service } from '#engine/api/generated/core-v1'
import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { PolicyRule, Role, RoleBinding } from '#engine/api/generated/rbac-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import type { KubeObject } from '#engine/api/object'
import { qualifiedResource, uncoveredRules } from '#engine/api/rbac/coverage'
import { policyOf, roleOf, serviceAccountUser, subjectNamespace } from '#engine/api/rbac/policy'
import { variablesOf } from '#engine/lab/calls/settings'
import { celLiteral, celString } from './cel-text'
import { argsOf } from './generated-names'
import { type Difference, find, type Goal, idOf, manifestIn, type RecordedState } from './recording'

/** A goal that takes the place of the goals for some fields of its object. */
type Effect = Goal & { readonly replaces: RegExp; readonly needsNewPods?: true }

/** Undefined unless the object keeps pods running. */
function templateOf(object: KubeObject): Pod | undefined {
  if (!/^(Pod|Deployment|(Stateful|Daemon|Replica)Set)$/.test(object.kind ?? '')) return undefined
  return ((object as Deployment).spec.template ?? object) as Pod
}

/** Undefined if the object has no new effect that a check can read. */
export function effectOf(object: KubeObject, difference: Difference): Effect | undefined {
  if (templateOf(object)) return variablesEffect(object, difference)
  const [old, now] = [difference.before, difference.after].map((snapshot) => {
    const own = find(snapshot, idOf(object))
    if (own?.kind === 'Service') return serviceEffect(own as Service, snapshot)
    if (own?.kind === 'NetworkPolicy') return policyEffect(own, snapshot)
    return /^(Cluster)?Role$/.test(own?.kind ?? '') ? roleEffect(own as Role) : undefined
  })
  return old?.check === now?.check ? undefined : now
}

/** Policies add up, so the goal is about all those of the namespace. */
function policyEffect({ metadata: { namespace } }: KubeObject, { objects }: RecordedState): Effect {
  const specs = objects
    .filter(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.namespace === namespace)
    .map((policy) => (policy as NetworkPolicy).spec)
  return {
    sentence: `The NetworkPolicies in ${namespace} allow the required connections, and no others`,
    check: `connectsLike('${namespace}', ${celLiteral(specs)})`,
    unchecked: 'how the rules are written. Give their pods and ports in the task',
    replaces: /^spec/,
  }
}

function serviceEffect(service: Service, snapshot: RecordedState): Effect | undefined {
  const { ports = [], type } = service.spec
  const backends = snapshot.objects.filter((other) =>
    serviceSelects(service, { ...other.metadata, labels: templateOf(other)?.metadata.labels }),
  )
  if (backends.length === 0) return undefined
  const args = celString(argsOf(service))
  const names = backends.map(({ metadata }) => metadata.name).sort()
  const declared = backends
    .flatMap((backend) => templateOf(backend)!.spec.containers)
    .flatMap(({ ports = [] }) => ports)
  const portChecks = ports.map(({ port, protocol, targetPort }, index) => {
    const named = declared.find(
      ({ name, containerPort }) => name && [name, containerPort].includes(targetPort!),
    )
    const targets = celLiteral(named ? [named.containerPort, named.name] : [targetPort])
    const isNamed = `workloads(${args}).all(w, w.template.spec.containers.exists(c, c.ports.exists(x, x.name == p.targetPort && x.containerPort in ${targets})))`
    const chosen = (manifestIn(snapshot, service) as Service | undefined)?.spec.ports?.[index]
      ?.nodePort
    return `get(${args}).spec.ports.exists(p, p.port == ${port} && p.protocol == '${protocol}' && (p.targetPort in ${targets} || ${isNamed})${chosen ? ` && p.nodePort == ${chosen}` : ''})`
  })
  return {
    sentence: `The ${type} Service ${service.metadata.name} leads to the pods of ${names.join(', ')}${ports.map(({ port }) => ` on port ${port}`).join(' and')}`,
    check: [
      `get(${args}).spec.type == '${type}'`,
      ...portChecks,
      `sets.equivalent(workloads(${args}).map(w, w.name), ${celLiteral(names)})`,
      `workloads(${args}).all(w, w.pods != [] && (w.isDurable || w.kind == 'Pod'))`,
    ].join(' && '),
    unchecked: 'further ports, NetworkPolicies, or what the pods respond',
    replaces: /^(ports|selector|type)\b/,
  }
}

/** The variables that new pods would get from ConfigMaps and Secrets. */
function configuredVariables(snapshot: RecordedState, id: string) {
  const object = find(snapshot, id)
  if (!object) return []
  const [template, { namespace = '' }] = [templateOf(object)!, object.metadata]
  const configMap = (name: string) => find(snapshot, `ConfigMap/${namespace}/${name}`) as ConfigMap
  const secret = (name: string) => find(snapshot, `Secret/${namespace}/${name}`) as Secret
  return template.spec.containers
    .flatMap((container) => [
      ...variablesOf({ ...template, namespace, container, configMap, secret }).values(),
    ])
    .filter(({ from }) => from)
}

function variablesEffect(object: KubeObject, { before, after }: Difference): Effect | undefined {
  const old = configuredVariables(before, idOf(object))
  const all = configuredVariables(after, idOf(object))
  const changed = all.filter(
    ({ key, value }) => !old.some((one) => one.key === key && one.value === value),
  )
  // An earlier step may have changed the values, and this one only have replaced the pods.
  const variables = changed.length > 0 ? changed : all
  if (variables.length === 0) return undefined
  const args = celString(argsOf(object))
  const checks = variables.flatMap(({ key, value, from }) => {
    const [source, name] = [from!.kind === 'Secret' ? 'secret' : 'configMap', celString(from!.name)]
    return [
      `printenv(${args}, ${celString(key)}) == ${celLiteral([value])}`,
      `workloads(${args})[0].template.spec.containers.exists(c, c.envFrom.exists(e, e.${source}Ref.name == ${name}) || c.env.exists(e, e.valueFrom.${source}KeyRef.name == ${name}))`,
    ]
  })
  return {
    sentence: `The running pods of ${object.metadata.name} have the current ${variables.map(({ key, from }) => `${key} from ${from!.name}`).join(', ')}`,
    check: [...new Set(checks)].join(' && '),
    unchecked: 'other variables, or how the pods were replaced',
    replaces: new RegExp(
      `^(envFrom|env\\.(${variables.map(({ key }) => key.replace(/\W/g, '\\$&')).join('|')})\\.valueFrom)`,
    ),
    needsNewPods: true,
  }
}

/** The single permissions of a role. Undefined if it is unknown, or has rules for URLs. */
const permissionsOf = (role: Role | undefined) =>
  role?.rules?.every(({ resources }) => resources) ? uncoveredRules([], role.rules) : undefined
const listOf = (permissions: readonly PolicyRule[]): string =>
  permissions
    .map((one) => [one.verbs, qualifiedResource(one), one.resourceNames ?? []].flat().join(' '))
    .join(', ')
const celPermissions = (permissions: readonly PolicyRule[]): string =>
  celLiteral(
    permissions.map((one) =>
      [one.verbs, one.apiGroups, one.resources, one.resourceNames].join(':'),
    ),
  )

function roleEffect(role: Role): Effect | undefined {
  const permissions = permissionsOf(role)
  const granted = `get(${celString(argsOf(role))}).rules.map(r, r.verbs.map(v, r.apiGroups.map(g, r.resources.map(s, r.?resourceNames.orValue(['']).map(n, [v, g, s, n].join(':')))))).flatten(4)`
  return (
    permissions && {
      sentence: `${role.kind} ${role.metadata.name} allows exactly: ${listOf(permissions)}`,
      check: `sets.equivalent(${granted}, ${celPermissions(permissions)})`,
      unchecked: 'which accounts have the role',
      replaces: /^rules/,
    }
  )
}

/** For each subject of each binding, a test of whether the binding grants `r` of `newRights()`. */
function grantsIn({ objects }: RecordedState) {
  const policy = policyOf(objects)
  const bindings = objects.filter(({ kind = '' }) =>
    /^(Cluster)?RoleBinding$/.test(kind),
  ) as RoleBinding[]
  return bindings.flatMap((binding) => {
    const { subjects = [], roleRef, metadata } = binding
    const permissions = permissionsOf(roleOf(policy, binding))
    if (!permissions && roleRef.kind === 'Role') return []
    const isInRole = permissions
      ? `[r.verb, r.group, r.resource, r.name].join(':') in ${celPermissions(permissions)}`
      : `get(${celString(`clusterrole/${roleRef.name}`)}).rules.exists(x, r.verb in x.verbs && (r.resource in x.resources || r.resource in x.nonResourceURLs))`
    return subjects.map((subject) => {
      const { kind, name } = subject
      const account = serviceAccountUser(subjectNamespace({ binding, subject }), name).user
      const user = kind === 'User' ? name : kind === 'Group' ? `group:${name}` : account
      return {
        sentence: `${name} may ${permissions ? listOf(permissions) : `use the role ${roleRef.name}`} in ${metadata.namespace ?? 'all namespaces'}`,
        test: `r.subject == ${celString(user)} && r.namespace == '${metadata.namespace ?? ''}' && ${isInRole}`,
        ids: (permissions ?? [roleRef]).map((one) =>
          JSON.stringify([user, metadata.namespace, one]),
        ),
      }
    })
  })
}

/** One goal for all the rights that a step grants. */
export function rightsGoals({ before, after }: Difference): readonly Goal[] {
  const old = new Set(grantsIn(before).flatMap(({ ids }) => ids))
  const grants = grantsIn(after).filter(({ ids }) => ids.some((id) => !old.has(id)))
  if (grants.length === 0) return []
  const sentence = `${grants.map(({ sentence }) => sentence).join('; ')}, and no account has gained more`
  const check = `newRights() != [] && newRights().all(r, ${grants.map(({ test }) => test).join(' || ')})`
  return [
    {
      sentence,
      check,
      unchecked: "older rights, or missing ones. Keep the role's and the binding's goals for those",
    },
  ]
}

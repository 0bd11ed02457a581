// Answers a check's `policiesAllow` with the API server's evaluator for ValidatingAdmissionPolicies.
import { validateWithPolicies } from '../../api/cel/admission/validating'
import { fail } from '../../api/cel/values'
import type { AdmissionAttributes } from '../../api/kinds/admission/attributes'
import type { AdmissionContext } from '../../api/kinds/admission/context'
import type { KubeObject, ResourceRef } from '../../api/object'
import { authorizeByPolicy } from '../../api/rbac/policy'
import { VALIDATINGPOLICIES, VALIDATINGPOLICYBINDINGS } from '../../api/resources'
import { builtInResources } from '../../control-plane/apiserver/resources'
import { parseYaml } from '../../std/yaml-text'
import { objectsOf } from './get-objects'
import { readPolicy } from './rights'
import type { ListKeys } from './stored-resources'

const resourceOfKind = (apiVersion?: string, kind?: string) =>
  builtInResources.find((each) => each.apiVersion === apiVersion && each.kind === kind)

/** Whether an ordinary user could create the manifest's object, as written, without defaults. */
export function policiesAllow(manifest: string, list: ListKeys): boolean {
  const parsed = parseYaml(manifest)
  const object = (parsed.ok ? (parsed.value ?? {}) : fail(parsed.error)) as KubeObject
  const resource = resourceOfKind(object.apiVersion, object.kind)
  if (!resource || !object.metadata) return fail('the manifest needs a built-in kind and metadata')
  const attributes: AdmissionAttributes = {
    operation: 'CREATE',
    resource,
    subresource: '',
    kind: { group: resource.group, version: resource.version, kind: resource.kind },
    namespace: resource.namespaced ? (object.metadata.namespace ?? 'default') : '',
    name: object.metadata.name ?? '',
    object,
    oldObject: undefined,
    options: {},
    dryRun: false,
    user: { user: 'user', groups: ['system:authenticated'] },
  }
  const context = storedContext(list)
  const policies = context.list(VALIDATINGPOLICIES)
  const bindings = context.list(VALIDATINGPOLICYBINDINGS)
  const result = validateWithPolicies({ policies, bindings }, attributes, context).next()
  return result.done === true && result.value.ok
}

/** Returns the part of the context that validating policies use. It reads etcd and never waits. */
function storedContext(keys: ListKeys): AdmissionContext {
  const list = <T extends KubeObject>({ resource }: ResourceRef<T>, namespace?: string) =>
    objectsOf<T>(`${resource} ${namespace ? `-n ${namespace}` : '-A'}`, keys)
  const context: Partial<AdmissionContext> = {
    list,
    get: (resource, namespace, name) =>
      list(resource, namespace).find(({ metadata }) => metadata.name === name),
    resourceOfKind,
    equivalentResources: () => [],
    // biome-ignore lint/correctness/useYield: Built-in kinds need no conversion webhook.
    *fromStored(object) {
      return { ok: true, object }
    },
    authorize: (user, access) => authorizeByPolicy(readPolicy(keys), user, access),
    warn() {},
  }
  return context as AdmissionContext
}

// Runs admission plugins and the pipeline in `api/kinds` without an API server.
import type { AdmissionAttributes } from '../api/kinds/admission/attributes'
import type { AdmissionContext, Waiting } from '../api/kinds/admission/context'
import type { KubeObject, ResourceRef } from '../api/object'

/** The objects that plugins can read, by plural resource name. */
export type ClusterObjects = { readonly [resource: string]: readonly KubeObject[] }

export type TestContext = AdmissionContext & { readonly warnings: readonly string[] }

function* noWait(): Waiting<undefined> {}

/** Returns a context whose authorizer allows everything, and whose random numbers count up. */
export function testContext(
  objects: ClusterObjects,
  overrides: Partial<AdmissionContext> = {},
): TestContext {
  let draws = 0
  const warnings: string[] = []
  const list = <T extends KubeObject>({ resource }: ResourceRef<T>, namespace?: string) =>
    (objects[resource] ?? []).filter(
      ({ metadata }) => !namespace || metadata.namespace === namespace,
    ) as T[]
  const context: Partial<TestContext> = {
    warnings,
    list,
    get: (resource, namespace, name) =>
      list(resource, namespace).find(({ metadata }) => metadata.name === name),
    equivalentResources: () => [],
    authorize: () => ({ allowed: true, reason: '' }),
    refresh: noWait,
    checkEscalation: noWait,
    warn: (message) => warnings.push(message),
    randomInt: (below) => draws++ % below,
  }
  return { ...context, ...overrides } as TestContext
}

/** Returns the attributes of a request by `jane`: a CREATE in `default`, unless overridden. */
export function testAttributes(
  resource: ResourceRef,
  overrides: Partial<AdmissionAttributes> = {},
): AdmissionAttributes {
  return {
    operation: 'CREATE',
    resource,
    subresource: '',
    kind: resource,
    namespace: resource.namespaced ? 'default' : '',
    name: (overrides.object ?? overrides.oldObject)?.metadata.name ?? '',
    object: undefined,
    oldObject: undefined,
    options: undefined,
    dryRun: false,
    user: { user: 'jane', groups: ['system:authenticated'] },
    ...overrides,
  }
}

/** Returns the result of a step of admission. Throws if the step waits. */
export function withoutWaiting<T>(step: Waiting<T>): T {
  const result = step.next()
  if (!result.done) throw new Error('Admission waited, although no webhook matches.')
  return result.value
}

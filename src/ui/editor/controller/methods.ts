interface Method {
  readonly parameters: string
  /** Markdown. */
  readonly summary: string
  readonly verbs: readonly string[]
  /** The resource that the verbs are needed on. Undefined for that of the first argument. */
  readonly resource?: string
  readonly subresource?: string
}

/** What an informer needs. Reads use its cache, so they need no `get`. */
export const CACHE_VERBS: readonly string[] = ['list', 'watch']

const methods: Record<string, Method> = {
  get: {
    parameters: 'resource, name, { namespace }',
    summary: 'Returns a copy from the cache, which can be stale, or `null`.',
    verbs: CACHE_VERBS,
  },
  list: {
    parameters: 'resource, { namespace, labelSelector }',
    summary: 'Returns an array from the cache, which can be stale. The default is all namespaces.',
    verbs: CACHE_VERBS,
  },
  create: {
    parameters: 'object, { owner }',
    summary: 'Creates the object. `owner` becomes its controller reference.',
    verbs: ['create'],
  },
  update: {
    parameters: 'object, { owner }',
    summary: 'Replaces the object. An old `resourceVersion` throws a `Conflict`.',
    verbs: ['update'],
  },
  updateStatus: {
    parameters: 'object',
    summary: "Replaces the object's status.",
    verbs: ['update'],
    subresource: 'status',
  },
  apply: {
    parameters: 'object, { owner }',
    summary: 'Creates or changes the object by server-side apply, with force.',
    verbs: ['create', 'patch'],
  },
  patch: {
    parameters: 'resource, name, patch, { namespace }',
    summary: 'Sends a JSON merge patch.',
    verbs: ['patch'],
  },
  delete: {
    parameters: 'resource, name, { namespace }',
    summary: 'Deletes the object, with background propagation.',
    verbs: ['delete'],
  },
  bind: {
    parameters: 'pod, nodeName',
    summary: 'Assigns the pod to a node, as a scheduler does.',
    verbs: ['create'],
    resource: 'pods',
    subresource: 'binding',
  },
  event: {
    parameters: 'object, reason, message',
    summary: 'Records a Normal Event about the object.',
    verbs: ['create', 'patch'],
    resource: 'events',
  },
}

/** The methods of a script's `k8s` object, by name. */
export const K8S_METHODS: ReadonlyMap<string, Method> = new Map(Object.entries(methods))

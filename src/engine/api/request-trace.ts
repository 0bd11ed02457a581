// What an API server did with one request, for Explain. Upstream's closest counterpart is an audit
// event with its annotations. Only the audit log reads a trace within a run.
import type { KubeObject } from './object'

/** The user that a request runs as. */
export interface TracedUser {
  readonly user: string
  readonly groups: readonly string[]
}

/** The credential from which the authenticator took the caller's identity. */
export type Credential = 'certificate' | 'serviceAccountToken' | 'bootstrapToken' | 'none'

/** One run of an admission plugin, a policy or a webhook. */
export interface AdmissionEntry {
  readonly phase: 'mutating' | 'validating'
  readonly type: 'plugin' | 'policy' | 'webhook'
  /** The name of the plugin, the policy or the webhook: `LimitRanger`. */
  readonly name: string
  /** `ignored` means that it failed, and its `failurePolicy` is `Ignore`. */
  readonly outcome: 'allowed' | 'warned' | 'ignored' | 'denied'
  /** The warning, or the error that was ignored. */
  readonly message?: string | undefined
  /** The object before and after a mutation. Equal or undefined if nothing changed. */
  readonly before?: KubeObject | undefined
  readonly after?: KubeObject | undefined
}

/** The stages that a request can enter, in their order. Most requests skip several. */
export const stageNames = [
  'Authentication',
  'Authorization',
  'Routing',
  'The aggregated API server',
  'Decoding',
  'The field ownership check',
  'Mutating admission',
  'The escalation check',
  'Validation',
  'Validating admission',
  'The disruption budget check',
  "Kubarium's pod limit",
  'The watch cache',
  /** Includes the checks against the stored object: Conflict, AlreadyExists and NotFound. */
  'etcd',
  /** What follows the lookup of an object, such as the call to a kubelet for a pod's log. */
  'The subresource handler',
] as const

export type StageName = (typeof stageNames)[number]

const bitOf = (stage: StageName) => 1 << stageNames.indexOf(stage)

/**
 * The results of the stages that a request has passed. It holds references and formats no text,
 * because every write has one. Fields that change after a write is sent to etcd are private,
 * because tests freeze messages.
 */
export class RequestTrace {
  /** Undefined if authentication failed. */
  authentication: { readonly caller: TracedUser; readonly credential: Credential } | undefined
  /** The user that the caller impersonates. Undefined without impersonation. */
  impersonated: TracedUser | undefined
  /**
   * The authorizer's decision, with upstream's reason: `RBAC: allowed by RoleBinding …`. Undefined if
   * the request didn't reach the authorizer.
   */
  authorization: { readonly allowed: boolean; readonly reason: string } | undefined
  #admission: AdmissionEntry[] | undefined
  /** The trace of an earlier pod of the same template, if this pod reuses its mutations. */
  #reused: RequestTrace | undefined

  #stage: StageName = 'Authentication'
  #enteredBits = bitOf('Authentication')
  #isStored = false
  /** Undefined unless the request is audited. */
  #annotations: Map<string, string> | undefined

  /** The stage that is running, or that ended the request. */
  get stage(): StageName {
    return this.#stage
  }

  /** Whether etcd has confirmed a write of the request. */
  get isStored(): boolean {
    return this.#isStored
  }

  enter(stage: StageName): void {
    this.#stage = stage
    this.#enteredBits |= bitOf(stage)
  }

  hasEntered(stage: StageName): boolean {
    return (this.#enteredBits & bitOf(stage)) !== 0
  }

  /** Starts to collect audit annotations in a map. */
  collectAnnotations(annotations: Map<string, string>): void {
    this.#annotations = annotations
  }

  /** Adds an annotation to the request's audit events. A key keeps its first value. */
  annotate(key: string, value: string): void {
    if (this.#annotations?.has(key) === false) this.#annotations.set(key, value)
  }

  /** Adds the `auditAnnotations` of a webhook's response, each as `prefix/key`. */
  annotateAll(prefix: string, annotations: unknown): void {
    for (const [key, value] of Object.entries(annotations ?? {})) {
      if (typeof value === 'string') this.annotate(`${prefix}/${key}`, value)
    }
  }

  markStored(): void {
    this.#isStored = true
  }

  /** The entries of the latest attempt, in the order in which they ran. */
  get admission(): readonly AdmissionEntry[] {
    const own = this.#admission ?? []
    if (!this.#reused) return own
    const mutating = this.#reused.admission.filter(({ phase }) => phase === 'mutating')
    return [...mutating, ...own.filter(({ phase }) => phase === 'validating')]
  }

  /** Drops the entries of an earlier attempt. A write repeats admission after a conflict. */
  restartAdmission(): void {
    this.#admission = undefined
    this.#reused = undefined
    this.#enteredBits &= bitOf('Decoding') - 1
    this.enter('Decoding')
  }

  reuseMutations(earlier: RequestTrace | undefined): void {
    this.#reused = earlier
  }

  addAdmission(entry: AdmissionEntry): void {
    this.#admission ??= []
    this.#admission.push(entry)
  }
}

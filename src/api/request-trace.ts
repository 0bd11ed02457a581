// What an API server did with one request, for Follow. Upstream's closest counterpart is an audit
// event with its annotations. Handlers only write to a trace, so it can't change a run.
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

/**
 * The results of the stages that a request has passed. It holds references and formats no text,
 * because every write has one. The outcome of validation follows from the response.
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
  }

  reuseMutations(earlier: RequestTrace | undefined): void {
    this.#reused = earlier
  }

  addAdmission(entry: AdmissionEntry): void {
    this.#admission ??= []
    this.#admission.push(entry)
  }
}

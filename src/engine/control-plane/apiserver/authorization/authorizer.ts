import { BOOTSTRAP_OBJECTS } from '../../../api/machinery/bootstrap'
import {
  type AccessAttributes,
  type AccessDecision,
  privilegedGroup,
  type UserInfo,
} from '../../../api/rbac/access'
import { authorizeByPolicy, policyOf, type RbacPolicy } from '../../../api/rbac/policy'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { EtcdClient } from '../../etcd/client'
import type { CacheView } from '../cache/cache-view'
import { waitAtMost } from '../cache/deadline'
import { CachedPolicy } from './cached-policy'
import { authorizeByNode } from './node'

/** The values of `--authorization-mode` that need no configuration file. */
export const authorizationModes = ['AlwaysAllow', 'AlwaysDeny', 'RBAC', 'Node'] as const
export type AuthorizationMode = (typeof authorizationModes)[number]

interface AuthorizerOptions {
  readonly env: ProcessEnv
  readonly etcd: EtcdClient
  readonly cache: CacheView
  readonly modes: readonly AuthorizationMode[]
  /** Whether the server has reconciled the default roles and bindings since it started. */
  readonly hasBootstrapped: () => boolean
}

const allow: AccessDecision = { allowed: true, reason: '' }
const alwaysDeny: AccessDecision = { allowed: false, reason: 'Everything is forbidden.' }
const bootstrapPolicy: RbacPolicy = policyOf(BOOTSTRAP_OBJECTS)
/** How long `refresh` waits for etcd. After that, the watch cache decides as it is. */
const refreshTimeout: Micros = seconds(1)

/**
 * Asks the authorizers of `--authorization-mode` in order until one allows the request: upstream's
 * union authorizer. Members of `system:masters` are always allowed.
 */
export class Authorizer {
  readonly modes: readonly AuthorizationMode[]
  readonly policy: CachedPolicy
  readonly #options: AuthorizerOptions

  constructor(options: AuthorizerOptions) {
    this.#options = options
    this.modes = options.modes
    this.policy = new CachedPolicy(options.cache, options.etcd)
  }

  /** Decides from the watch cache. Only the Node authorizer reads a list's `fieldSelector`. */
  authorize(user: UserInfo, access: AccessAttributes, fieldSelector?: string): AccessDecision {
    if (user.groups.includes(privilegedGroup)) return allow
    let reasons = ''
    for (const mode of this.modes) {
      const decision =
        mode === 'Node'
          ? authorizeByNode(user, access, { cache: this.#options.cache, fieldSelector })
          : this.#authorizeBy(mode, user, access)
      if (decision.allowed) return decision
      if (decision.reason !== '') reasons += (reasons === '' ? '' : '\n') + decision.reason
    }
    return { allowed: false, reason: reasons }
  }

  /**
   * Waits until decisions reflect every acknowledged write, on any server. Upstream doesn't wait,
   * so there a request can be refused for a moment after its binding was created.
   */
  *refresh(): Task<void> {
    const { env } = this.#options
    yield* waitAtMost(env.clock, env.spawn(this.policy.refresh()), refreshTimeout)
  }

  #authorizeBy(mode: AuthorizationMode, user: UserInfo, access: AccessAttributes): AccessDecision {
    if (mode === 'AlwaysAllow') return allow
    if (mode === 'AlwaysDeny') return alwaysDeny
    const decision = authorizeByPolicy(this.policy, user, access)
    if (decision.allowed || this.#options.hasBootstrapped()) return decision
    // The default policy is about to be written, so it already applies.
    return authorizeByPolicy(bootstrapPolicy, user, access)
  }
}

import type { Node, Service } from '../../../api/generated/core-v1'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ProcessEnv } from '../../../sim/process'
import type { ProviderClient } from '../provider/client'

/** What one controller of the cloud-controller-manager gets to work with. */
export interface CloudContext {
  readonly env: ProcessEnv
  readonly provider: ProviderClient
  readonly nodes: Reflector<Node>
  readonly services: Reflector<Service>
  /** As a service account in kube-system, with a rate limit of its own. */
  client(account: string): ApiClient
  recorder(client: ApiClient, component: string): EventRecorder
}

/** Registers its handlers at once; what it returns starts the work, when all caches are filled. */
export type CloudController = (context: CloudContext) => () => void

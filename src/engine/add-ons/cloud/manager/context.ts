import type { Node, Service } from '../../../api/generated/core-v1'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import type { ProcessEnv } from '../../../sim/process'
import type { ProviderClient } from '../provider/client'

/** The dependencies that the cloud-controller-manager passes to each of its controllers. */
export interface CloudContext {
  readonly env: ProcessEnv
  readonly provider: ProviderClient
  readonly nodes: Reflector<Node>
  readonly services: Reflector<Service>
  /** Whether the route controller runs. */
  readonly configuresRoutes: boolean
  /** Creates an API client for a service account in kube-system, with its own rate limit. */
  client(account: string): ApiClient
  recorder(client: ApiClient, component: string): EventRecorder
}

/**
 * A cloud controller registers its event handlers when it is called. The function that it returns
 * starts its workers, and is called once the informer caches have synced.
 */
export type CloudController = (context: CloudContext) => () => void

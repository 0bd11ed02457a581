import { apps } from './apps'
import { autoscaling } from './autoscaling'
import { cinema } from './cinema'
import { configuration } from './configuration'
import { containers } from './containers'
import { cpu } from './cpu'
import { customResources } from './custom-resources'
import type { Example } from './example'
import { firstSteps } from './first-steps'
import { healing } from './healing'
import { limits } from './limits'
import { operator } from './operator'
import { ownControllers } from './own-controllers'
import { policies } from './policies'
import { rbac } from './rbac'
import { recovery } from './recovery'
import { rollouts } from './rollouts'
import { scheduling } from './scheduling'
import { services } from './services'
import { storage } from './storage'
import { webhooks } from './webhooks'
import { workloads } from './workloads'

export type { Example }

/**
 * All examples, ordered by topic. `src/testing/gallery` runs each example and checks that it does
 * what its hint promises.
 */
export const examples: readonly Example[] = [
  ...firstSteps,
  ...healing,
  ...recovery,
  ...rollouts,
  ...services,
  ...containers,
  ...scheduling,
  ...workloads,
  ...autoscaling,
  ...storage,
  ...configuration,
  ...limits,
  ...cpu,
  ...rbac,
  ...webhooks,
  ...policies,
  ...customResources,
  ...operator,
  ...ownControllers,
  cinema,
  ...apps,
]

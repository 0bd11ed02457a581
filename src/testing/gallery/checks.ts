import { apps } from './apps'
import { autoscaling } from './autoscaling'
import { configuration } from './configuration'
import { cpu } from './cpu'
import { customResources } from './custom-resources'
import type { ExampleChecks } from './example-checks'
import { firstSteps } from './first-steps'
import { healing } from './healing'
import { limits } from './limits'
import { multiContainer } from './multi-container'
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

/** The check of each example, by its id. */
export const checks: ExampleChecks = {
  ...firstSteps,
  ...healing,
  ...recovery,
  ...rollouts,
  ...services,
  ...scheduling,
  ...workloads,
  ...autoscaling,
  ...storage,
  ...multiContainer,
  ...configuration,
  ...limits,
  ...cpu,
  ...rbac,
  ...policies,
  ...customResources,
  ...operator,
  ...ownControllers,
  ...webhooks,
  ...apps,
}

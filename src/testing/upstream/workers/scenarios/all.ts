import type { WorkerScripts } from '../script'
import { containerScripts } from './containers'
import { networkScripts } from './network'
import { nodeScripts } from './nodes'
import { whatIfScripts } from './what-if'
import { workloadScripts } from './workloads'

export const scripts: WorkerScripts = {
  ...containerScripts,
  ...workloadScripts,
  ...networkScripts,
  ...whatIfScripts,
  ...nodeScripts,
}

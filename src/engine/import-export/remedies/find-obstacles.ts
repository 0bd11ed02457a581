// Finds what keeps an app that was written for another cluster from running in this one.
import { claimObstacles } from './claims'
import { entryObstacles } from './entries'
import { hostObstacles } from './hosts'
import { imageObstacles } from './images'
import { inputObstacles } from './inputs'
import { missingObjectObstacles } from './missing-objects'
import { mountObstacles } from './mounts'
import { deviceObstacles, nodeObstacles } from './nodes'
import { type AppState, IndexedApp, type Obstacle } from './obstacle'
import { inactiveObstacles } from './placeholders'
import { refusalObstacles } from './refusals'
import { emptySubchartObstacles, subchartObstacles } from './subcharts'

const rules = [
  subchartObstacles,
  inputObstacles,
  refusalObstacles,
  missingObjectObstacles,
  imageObstacles,
  claimObstacles,
  nodeObstacles,
  deviceObstacles,
  mountObstacles,
  entryObstacles,
  hostObstacles,
  emptySubchartObstacles,
  inactiveObstacles,
]

/** Returns the present obstacles. Those without a remedy come last. */
export function findObstacles(state: AppState): readonly Obstacle[] {
  const app = new IndexedApp(state)
  return rules
    .flatMap((rule) => rule(app))
    .map((obstacle) => (isTypable(obstacle) ? obstacle : { ...obstacle, remedy: undefined }))
    .sort((a, b) => Number(!a.remedy) - Number(!b.remedy))
}

/** A terminal would take a control character from a manifest as a key, even inside quotes. */
const isTypable = ({ remedy }: Obstacle): boolean => !/\p{Cc}/u.test(remedy?.lines.join(' ') ?? '')

// The scoring strategies of NodeResourcesFit: upstream's `resourceAllocationScorer`.
import { type ScoreStep, scoreMax } from '../framework'
import type { PodInfo } from '../node-info'
import type { Resources } from '../resources'
import type { ScoreShape, ScoringStrategy, Weighted } from './types'

const defaultResources: readonly Weighted[] = [{ name: 'cpu' }, { name: 'memory' }]
/** Converts the scores of a shape, which are from 0 to 10. */
const shapeScale = 10

function amountOf(resources: Resources, name: string): number {
  if (name === 'cpu') return resources.milliCpu
  if (name === 'memory') return resources.memoryBytes
  return name === 'ephemeral-storage'
    ? resources.ephemeralBytes
    : (resources.scalars.get(name) ?? 0)
}

/** Interpolates between the points of a shape: upstream's `BuildBrokenLinearFunction`. */
function interpolate(shape: ScoreShape, percent: number): number {
  const points = shape.map(({ utilization: x = 0, score = 0 }) => ({ x, y: score * shapeScale }))
  const from = points.findLast(({ x }) => x < percent)
  const to = points.find(({ x }) => x >= percent)
  if (!from || !to) return (from ?? to)?.y ?? 0
  return from.y + Math.trunc(((to.y - from.y) * (percent - from.x)) / (to.x - from.x))
}

export function strategyScoreStep(strategy: ScoringStrategy, pod: PodInfo): ScoreStep {
  const shape = strategy.requestedToCapacityRatio?.shape
  const resources = strategy.resources?.length ? strategy.resources : defaultResources
  return {
    score(node) {
      let sum = 0
      let weights = 0
      for (const { name = '', weight } of resources) {
        const [request, capacity] = [amountOf(pod.scoring, name), amountOf(node.allocatable, name)]
        if (capacity === 0 || (request === 0 && node.allocatable.scalars.has(name))) continue
        const used = Math.min(capacity, request + amountOf(node.scoring, name))
        const favored = strategy.type === 'LeastAllocated' ? capacity - used : used
        const percent = Math.floor((favored * scoreMax) / capacity)
        const score = shape ? interpolate(shape, percent) : percent
        if (shape && score === 0) continue
        sum += score * (weight || 1)
        weights += weight || 1
      }
      if (weights === 0) return 0
      return shape ? Math.round(sum / weights) : Math.floor(sum / weights)
    },
  }
}

// Converts HorizontalPodAutoscaler metrics between `autoscaling/v1` and v2, like the `MetricSpec`
// and `MetricStatus` conversions in upstream's `pkg/apis/autoscaling/v1`.
import { type Fields, omitUndefined } from '../../std/plain-object'

/** Converts the spec and status of one metric type between `autoscaling/v1` and v2. */
interface MetricConverter {
  /**
   * The field of a HorizontalPodAutoscaler metric that holds the settings of this metric type, such
   * as `pods` or `external`.
   */
  readonly field: string
  specToV1(source: Fields): Fields
  specFromV1(source: Fields): Fields
  statusToV1(source: Fields): Fields
  statusFromV1(source: Fields): Fields
}

const objectField = (parent: Fields, key: string): Fields => (parent[key] ?? {}) as Fields

const metric = (name: unknown, selector: unknown): Fields => omitUndefined({ name, selector })

const object: MetricConverter = {
  field: 'object',
  specToV1: (source) => ({
    target: source.describedObject,
    metricName: objectField(source, 'metric').name,
    targetValue: objectField(source, 'target').value ?? '0',
    selector: objectField(source, 'metric').selector,
    averageValue: objectField(source, 'target').averageValue,
  }),
  specFromV1({ target, metricName, targetValue, selector, averageValue }) {
    const isAverage = averageValue !== undefined
    const value = isAverage && targetValue === '0' ? undefined : targetValue
    return {
      describedObject: target,
      target: omitUndefined({ type: isAverage ? 'AverageValue' : 'Value', value, averageValue }),
      metric: metric(metricName, selector),
    }
  },
  statusToV1: (source) => ({
    target: source.describedObject,
    metricName: objectField(source, 'metric').name,
    currentValue: objectField(source, 'current').value ?? '0',
    selector: objectField(source, 'metric').selector,
    averageValue: objectField(source, 'current').averageValue,
  }),
  statusFromV1: ({ target, metricName, currentValue, selector, averageValue }) => ({
    metric: metric(metricName, selector),
    current: omitUndefined({ value: currentValue, averageValue }),
    describedObject: target,
  }),
}

const pods: MetricConverter = {
  field: 'pods',
  specToV1: (source) => ({
    metricName: objectField(source, 'metric').name,
    targetAverageValue: objectField(source, 'target').averageValue ?? '0',
    selector: objectField(source, 'metric').selector,
  }),
  specFromV1: ({ metricName, targetAverageValue, selector }) => ({
    metric: metric(metricName, selector),
    target: { type: 'AverageValue', averageValue: targetAverageValue },
  }),
  statusToV1: (source) => ({
    metricName: objectField(source, 'metric').name,
    currentAverageValue: objectField(source, 'current').averageValue ?? '0',
    selector: objectField(source, 'metric').selector,
  }),
  statusFromV1: ({ metricName, currentAverageValue, selector }) => ({
    metric: metric(metricName, selector),
    current: { averageValue: currentAverageValue },
  }),
}

/**
 * The converter for CPU and memory metrics, of whole pods (`resource`) or of one container
 * (`containerResource`).
 */
const resource = (field: 'resource' | 'containerResource'): MetricConverter => ({
  field,
  specToV1: ({ name, target, container }) => ({
    name,
    targetAverageUtilization: (target as Fields | undefined)?.averageUtilization,
    targetAverageValue: (target as Fields | undefined)?.averageValue,
    container,
  }),
  specFromV1({ name, container, targetAverageUtilization, targetAverageValue }) {
    const type = targetAverageUtilization === undefined ? 'AverageValue' : 'Utilization'
    const averageUtilization = targetAverageUtilization
    const target = omitUndefined({ type, averageUtilization, averageValue: targetAverageValue })
    return omitUndefined({ name, target, container })
  },
  statusToV1: ({ name, current, container }) => ({
    name,
    currentAverageUtilization: (current as Fields | undefined)?.averageUtilization,
    currentAverageValue: (current as Fields | undefined)?.averageValue ?? '0',
    container,
  }),
  statusFromV1({ name, container, currentAverageUtilization, currentAverageValue }) {
    const averageUtilization = currentAverageUtilization
    const current = omitUndefined({ averageUtilization, averageValue: currentAverageValue })
    return omitUndefined({ name, current, container })
  },
})

const external: MetricConverter = {
  field: 'external',
  specToV1: (source) => ({
    metricName: objectField(source, 'metric').name,
    metricSelector: objectField(source, 'metric').selector,
    targetValue: objectField(source, 'target').value,
    targetAverageValue: objectField(source, 'target').averageValue,
  }),
  specFromV1({ metricName, metricSelector, targetValue, targetAverageValue }) {
    const type = targetValue === undefined ? 'AverageValue' : 'Value'
    return {
      metric: metric(metricName, metricSelector),
      target: omitUndefined({ type, value: targetValue, averageValue: targetAverageValue }),
    }
  },
  statusToV1: (source) => ({
    metricName: objectField(source, 'metric').name,
    metricSelector: objectField(source, 'metric').selector,
    currentValue: objectField(source, 'current').value ?? '0',
    currentAverageValue: objectField(source, 'current').averageValue,
  }),
  statusFromV1: ({ metricName, metricSelector, currentValue, currentAverageValue }) => ({
    metric: metric(metricName, metricSelector),
    current: omitUndefined({ value: currentValue, averageValue: currentAverageValue }),
  }),
}

const converters = [object, pods, resource('resource'), resource('containerResource'), external]

function convertMetrics(
  metrics: readonly Fields[],
  convert: (converter: MetricConverter, source: Fields) => Fields,
): readonly Fields[] {
  return metrics.map((metric) => {
    const out: { [key: string]: unknown } = { type: metric.type }
    for (const converter of converters) {
      const source = metric[converter.field]
      if (source) out[converter.field] = convert(converter, source as Fields)
    }
    return out
  })
}

export const specsToV1 = (metrics: readonly Fields[]) =>
  convertMetrics(metrics, (converter, source) => converter.specToV1(source))
export const specsFromV1 = (metrics: readonly Fields[]) =>
  convertMetrics(metrics, (converter, source) => converter.specFromV1(source))
export const statusesToV1 = (metrics: readonly Fields[]) =>
  convertMetrics(metrics, (converter, source) => converter.statusToV1(source))
export const statusesFromV1 = (metrics: readonly Fields[]) =>
  convertMetrics(metrics, (converter, source) => converter.statusFromV1(source))

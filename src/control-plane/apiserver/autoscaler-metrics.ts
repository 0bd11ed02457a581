// Converts HorizontalPodAutoscaler metrics between `autoscaling/v1` and v2, like the `MetricSpec`
// and `MetricStatus` conversions in upstream's `pkg/apis/autoscaling/v1`.

type Plain = { readonly [key: string]: unknown }

/** Converts the spec and status of one metric type between `autoscaling/v1` and v2. */
interface MetricForm {
  /** The field of a metric that holds this type's source, such as `pods` or `external`. */
  readonly field: string
  specToV1(source: Plain): Plain
  specFromV1(source: Plain): Plain
  statusToV1(source: Plain): Plain
  statusFromV1(source: Plain): Plain
}

const part = (of: Plain, key: string): Plain => (of[key] ?? {}) as Plain

function given(values: Plain): Plain {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined))
}

const metric = (name: unknown, selector: unknown): Plain => given({ name, selector })

const object: MetricForm = {
  field: 'object',
  specToV1: (source) => ({
    target: source.describedObject,
    metricName: part(source, 'metric').name,
    targetValue: part(source, 'target').value ?? '0',
    selector: part(source, 'metric').selector,
    averageValue: part(source, 'target').averageValue,
  }),
  specFromV1({ target, metricName, targetValue, selector, averageValue }) {
    const isAverage = averageValue !== undefined
    const value = isAverage && targetValue === '0' ? undefined : targetValue
    return {
      describedObject: target,
      target: given({ type: isAverage ? 'AverageValue' : 'Value', value, averageValue }),
      metric: metric(metricName, selector),
    }
  },
  statusToV1: (source) => ({
    target: source.describedObject,
    metricName: part(source, 'metric').name,
    currentValue: part(source, 'current').value ?? '0',
    selector: part(source, 'metric').selector,
    averageValue: part(source, 'current').averageValue,
  }),
  statusFromV1: ({ target, metricName, currentValue, selector, averageValue }) => ({
    metric: metric(metricName, selector),
    current: given({ value: currentValue, averageValue }),
    describedObject: target,
  }),
}

const pods: MetricForm = {
  field: 'pods',
  specToV1: (source) => ({
    metricName: part(source, 'metric').name,
    targetAverageValue: part(source, 'target').averageValue ?? '0',
    selector: part(source, 'metric').selector,
  }),
  specFromV1: ({ metricName, targetAverageValue, selector }) => ({
    metric: metric(metricName, selector),
    target: { type: 'AverageValue', averageValue: targetAverageValue },
  }),
  statusToV1: (source) => ({
    metricName: part(source, 'metric').name,
    currentAverageValue: part(source, 'current').averageValue ?? '0',
    selector: part(source, 'metric').selector,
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
const resource = (field: 'resource' | 'containerResource'): MetricForm => ({
  field,
  specToV1: ({ name, target, container }) => ({
    name,
    targetAverageUtilization: (target as Plain | undefined)?.averageUtilization,
    targetAverageValue: (target as Plain | undefined)?.averageValue,
    container,
  }),
  specFromV1({ name, container, targetAverageUtilization, targetAverageValue }) {
    const type = targetAverageUtilization === undefined ? 'AverageValue' : 'Utilization'
    const averageUtilization = targetAverageUtilization
    const target = given({ type, averageUtilization, averageValue: targetAverageValue })
    return given({ name, target, container })
  },
  statusToV1: ({ name, current, container }) => ({
    name,
    currentAverageUtilization: (current as Plain | undefined)?.averageUtilization,
    currentAverageValue: (current as Plain | undefined)?.averageValue ?? '0',
    container,
  }),
  statusFromV1({ name, container, currentAverageUtilization, currentAverageValue }) {
    const averageUtilization = currentAverageUtilization
    const current = given({ averageUtilization, averageValue: currentAverageValue })
    return given({ name, current, container })
  },
})

const external: MetricForm = {
  field: 'external',
  specToV1: (source) => ({
    metricName: part(source, 'metric').name,
    metricSelector: part(source, 'metric').selector,
    targetValue: part(source, 'target').value,
    targetAverageValue: part(source, 'target').averageValue,
  }),
  specFromV1({ metricName, metricSelector, targetValue, targetAverageValue }) {
    const type = targetValue === undefined ? 'AverageValue' : 'Value'
    return {
      metric: metric(metricName, metricSelector),
      target: given({ type, value: targetValue, averageValue: targetAverageValue }),
    }
  },
  statusToV1: (source) => ({
    metricName: part(source, 'metric').name,
    metricSelector: part(source, 'metric').selector,
    currentValue: part(source, 'current').value ?? '0',
    currentAverageValue: part(source, 'current').averageValue,
  }),
  statusFromV1: ({ metricName, metricSelector, currentValue, currentAverageValue }) => ({
    metric: metric(metricName, metricSelector),
    current: given({ value: currentValue, averageValue: currentAverageValue }),
  }),
}

const forms = [object, pods, resource('resource'), resource('containerResource'), external]

function converted(
  metrics: readonly Plain[],
  convert: (form: MetricForm, source: Plain) => Plain,
): readonly Plain[] {
  return metrics.map((each) => {
    const out: { [key: string]: unknown } = { type: each.type }
    for (const form of forms) {
      const source = each[form.field]
      if (source) out[form.field] = convert(form, source as Plain)
    }
    return out
  })
}

export const specsToV1 = (metrics: readonly Plain[]) =>
  converted(metrics, (form, source) => form.specToV1(source))
export const specsFromV1 = (metrics: readonly Plain[]) =>
  converted(metrics, (form, source) => form.specFromV1(source))
export const statusesToV1 = (metrics: readonly Plain[]) =>
  converted(metrics, (form, source) => form.statusToV1(source))
export const statusesFromV1 = (metrics: readonly Plain[]) =>
  converted(metrics, (form, source) => form.statusFromV1(source))

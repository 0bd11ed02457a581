// The kubelet's `ValidateKubeletConfiguration`, for the simulated fields.
import type { Taint } from '../../api/generated/core-v1'
import { aggregateMessages } from '../../api/machinery/field'
import { isQualifiedName, isValidLabelValue } from '../../api/machinery/names'
import { seconds } from '../../sim/time'
import { durationOf, type KubeletConfiguration } from './configuration'

const portMax = 65_535

/** Returns the kubelet's error message. Undefined if the configuration is valid. */
export function validateConfiguration(configuration: KubeletConfiguration): string | undefined {
  const errors = [...rangeErrors(configuration), ...shutdownErrors(configuration)].map(
    (error) => `invalid configuration: ${error}`,
  )
  for (const { key, value = '', effect } of configuration.registerWithTaints.filter(isInvalid))
    errors.push(`invalid taint: {${key} ${value} ${effect} <nil>}`)
  return errors.length > 0 ? aggregateMessages(errors) : undefined
}

const isInvalid = ({ key, value = '', effect }: Taint): boolean =>
  isQualifiedName(key).length + isValidLabelValue(value).length > 0 ||
  !['', 'NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect)

function* rangeErrors(configuration: KubeletConfiguration): Iterable<string> {
  const { healthzPort, readOnlyPort, maxPods, podsPerCore, nodeStatusMaxImages } = configuration
  const { maxParallelImagePulls: pulls, memorySwap, crashLoopBackOff } = configuration
  if (configuration.nodeLeaseDurationSeconds <= 0)
    yield 'nodeLeaseDurationSeconds must be greater than 0'
  if (healthzPort < 0 || healthzPort > portMax)
    yield `healthzPort (--healthz-port) ${healthzPort} must be between 1 and ${portMax}, inclusive`
  if (nodeStatusMaxImages < -1)
    yield `nodeStatusMaxImages (--node-status-max-images) ${nodeStatusMaxImages} must be -1 or greater`
  if (maxPods < 0) yield `maxPods (--max-pods) ${maxPods} must not be a negative number`
  if (podsPerCore < 0)
    yield `podsPerCore (--pods-per-core) ${podsPerCore} must not be a negative number`
  if (readOnlyPort < 0 || readOnlyPort > portMax)
    yield `readOnlyPort (--read-only-port) ${readOnlyPort} must be between 0 and ${portMax}, inclusive`
  if (pulls < 1) yield `maxParallelImagePulls ${pulls} must be a positive number`
  if (configuration.serializeImagePulls && pulls > 1 && Number.isFinite(pulls))
    yield 'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false'
  if (!['', 'LimitedSwap', 'NoSwap'].includes(memorySwap.swapBehavior))
    yield `memorySwap.swapBehavior "${memorySwap.swapBehavior}" must be one of: "", "LimitedSwap" or "NoSwap"`
  const restartSeconds = durationOf(crashLoopBackOff.maxContainerRestartPeriod) / seconds(1)
  if (restartSeconds < 1 || restartSeconds > 300)
    yield `CrashLoopBackOff.MaxContainerRestartPeriod (got: ${restartSeconds} seconds) must be set between 1s and 300s`
}

function* shutdownErrors(configuration: KubeletConfiguration): Iterable<string> {
  const { shutdownGracePeriod: total, shutdownGracePeriodCriticalPods: critical } = configuration
  if (durationOf(critical) > durationOf(total))
    yield `shutdownGracePeriodCriticalPods {${critical}} must be <= shutdownGracePeriod {${total}}`
  for (const name of ['shutdownGracePeriod', 'shutdownGracePeriodCriticalPods'] as const) {
    const period = durationOf(configuration[name])
    if (period !== 0 && period < seconds(1))
      yield `${name} {${configuration[name]}} must be either zero or otherwise >= 1 sec`
  }
  if (configuration.shutdownGracePeriodByPodPriority.length > 0 && durationOf(total) > 0)
    yield 'Cannot specify both shutdownGracePeriodByPodPriority and shutdownGracePeriod at the same time'
}

import type { LabState } from '#engine/lab/state'

/**
 * Whether the cluster may change without the user: something waits, a rollout may reach its
 * progress deadline, or an autoscaler may remove pods or nodes.
 */
export function isUnderWay({ diagnosis, deadlines, rescales, provider }: LabState): boolean {
  if (deadlines || rescales || provider?.groups.some(({ size, min }) => size > min)) return true
  return (diagnosis?.entries ?? []).some(
    ({ state, counts }) => state === 'waiting' || counts?.old !== undefined,
  )
}

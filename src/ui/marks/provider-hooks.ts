import type { ProviderState } from '#engine/lab/state'
import { useLab } from '../session/sources/hooks'

/** Returns the state of the cluster's cloud provider. Undefined on bare metal. */
export function useProvider(): ProviderState | undefined {
  return useLab((state) => state?.provider, [])
}

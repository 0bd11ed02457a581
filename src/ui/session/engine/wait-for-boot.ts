import { waitFor } from '../sources/wait-for'
import type { LabStore } from './lab-store'

/**
 * The longest wait for the boot. A large cluster takes longer, and the user then watches it grow.
 */
const TIMEOUT_MS = 1000

/**
 * Resolves when the cluster has booted, or after a timeout. Objects listed during the boot would be
 * outdated at once, and rendering them would slow the boot down.
 */
export async function waitForBoot(lab: LabStore): Promise<void> {
  const timeout = new AbortController()
  const timer = setTimeout(() => timeout.abort(), TIMEOUT_MS)
  await waitFor([lab], () => (lab.get()?.activity ?? 'booting') !== 'booting', timeout.signal)
  clearTimeout(timer)
}

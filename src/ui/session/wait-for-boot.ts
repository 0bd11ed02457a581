import type { LabStore } from './lab-store'

/**
 * The longest wait for the boot. A large cluster takes longer, and the user then watches it grow.
 */
const TIMEOUT_MS = 1000

/**
 * Resolves when the cluster has booted, or after a timeout. Objects listed during the boot would be
 * outdated at once, and rendering them would slow the boot down.
 */
export function waitForBoot(lab: LabStore): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      const activity = lab.get()?.activity
      if (activity !== undefined && activity !== 'booting') finish()
    }
    const finish = () => {
      clearTimeout(timer)
      unsubscribe()
      resolve()
    }
    const timer = setTimeout(finish, TIMEOUT_MS)
    const unsubscribe = lab.subscribe(check)
    check()
  })
}

import type { LabStore } from './lab-store'

/**
 * The longest wait for the boot. A large cluster takes longer, and the user then watches it grow.
 */
const PATIENCE_MS = 1000

/**
 * Resolves when the cluster has booted, or after a timeout. Objects listed during the boot would be
 * outdated at once, and rendering them would slow the boot down.
 */
export function firstLook(lab: LabStore): Promise<void> {
  return new Promise((resolve) => {
    const look = () => {
      const activity = lab.get()?.activity
      if (activity !== undefined && activity !== 'booting') begin()
    }
    const begin = () => {
      clearTimeout(timer)
      stop()
      resolve()
    }
    const timer = setTimeout(begin, PATIENCE_MS)
    const stop = lab.subscribe(look)
    look()
  })
}

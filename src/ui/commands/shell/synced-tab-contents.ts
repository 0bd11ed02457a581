import { perSession } from '../../session/owners/stores'

/**
 * The contents of each editor tab as last synced with the user's simulated computer, by name. A
 * file that differs from it was changed by a program, and only such a file is copied into its tab.
 */
export const syncedTabContents = perSession(() => new Map<string, string>())

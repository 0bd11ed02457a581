import type { LastApply } from '#engine/import-export/remedies/obstacle'
import { perSession, runStore } from '../owners/stores'
import { MutableSource } from '../sources/mutable-source'

/** The editor's latest apply. The remedies read it to find refused objects, and to apply them again. */
export const lastApplyOf = perSession(() => new MutableSource<LastApply | undefined>(undefined))

/** Counts the editor's applies that succeeded. */
export const appliesStore = runStore(() => ({ count: 0 }))

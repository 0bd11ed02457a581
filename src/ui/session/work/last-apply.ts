import type { LastApply } from '../../../transfer/remedies/obstacle'
import { perSession } from '../owners/stores'
import { MutableSource } from '../sources/mutable-source'

/** The editor's latest apply. The remedies read it to find refused objects, and to apply them again. */
export const lastApplyOf = perSession(() => new MutableSource<LastApply | undefined>(undefined))

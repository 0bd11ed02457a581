import { Future } from '../../sim/task'
import type { CriResult } from './cri'

export const success = <T>(value: T): CriResult<T> => ({ ok: true, value })
export const failure = (error: string): { ok: false; error: string } => ({ ok: false, error })

export const done = Future.resolved<CriResult<undefined>>(success(undefined))

import { pageStore } from '../../session/owners/stores'
import type { AddedLines } from '../text/text-editor'

/** The latest addition, until Monaco has marked its lines. */
export const addedLinesStore = pageStore<{ readonly added?: AddedLines | undefined }>(() => ({}))

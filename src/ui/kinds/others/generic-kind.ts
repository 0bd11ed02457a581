import type { Kind } from '../kind'
import { conditionsOf, withReason } from '../objects/conditions'

/** The condition types that best summarize an object of an unknown kind. */
const SUMMARY_CONDITIONS = ['Ready', 'Established', 'Available', 'Complete']

/**
 * The fallback Kind for kinds without their own file. It summarizes an
 * object from its conditions or phase.
 */
export const genericKind = {
  status(object) {
    const conditions = conditionsOf(object) ?? []
    const condition =
      conditions.find(({ type }) => SUMMARY_CONDITIONS.includes(type)) ?? conditions.at(-1)
    if (condition) {
      const { type, status } = condition
      const isGood = status === 'True'
      return {
        tone: isGood ? 'green' : 'amber',
        word: isGood ? type : `${type}: ${status}`,
        sentence: withReason(`Its condition ${type} is ${status}`, condition),
      }
    }
    const { phase } = (object as { status?: { phase?: unknown } }).status ?? {}
    if (typeof phase === 'string' && phase !== '')
      return { tone: 'blue', word: phase, sentence: `Its phase is ${phase}.` }
    return { tone: 'grey', word: 'Stored', sentence: 'It has no status.' }
  },
} satisfies Kind

import type { RuleMarks, RulePart } from '../../../kinds/graph/rule-marks'
import { pageStore } from '../../../session/owners/stores'

/** The marked rule's parts. Its bar computes them, so that nothing is loaded without a mark. */
export const rulePartsStore = pageStore<Pick<RuleMarks, 'parts'>>(() => ({ parts: {} }))

/** Takes the ID of a node or an edge. Undefined unless a rule about it is marked. */
export const useRulePart = (id: string): RulePart | undefined =>
  rulePartsStore.use(({ parts }) => parts[id])

export const ruleAttributes = (part: RulePart | undefined) => ({
  'data-marked': part?.isMarked || undefined,
  'data-in-rule': part && true,
})

import type { RuleMarks, RulePart } from '../../../kinds/graph/rule-marks'
import { pageStore } from '../../../session/owners/stores'

/** The cards and wires of the highlighted rule. `RuleBar` computes them, so that code loads only when it is needed. */
export const rulePartsStore = pageStore<Pick<RuleMarks, 'parts'>>(() => ({ parts: {} }))

/** Returns how the highlighted Ingress, route or policy rule affects a card or wire. Undefined if it doesn't. */
export const useRulePart = (id: string): RulePart | undefined =>
  rulePartsStore.use(({ parts }) => parts[id])

export const ruleAttributes = (part: RulePart | undefined) => ({
  'data-marked': part?.isMarked || undefined,
  'data-in-rule': part && true,
})

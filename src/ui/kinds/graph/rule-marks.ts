// What App shows for a marked rule of an Ingress, a route or a NetworkPolicy.

export interface RuleMarks {
  /** The rule's path in its object, such as `spec.ingress[0]`. */
  readonly field: string
  /** One sentence about what the rule does. */
  readonly text: string
  /** By the ID of a node or an edge. Those without an entry have nothing to do with the rule. */
  readonly parts: { readonly [id: string]: RulePart }
}

export interface RulePart {
  /** False if the part only completes the picture, such as a caller that another rule allows. */
  readonly isMarked: boolean
  readonly label?: string | undefined
  readonly isBlocked?: boolean
}

export const MARKED: RulePart = { isMarked: true }
export const UNMARKED: RulePart = { isMarked: false }

export const NO_SUCH_RULE = "The cluster's version of this object has no such rule."

import type { HiddenReason } from '../../client/connection'

/** Why explanations are hidden, as the page and the `lab` program word it. */
export const hiddenReasonTexts: { readonly [reason in HiddenReason]: string } = {
  restoring: 'Explanations are hidden until the lesson has opened.',
  question: 'Explanations are hidden until you predict.',
  challenge: 'Causes and advice are hidden until you take a hint.',
  exercise: 'Explanations are hidden in this exercise.',
}

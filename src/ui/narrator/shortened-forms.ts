// The ways to show a message in the narrator's fixed height.
import { sentencesOf } from '#engine/lab/explanations/result'
import type { NarratorMessage } from '../session/view/offer'

/** Returns the whole message first. Each later form leaves out more, and a problem's cause goes last. */
export function shortenedForms(message: NarratorMessage): readonly NarratorMessage[] {
  const { problem } = message
  const leads = startsOf(message.detail).map((detail) => ({ ...message, detail }))
  if (!problem) return [message, ...leads]
  // A problem without a cause, such as “worker-2 is off”, is plain to see on the stage.
  if (!problem.detail)
    return [message, ...leads, ...shortenedForms({ ...message, problem: undefined })]
  const brief = { ...message, detail: '' }
  const alone = { ...message, ...problem, sign: problem.tone, problem: undefined }
  const withCause = [problem.detail, ...startsOf(problem.detail).slice(0, -1)]
  return [
    message,
    ...leads,
    ...withCause.slice(1).map((detail) => ({ ...brief, problem: { ...problem, detail } })),
    ...withCause.map((detail) => ({ ...alone, detail })),
    { ...alone, detail: '' },
    { ...brief, problem: undefined },
  ]
}

/** For `A. B. C.`, returns `A. B.`, `A.` and an empty string. */
function startsOf(text = ''): readonly string[] {
  const sentences = [...sentencesOf(text)]
  return sentences.map((_, index) => sentences.slice(0, -index - 1).join(' '))
}

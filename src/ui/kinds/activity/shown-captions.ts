import { requestsFailReason } from '#engine/lab/explanations/caption'
import { hidesMachineFaults, type Spoilers } from '../../session/teaching/spoilers'
import type { ActivityItem } from './item'

/**
 * Returns the captions that give nothing away. An open question shows none. A challenge, an
 * exercise or a brief narrator shows the user's own actions, failed requests and recoveries, without forecasts.
 */
export function shownCaptions(
  captions: readonly ActivityItem[],
  spoilers: Spoilers,
): readonly ActivityItem[] {
  if (spoilers.isQuestionOpen) return []
  const isAfterStart = ({ time }: ActivityItem) => time > spoilers.startEndedAt
  if (hidesMachineFaults(spoilers) || spoilers.isBrief) {
    const symptoms = captions.filter((caption) => isAfterStart(caption) && isSymptom(caption))
    return symptoms.map((caption) => (caption.ahead ? { ...caption, ahead: undefined } : caption))
  }
  if (spoilers.startEndedAt === 0) return captions
  return captions.filter((caption) => caption.source !== 'you' || isAfterStart(caption))
}

function isSymptom({ source, tone, reason }: ActivityItem): boolean {
  return source === 'you' || tone === 'good' || reason === requestsFailReason
}

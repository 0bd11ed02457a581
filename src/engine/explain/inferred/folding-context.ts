import { formatCount } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseRecord } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import { type CaptionDraft, Context } from '../captions/context'

/** The number of captions with the same reason that a burst can have. The last one counts the rest. */
const burstCaptionsMax = 5
/** A burst ends this long after its first caption. */
const burstWindow: Micros = seconds(20)

interface Burst {
  readonly since: Micros
  count: number
  /** The id and the text of the burst's last caption. */
  id: number
  text: string
}

/** The narrators' context for a real cluster. If hundreds of workloads change at once, it adds only a few captions. */
export class FoldingContext extends Context<undefined> {
  /** The latest burst, by the captions' reason and by whether the page hides them by default. */
  readonly #bursts = new Map<string, Burst>()

  constructor(record: CauseRecord) {
    super(record, undefined)
  }

  override add(draft: CaptionDraft): number {
    if (this.isMuted) return 0
    const key = `${draft.reason} ${isSystemNamespace(draft.namespace)} ${draft.isMinor}`
    const last = this.#bursts.get(key)
    const isOpen = last !== undefined && this.now - last.since < burstWindow
    const burst = isOpen ? last : { since: this.now, count: 0, id: 0, text: '' }
    this.#bursts.set(key, burst)
    burst.count++
    if (burst.count < burstCaptionsMax) return super.add(draft)
    if (burst.count === burstCaptionsMax) {
      burst.id = super.add({ ...draft, progress: undefined, ahead: undefined })
      burst.text = draft.text
    } else {
      const others = formatCount(burst.count - burstCaptionsMax, 'similar change')
      this.captions.revise(burst.id, { text: `${burst.text} ${others} followed.` })
      this.captionedStep = this.step
    }
    // Return no id, so that the narrator can't revise this caption, which would erase its count of similar changes.
    return 0
  }
}

import { createNarration } from '#engine/cluster/create-narration'
import type { Narration } from '#engine/explain/captions/narration'
import { type Caption, textAt } from '#engine/lab/explanations/caption'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { type Micros, millis, seconds } from '#engine/sim/time'
import { type Scenario, scenario } from '../scenario/scenario'
import { normalizeCaptions } from './normalize-captions'

/** The virtual time at which every demo starts, so that it doesn't depend on the boot's duration. */
const demoStart = seconds(70)
/** How often the runner reads the captions, to record the forecasts that are withdrawn later. */
const readInterval = millis(500)

/** Runs a demo on a cluster without the page, and collects the captions that the page would show. */
export class DemoRunner {
  readonly scenario: Scenario
  readonly narration: Narration
  /** By caption id, the caption's text with its last forecast, and that forecast's first countdown. */
  readonly #forecasts = new Map<number, { readonly text: string; readonly displayed: string }>()

  constructor(spec: Partial<ClusterSpec> = {}) {
    this.scenario = scenario(spec)
    this.narration = createNarration(this.scenario.cluster)
    this.scenario.boot()
    this.scenario.advance(Math.max(0, demoStart - this.scenario.now))
  }

  /** Returns the captions so far, without those about system namespaces. */
  captions(): readonly Caption[] {
    this.narration.update(this.scenario.now)
    return this.narration.captions.all().filter(({ namespace }) => !isSystemNamespace(namespace))
  }

  /** Returns the captions as the page would display them now, with their progress and countdowns. */
  displayed(): readonly string[] {
    return this.captions().map((caption) => textAt(caption, this.scenario.now))
  }

  /** Advances virtual time. */
  observe(duration: Micros): void {
    const end = this.scenario.now + duration
    while (this.scenario.now < end) {
      this.scenario.advance(Math.min(readInterval, end - this.scenario.now))
      for (const caption of this.captions()) this.#recordForecast(caption)
    }
  }

  /** Returns the normalized captions so far, one per line, each with the forecast that it had. */
  transcript(): readonly string[] {
    return normalizeCaptions(
      this.captions().map(({ id, text }) => {
        // A forecast that was withdrawn before the caption got its final text never stood beside it.
        const forecast = this.#forecasts.get(id)
        return forecast?.text.startsWith(text) ? `${text}${forecast.displayed}` : text
      }),
    )
  }

  #recordForecast({ id, text, ahead }: Caption): void {
    if (!ahead || this.#forecasts.get(id)?.text === text + ahead.text) return
    const displayed = ` ${textAt({ text: '', ahead }, this.scenario.now)}`
    this.#forecasts.set(id, { text: text + ahead.text, displayed })
  }
}

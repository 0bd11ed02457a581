// Boots a lesson link's cluster before the page's code and the lesson parser have loaded.

import { lessonSpecOf, presets } from '#engine/lab/spec/presets'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { jsonEqual } from '#engine/std/json-equal'
import { type EngineClient, startEngine } from '#hosts/worker/client'
import { decodeLessonHash } from './lesson-link'

interface Options {
  /** The name of a shared worker. Undefined for a dedicated one. */
  readonly name?: string
  /** Whether the user has an attempt at a lesson, which a link without a step continues. */
  hasAttempt?(lessonId: string): boolean
}

/** Hands over the engine if it has this spec, and otherwise closes it. Later calls return undefined. */
export type TakeEngine = (spec?: ClusterSpec) => EngineClient | undefined

/** Starts a paused engine, unless the `Start` headings alone don't determine the link's cluster. */
export async function startEarlyEngine(
  hash: string,
  { name, hasAttempt }: Options = {},
): Promise<TakeEngine> {
  const [decoded, { loadBuiltInLesson, ownLesson }] = await Promise.all([
    decodeLessonHash(hash),
    import('../sources'),
  ])
  const none = () => undefined
  if (!decoded.ok) return none
  const { lesson, step } = decoded.link
  // The code that opens the link retries a failed download, and reports it.
  const source =
    'id' in lesson ? await loadBuiltInLesson(lesson.id).catch(none) : ownLesson(lesson.text)
  if (!source || (step === undefined && hasAttempt?.(source.id))) return none
  const starts = [...source.text.matchAll(/^### Start: *(\S+)( with calls)?/gim)]
  const [, presetId, calls] = starts[0] ?? []
  const preset = presets.find(({ id }) => id === presetId)
  if (!preset || (step && new Set(starts.map(([heading]) => heading)).size > 1)) return none
  const spec = lessonSpecOf(preset, defaultSpec.seed, calls !== undefined)
  const engines = [startEngine(spec, { name, speed: 0, past: { inputs: [], time: 0 } })]
  return (wanted) => {
    const engine = engines.pop()
    return jsonEqual(wanted, spec) ? engine : void engine?.close()
  }
}

import { startEngine } from '#hosts/worker/client'
import type { Lesson } from '#teaching/lessons/format/lesson'
import type { Verifier } from '#teaching/lessons/results/verifier'
import { ENGINE_VERSION } from '../../session/runs/tab-run'

/** A verifier that runs each cluster in a Web Worker of its own. */
export function pageVerifier(lesson: Lesson, signal: AbortSignal): Verifier {
  return {
    lesson,
    signal,
    engineVersion: ENGINE_VERSION,
    startEngine: (spec, past) => startEngine(spec, { past, speed: 0 }),
  }
}

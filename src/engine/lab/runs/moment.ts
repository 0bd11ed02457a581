// Recorded states of a run, which the page can show without waiting for a replay.

import type { KubeObject } from '../../api/object'
import type { ApiResponse } from '../../client/request'
import type { LabCommand } from '../commands/commands'
import type { Caption } from '../explanations/caption'
import type { Story, StoryAnchor } from '../explanations/story'
import type { Inspection, InspectRequest } from '../inspections/inspection'
import type { ClusterSpec } from '../spec/spec'
import type { LabState } from '../state'
import type { RunHistory } from './run'

/** What a paused replay of `past` would report. The build stores some as JSON. */
export interface Moment {
  readonly spec: ClusterSpec
  readonly past: RunHistory
  readonly state: LabState
  /** During an outage of the API, the objects are from its start. */
  readonly objects: readonly KubeObject[]
  /** The only kinds that `objects` has, if the build has left out the others to save bytes. */
  readonly kinds?: readonly string[]
  readonly captions: readonly Caption[]
  /** The results of the stage's usual requests, by `inspectionKey`. */
  readonly inspections: { readonly [key: string]: Inspection | undefined }
  /** The Metrics API's lists, by path. A request without an immediate response is missing. */
  readonly responses: { readonly [path: string]: ApiResponse | undefined }
  /** What the plan's anchor had caused by then. Undefined without an anchor. */
  readonly story: Story | undefined
  /** What the likely first commands do to this moment. Only the build records them, for the demo. */
  readonly effects?: readonly RecordedEffect[]
}

export interface RecordedEffect {
  readonly command: LabCommand
  /** The fields that the command changes at once, before any object can change. */
  readonly state: Partial<LabState>
}

/** The moments that an engine records as its clock passes them. */
export interface RecordingPlan {
  /** Whether to record each caption that is news. */
  readonly captions?: boolean
  /** A followed story. Each new row is recorded, unless `times` is set. */
  readonly anchor?: StoryAnchor | undefined
  /** Virtual times in microseconds, in ascending order. */
  readonly times?: readonly number[]
}

/** Identifies a request, whatever the order of its fields. */
export function inspectionKey(request: InspectRequest): string {
  return JSON.stringify(request, (_, value) =>
    value && typeof value === 'object'
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  )
}

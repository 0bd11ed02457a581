import type { Moment } from '#engine/lab/runs/moment'
import type { RunOutcome } from '#engine/lab/runs/outcome'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Subject } from '../subject'
import type { CopyRecord } from './copy-record'
import type { WorkshopProgress } from './workshop-progress'

/** Everything needed to start a run in a tab: a new cluster, or a recorded run to replay. */
export interface RunStart {
  readonly spec: ClusterSpec
  /** The id under which this tab persists the run. Undefined if the run is not persisted. */
  readonly id: string | undefined
  readonly past?: RunHistory | undefined
  readonly speed?: number | 'max' | undefined
  readonly selection?: Subject | undefined
  /** The task or note from the shared link that the run came from. */
  readonly note?: string | undefined
  /** When the exercise began, in virtual microseconds. Undefined if the run isn't an exercise. */
  readonly exerciseFrom?: number | undefined
  /** The captions that an earlier version stored. Their type belongs to a higher layer. */
  readonly captions?: readonly unknown[] | undefined
  /** The run's final objects and state, for restoring it without replaying its history. */
  readonly outcome?: RunOutcome | undefined
  /** Whether the run is restored from its final state only, without replaying its inputs. */
  readonly isHistorySkipped?: boolean
  /** The editor tabs from a shared link or a run file. */
  readonly texts?: readonly { readonly name: string; readonly text: string }[] | undefined
  /**
   * The editor tabs from a shared link or a run file that were not opened, because the editor had
   * no room.
   */
  readonly unopenedTabs?: readonly { readonly name: string }[] | undefined
  readonly arrangement?: 'machines' | 'app' | undefined
  /** Undefined unless the run began as a copy of a real cluster. */
  readonly copy?: CopyRecord | undefined
  readonly workshop?: WorkshopProgress | undefined
  /** Whether the tab was to resume a run that is no longer stored. */
  readonly isPreviousLost?: boolean
  /** Whether the run has the demo app and its guide. */
  readonly isFirstVisit?: boolean
  /** What the page shows while a new cluster boots. Undefined if it shows the boot. */
  readonly bootMoment?: Moment | undefined
}

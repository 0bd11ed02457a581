// The record of one revision, with the JSON field names of Helm's `pkg/release/v1`.

import type { Labels } from '../../../api/machinery/selectors'
import { formatMicroTime } from '../../../api/machinery/time'
import { encodeBase64 } from '../../../std/base64'
import { sortKeys } from '../../../std/go-text'
import type { HelmCall } from '../call'
import type { Chart, ChartFile } from '../chart/chart'
import { coalesceValues } from '../chart/coalesce'
import type { Hook } from '../chart/manifests'
import type { Values } from '../templates/values'

export type ReleaseStatus =
  | 'deployed'
  | 'failed'
  | 'superseded'
  | 'uninstalling'
  | 'uninstalled'
  | `pending-${'install' | 'upgrade' | 'rollback'}`

/** An operation changes `info` and the hooks' `last_run` as it proceeds, and stores the record. */
export interface Release {
  readonly name: string
  readonly info: {
    readonly first_deployed?: string
    readonly last_deployed?: string
    deleted?: string
    description?: string
    status: ReleaseStatus
    readonly notes?: string
  }
  readonly chart: ReturnType<typeof storedChart>
  /** The values that the user supplied. Undefined if there are none. */
  readonly config?: Values
  readonly manifest?: string
  readonly hooks?: readonly ReleaseHook[]
  /** The revision. */
  readonly version: number
  readonly namespace: string
  /** Server-side or client-side apply. Undefined in Helm 3's records, which means client-side. */
  readonly apply_method?: 'ssa' | 'csa'
  /** The labels of the record's Secret. They are not part of the JSON. */
  readonly labels: Labels
}

export interface ReleaseHook extends Hook {
  last_run?: {
    readonly started_at?: string
    readonly completed_at?: string
    readonly phase: '' | 'Running' | 'Succeeded' | 'Failed'
  }
}

/** Returns the part of a chart that a record keeps. Helm leaves out the subcharts. */
export function storedChart({ metadata, lock, templates, values, schema, files }: Chart) {
  const encode = ({ name, data }: ChartFile) => ({ name, data: encodeBase64(data) })
  return {
    metadata,
    lock: lock ?? null,
    templates: templates.map(encode),
    values: sortKeys(values),
    schema: schema === undefined ? null : encodeBase64(schema),
    files: files.map(encode),
  }
}

/** Merges a release's values into the defaults of its chart. */
export function computedValues({ chart: { metadata, values }, config = {} }: Release): Values {
  const chart = { metadata, values: values ?? {}, templates: [], files: [], dependencies: [] }
  return sortKeys(coalesceValues(chart, config))
}

/** Returns the current time in Go's `RFC3339Nano`. */
export const timestamp = ({ env }: HelmCall): string =>
  formatMicroTime(env.now()).replace(/\.?0*Z$/, 'Z')

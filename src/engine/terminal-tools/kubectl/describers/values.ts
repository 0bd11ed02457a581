// Formats timestamps, selectors and other values for the describers.

import type { LabelSelector } from '../../../api/generated/meta-v1'
import { formatRequirements, selectorRequirements } from '../../../api/machinery/selectors'
import {
  formatTime,
  humanDuration,
  monthNames,
  parseTime,
  weekdayOf,
} from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import { controllerOf } from '../../../api/object'
import type { Micros } from '../../../sim/time'
import { compareText } from '../../../std/go-text'

const dayNames = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
const secondMicros = 1_000_000
const daySeconds = 86_400

/**
 * Formats a timestamp like Go's `time.RFC1123Z`: `Thu, 01 Jan 2026 00:00:07 +0000`. A missing
 * timestamp is formatted as Go's zero time.
 */
export function formatRfc1123(time: string | undefined): string {
  const micros = parseTime(time ?? '')
  if (micros === undefined) return 'Mon, 01 Jan 0001 00:00:00 +0000'
  const [year, month, day, clock] = formatTime(micros).split(/[-TZ]/)
  const weekday = dayNames[weekdayOf(Math.floor(micros / secondMicros / daySeconds))]
  return `${weekday}, ${day} ${monthNames[Number(month) - 1]} ${year} ${clock} +0000`
}

/**
 * Formats the time elapsed since a timestamp, such as `5m12s`. kubectl's `translateTimestampSince`.
 */
export function formatSince(time: string | undefined, now: Micros): string {
  const micros = parseTime(time ?? '')
  return micros === undefined ? '<unknown>' : humanDuration(now - micros)
}

/** Formats a label selector as `app=web,tier in (a,b)`, or as `<none>` if it is empty. */
export function selectorText(selector: LabelSelector | undefined): string {
  return formatRequirements(selectorRequirements(selector) ?? []) || '<none>'
}

/** Formats a map as `a=1,b=2`, sorted by key, or as `<none>` if it is empty. */
export function pairsText(pairs: { readonly [key: string]: string } | undefined): string {
  const sorted = Object.entries(pairs ?? {}).sort(([a], [b]) => compareText(a, b))
  return sorted.map(([key, value]) => `${key}=${value}`).join(',') || '<none>'
}

export const sortedKeys = (map: object | undefined) => Object.keys(map ?? {}).sort(compareText)

/**
 * Formats an object's controller, such as `ReplicaSet/web-5d8f`. Undefined if the object has no
 * controller.
 */
export function controllerName(object: KubeObject): string | undefined {
  const owner = controllerOf(object)
  return owner && `${owner.kind}/${owner.name}`
}

export const formatTrueFalse = (value: boolean | undefined) => (value ? 'True' : 'False')

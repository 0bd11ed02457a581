import { Copy } from 'lucide-react'
import { useEffect, useState } from 'react'
import { splitKey } from '#engine/api/object'
import { shortenPodNames } from '#engine/lab/explanations/pod-names'
import {
  type BrowserState,
  hasFailed,
  type PageLoad,
  type Responder,
} from '#engine/lab/traffic/browser'
import { pageResourcesMax } from '#engine/lab/traffic/web-page'
import { IconButton } from '../base/controls/icon-button'
import { goTo } from '../commands/go-to'
import { huesOf } from '../kinds/workloads/hues'
import { copyName } from '../marks/copy-name'
import { Spotlight } from '../marks/spotlight'
import { useSession } from '../session/owners/contexts'
import { useLab, useObject, useValue } from '../session/sources/hooks'
import { PAGE_SIZE_TEXT } from './error-page'
import { countMarks, loadMarks } from './load-marks'

/** A shorter load shows no “Loading…”, which would flicker once a second. */
const SLOW_LOAD_MS = 400
const SHOWN_MARKS_MIN = 5
const MARK_WIDTH = 17

interface Props {
  readonly browser: BrowserState
  /** False while a lesson hides what a real browser wouldn't show. */
  readonly isExplained: boolean
}

/** The status of the latest load, the pod that responded, and a strip of the last loads. */
export function BrowserFoot({ browser, isExplained }: Props) {
  const { loads, isLoading, keepsReloading } = browser
  const load = loads.at(-1)
  const { page } = useSession()
  const pod = load?.responder?.pod
  const isPaused = useLab((state) => state?.activity === 'paused', [])
  const isSlow = useIsSlow(isLoading, load?.id)
  const cause = isExplained && typeof load?.status === 'number' && load.cause
  return (
    <div className="shrink-0 px-2.5" data-testid="browser-foot">
      {cause && <p className="pt-1 text-xs wrap-anywhere">{cause}</p>}
      {load?.isIncomplete && (
        <p className="pt-1 text-xs text-muted">
          This browser loads at most {pageResourcesMax} pictures and styles, and {PAGE_SIZE_TEXT} in
          all.
        </p>
      )}
      <div className="flex min-h-7 items-center gap-x-3 @max-[300px]:flex-wrap">
        <p
          className="min-w-0 truncate @max-[300px]:max-w-[calc(100%-24px)]"
          role="status"
          aria-live={keepsReloading ? 'off' : 'polite'}
        >
          {!load || isSlow ? (
            isPaused ? (
              'Loading, but the clock is paused'
            ) : (
              'Loading…'
            )
          ) : (
            <>
              <b translate="no" className={hasFailed(load) ? 'text-red' : ''}>
                {load.status}
              </b>
              {isExplained && load.responder && <FromPod {...load.responder} />}
            </>
          )}
        </p>
        {isExplained && pod && (
          <IconButton
            icon={Copy}
            label="Copy pod name"
            className="-mx-2 border-transparent"
            onClick={() => copyName(page, splitKey(pod).name)}
          />
        )}
        {isExplained && loads.length > 1 && <LoadStrip {...browser} />}
      </div>
      {isExplained && <StripLegend loads={loads} />}
    </div>
  )
}

function useIsSlow(isLoading: boolean, lastId = 0): boolean {
  const [slowAfterId, setSlowAfterId] = useState<number>()
  useEffect(() => {
    if (!isLoading) return undefined
    const timer = setTimeout(() => setSlowAfterId(lastId), SLOW_LOAD_MS)
    return () => clearTimeout(timer)
  }, [isLoading, lastId])
  return isLoading && slowAfterId === lastId
}

function FromPod({ pod: key, node }: Responder) {
  const { page, cluster } = useSession()
  const exists = useObject(cluster.pods, key) !== undefined
  const { name } = splitKey(key)
  const subject = { kind: 'pod', key } as const
  return (
    <>
      {' from '}
      <button
        type="button"
        translate="no"
        className="enabled:text-accent enabled:underline"
        title={exists ? name : `${name} no longer exists`}
        disabled={!exists}
        onClick={() => goTo(page, subject)}
      >
        {shortenPodNames(name)}
      </button>
      {node && ` on ${node}`}
      <Spotlight subjects={[subject]} width={3} line="dashed" />
    </>
  )
}

/** The latest load is on the right. Those that don't fit wrap out of sight, but the failures' tile stays. */
function LoadStrip({ loads, failures }: BrowserState) {
  const marks = loadMarks(loads)
  const hues = useValue(huesOf(useSession())).workloads
  const summary = countMarks(marks).map(({ count, label }) => `${count} × ${label}`)
  return (
    <>
      <span aria-hidden className="-mr-2 ml-auto text-xs text-muted @max-[420px]:hidden">
        {marks.find(({ heading }) => heading)?.heading}
      </span>
      <div
        role="img"
        aria-label={`The last ${marks.length} loads: ${summary.join('; ')}`}
        className="flex h-[18px] shrink-[99] @max-[420px]:ml-auto flex-row-reverse flex-wrap gap-0.5 overflow-hidden"
        style={{ minWidth: Math.min(marks.length, SHOWN_MARKS_MIN) * MARK_WIDTH }}
        data-testid="browser-strip"
      >
        {marks.toReversed().map(({ id, text, tone, label, workload = '' }) => (
          <span
            key={id}
            className="load-mark"
            data-tone={tone}
            data-hue={hues[workload] ?? 0}
            title={label}
          >
            {text}
          </span>
        ))}
      </div>
      {failures && (
        <span
          className="load-mark -ml-1"
          data-tone="failed"
          data-testid="browser-failures"
          title={`The latest failed with ${failures.latest.status}. ${failures.latest.cause ?? ''}`}
        >
          {failures.count} failed
        </span>
      )}
    </>
  )
}

/** Names the workloads that the strip's letters stand for. */
function StripLegend({ loads }: { readonly loads: readonly PageLoad[] }) {
  const workloads = countMarks(loadMarks(loads)).filter(({ text }) => /[A-Z]/.test(text))
  if (workloads.length === 0) return null
  return (
    <p className="truncate pb-1 text-right text-xs text-muted">
      {workloads
        .map(({ text, label, count }) => `${text} is ${label} (${count} of ${loads.length})`)
        .join(', ')}
    </p>
  )
}

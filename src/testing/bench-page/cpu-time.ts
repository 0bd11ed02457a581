import type { Browser, Page } from '@playwright/test'

interface TraceEvent {
  readonly name: string
  readonly pid: number
  readonly tid: number
  /** The thread's CPU time for this event, in microseconds. Only complete events have it. */
  readonly tdur?: number
  readonly args?: { readonly name?: string }
}

/**
 * The CPU time used while an action ran, in milliseconds. Unlike wall time, it excludes other
 * programs on the computer.
 */
export interface CpuTime {
  /** The CPU time of the longest task on the page's main thread. */
  readonly longest: number
  /** The total CPU time of the page's main thread. */
  readonly page: number
  /**
   * The total CPU time of the dedicated workers, such as the editor's. An engine in a shared worker
   * is not counted.
   */
  readonly workers: number
}

/** Returns the CPU time of the page's longest task while `action` ran, in milliseconds. */
export async function longestTaskCpuTime(
  browser: Browser,
  page: Page,
  action: () => Promise<void>,
): Promise<number> {
  return (await measureCpuTime(browser, page, action)).longest
}

/** Measures CPU time during `action`, from the `RunTask` events of a Chromium trace. */
export async function measureCpuTime(
  browser: Browser,
  page: Page,
  action: () => Promise<void>,
): Promise<CpuTime> {
  await browser.startTracing(page, {
    categories: ['__metadata', 'disabled-by-default-devtools.timeline'],
  })
  await action()
  const trace = await browser.stopTracing()
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: TraceEvent[] }
  const taskTimesOf = (thread: RegExp) =>
    traceEvents
      .filter(({ name }) => name === 'RunTask')
      .filter(inThread(threadsNamed(traceEvents, thread)))
      .map(({ tdur = 0 }) => tdur / 1000)
  const mainThreadTasks = taskTimesOf(/^CrRendererMain$/)
  if (mainThreadTasks.length === 0)
    throw new Error('the trace has no task on the main thread of the page')
  const sum = (all: readonly number[]) => all.reduce((total, one) => total + one, 0)
  return {
    longest: mainThreadTasks.reduce((most, one) => Math.max(most, one), 0),
    page: sum(mainThreadTasks),
    workers: sum(taskTimesOf(/^DedicatedWorker/)),
  }
}

const threadOf = ({ pid, tid }: TraceEvent) => `${pid}:${tid}`

/**
 * Returns the threads whose name matches, as `pid:tid`. They come from every renderer process, but
 * only the page's own process is busy.
 */
function threadsNamed(events: readonly TraceEvent[], pattern: RegExp): ReadonlySet<string> {
  const names = events.filter(({ name }) => name === 'thread_name')
  return new Set(names.filter(({ args }) => pattern.test(args?.name ?? '')).map(threadOf))
}

function inThread(threads: ReadonlySet<string>): (event: TraceEvent) => boolean {
  return (event) => threads.has(threadOf(event))
}

// `kubarium workshop check`: plays a teacher's own course, and prints what a student will meet.
import path from 'node:path'
import { OpenError } from '#engine/import-export/app/limits'
import { PlayError } from '#teaching/lessons/play/send'
import { checkWorkshop } from '#teaching/workshops/check/check-workshop'
import { conclusions, hasFailure, type WorkshopReport } from '#teaching/workshops/check/report'
import { formatReport } from '#teaching/workshops/check/report-text'
import { isMarkdown } from '#teaching/workshops/format/files'
import { readWorkshop } from '#teaching/workshops/format/read-workshop'
import { findScenarios } from '#teaching/workshops/format/scenario'
import type { Workshop, WorkshopPage } from '#teaching/workshops/format/workshop'
import type { Downloader } from '../../worker/download/downloader'
import { downloadOwnFile } from '../../worker/download/own-files'
import { Engine } from '../../worker/engine'
import { parseArguments, UsageError } from '../command-line'
import { downloadFlags, parseDownloadPolicy } from '../download/flags'
import { nodeDownloader } from '../download/node-downloader'
import { printable, showProgress } from '../lesson-files'
import { expandWildcards } from '../path-arguments'
import { readError } from '../what-if/list-source'
import { findCourseRoot, readPath } from './read-path'

/** Returns the exit code. With `--json`, several workshops print an array. */
export async function workshopCommand(args: readonly string[], cwd: string): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    ...downloadFlags,
    json: { type: 'boolean' },
    'fail-on': { type: 'string' },
  })
  const [verb, ...paths] = positionals
  if (verb !== 'check' || paths.length === 0)
    throw new UsageError('workshop takes "check", and then folders, archives or Markdown files')
  const isFailure = failureTest(values['fail-on'] as string | undefined)
  const download = nodeDownloader(parseDownloadPolicy(values))
  const reports: (WorkshopReport & { path: string })[] = []
  let unreadCount = 0
  const reportUnread = (arg: string, error: unknown): [] => {
    const failure = readError(arg === '.' ? 'this folder' : arg, error)
    if (!(failure instanceof OpenError || failure instanceof PlayError)) throw failure
    console.error(printable(failure.message))
    unreadCount += 1
    return []
  }
  for (const arg of expandWildcards(paths, cwd)) {
    for (const read of await findWorkshops(path.resolve(cwd, arg)).catch((error) =>
      reportUnread(arg, error),
    )) {
      try {
        const workshop = read()
        const report = await check(workshop, download)
        reports.push({ path: path.join(arg, workshop.scenario ?? ''), ...report })
        if (!values.json)
          console.log(`${formatReport(report).split('\n').map(printable).join('\n')}\n`)
      } catch (error) {
        reportUnread(arg, error)
      }
    }
  }
  if (values.json && reports.length > 0)
    console.log(JSON.stringify(reports.length + unreadCount === 1 ? reports[0] : reports, null, 2))
  return unreadCount > 0 ? 2 : Number(reports.some(isFailure))
}

/** With `--fail-on`, a report fails if its conclusion is that one, or a worse one. */
function failureTest(failOn: string | undefined): (report: WorkshopReport) => boolean {
  if (failOn === undefined) return hasFailure
  const choices: readonly string[] = conclusions.slice(1)
  const rank = choices.indexOf(failOn)
  if (rank < 0) throw new UsageError(`--fail-on takes one of ${choices.join(', ')}`)
  return ({ conclusion }) => choices.indexOf(conclusion) >= rank
}

/** Returns a function that reads each workshop, so that a broken scenario doesn't stop the others. */
async function findWorkshops(given: string): Promise<readonly (() => Workshop)[]> {
  const source = await readPath(given)
  if (isMarkdown(given)) {
    // One page is played alone, but with its course's files and settings, if they can be read.
    const root = findCourseRoot(path.dirname(given))
    const folder = await Promise.resolve(root ?? path.dirname(given))
      .then(readPath)
      .catch((error) => (root ? Promise.reject(error) : source))
    const page = path.relative(root ?? path.dirname(given), given).replaceAll(path.sep, '/')
    const files = new Map([...folder.files, [page, source.files.get(path.basename(given))!]])
    const warnings = [
      ...folder.warnings,
      `${page} is played alone, ${root ? '' : 'with only the files of its folder and '}without what earlier pages create.`,
    ]
    return [() => readWorkshop({ ...folder, files, warnings }, undefined, page)]
  }
  const scenarios = findScenarios(source)
  return (scenarios.length > 0 ? scenarios : [undefined]).map(
    (one) => () => readWorkshop(source, one),
  )
}

function check(workshop: Workshop, download: Downloader): Promise<WorkshopReport> {
  const onFailure = (message: string) =>
    console.error(printable(`The simulation stopped: ${message}`))
  let loggedPage: WorkshopPage | undefined
  return checkWorkshop(workshop, {
    startCluster(spec, download) {
      const engine = new Engine({ spec, speed: 0, download, catchesProgramErrors: true, onFailure })
      return { lab: engine, transport: engine.transport, close: () => engine.close() }
    },
    download: async (url, signal) =>
      (await downloadOwnFile(workshop, url)) ?? download(url, signal),
    onProgress(_share, page, command = '') {
      const place = `[${workshop.pages.indexOf(page) + 1}/${workshop.pages.length}] ${page.path}`
      if (!process.stderr.isTTY && page !== loggedPage) console.error(printable(place))
      loggedPage = page
      showProgress(`${place} ${command}`)
    },
  }).finally(() => showProgress(''))
}

// Gets the cluster ready for the page that the user reads: its files, its scripts and its directory.

import { parentOf } from '#engine/import-export/app/paths'
import type { LabChannel } from '#engine/lab/lab'
import type { ParsedPage } from '#teaching/workshops/format/parse-page'
import { commandsOf, type Workshop } from '#teaching/workshops/format/workshop'
import {
  enterInstalled,
  homePath,
  install,
  prepareDirectory,
} from '#teaching/workshops/play/install'
import type { StartedLine } from '#teaching/workshops/play/lines'
import { foregroundLine, scriptLine, startScript } from '#teaching/workshops/play/scripts'
import { small } from '../../base/window-width'
import type { Run } from '../../session/owners/run'
import type { Session } from '../../session/owners/session'
import { perRun, perSession, runStore } from '../../session/owners/stores'
import { flushRun } from '../../session/runs/persist-run'
import { updateWorkshopProgress, workshopStore } from '../../session/teaching/open-workshop'
import { setExercise, spoilersOf } from '../../session/teaching/spoilers'
import { changeDirectory } from './page-directory'
import { deleteReplacedFiles } from './stored-files'
import { enqueue, selectShell, typeUnasked } from './typing'
import { markPrepared, updateFiles } from './update-files'

/** How much of a script's time is skipped. After that, it goes on beside the user. */
const skippedTime = '2m'

export const preparationStore = runStore<{
  readonly isBusy?: boolean
  readonly error?: string | undefined
}>(() => ({}))

/** The page and the version that a session prepared last. Undefined before its first. */
const latestOf = perSession<{ page?: number; id?: string | undefined }>(() => ({}))

const firstSessionOf = perRun((run) => run.present)

/** `parsed` is undefined if the page has no code. Runs after what the user has already queued. */
export function preparePage(session: Session, page: number, parsed: ParsedPage | undefined): void {
  const { run } = session.page
  const { workshop, progress } = workshopStore(run).getState()
  const { page: before, id } = latestOf(session)
  if (!workshop || (before === page && id === progress?.id)) return
  Object.assign(latestOf(session), { page, id: progress?.id })
  // The user has continued from an earlier moment, in which the checks may not pass.
  if (before === undefined && firstSessionOf(run) !== session)
    updateWorkshopProgress(run, { passed: [] })
  const target = parsed ?? { directory: parentOf(workshop.pages[page]!.path), links: new Map() }
  const commands = commandsOf([...(parsed?.blocks.values() ?? [])])
  const hasOwnCd = commands.some(({ text }) => /(^|[;&] *)cd /m.test(text))
  const path = homePath(workshop, target.directory)
  // An installed directory is entered at once, before the user can type the page's first command.
  const isPrepared = id === progress?.id && progress?.preparedAt.files !== undefined
  const entered = isPrepared && enterInstalled(workshop, target)
  if (entered) changeDirectory(session, { path, command: entered, hasOwnCd })
  void enqueue(session, async () => {
    const { lab } = session.engine
    preparationStore(run).setState({ isBusy: true })
    await lab.whenReady()
    const isNew = await once(run, 'files', async () => {
      if (workshop.pages.some(({ verify }) => verify)) setExercise(run.page, 0)
      preparationStore(run).setState({ error: await install(lab, workshop) })
      await endSetup(run)
    })
    if (progress?.earlierChecksums) {
      await run.page.editor.freeTabNames()
      await updateFiles(session)
      // A failure only leaves unused files in the browser.
      deleteReplacedFiles(run.page, progress).catch(() => {})
    }
    // A version that was opened meanwhile numbers its scripts differently, and is prepared next.
    if (workshopStore(run).getState().progress?.id === progress?.id)
      await runScripts(run, workshop, page)
    if (isNew && spoilersOf(run.page).isExercise) setExercise(run.page, await timeOf(lab))
    await run.page.editor.freeTabNames()
    // After a reload, the rest of such a page needs the directory to which its `cd` has led.
    const resumes = hasOwnCd && !isNew && before === undefined && !progress?.startDirectory
    const command = !resumes && (await prepareDirectory(lab, workshop, target))
    if (command && !entered && latestOf(session).page === page)
      changeDirectory(session, { path, command, hasOwnCd })
    // The user may have turned the page already, and the first shell belongs in that page's directory.
    if (before === undefined && !small.matches())
      void enqueue(session, async () => void selectShell(session))
  }).then(() => preparationStore(run).setState({ isBusy: false }))
}

const timeOf = async (lab: LabChannel) => (await lab.state()).time

/** The narrator gives no result for what has been done up to now. */
const endSetup = async (run: Run) =>
  markPrepared(run, 'setup', await timeOf(run.present.engine.lab))

/** Runs a part unless the run has it already. A part that the user has gone back before runs again. */
async function once(run: Run, part: string, prepare: () => Promise<unknown>): Promise<boolean> {
  const now = await timeOf(run.present.engine.lab)
  const times = Object.entries(workshopStore(run).getState().progress?.preparedAt ?? {})
  const preparedAt = Object.fromEntries(times.filter(([, time]) => time <= now))
  updateWorkshopProgress(run, { preparedAt })
  if (part in preparedAt) return false
  await prepare()
  markPrepared(run, part, now)
  await flushRun(run.page)
  return true
}

/** Also runs the scripts of the pages that the user has jumped over, because later steps need them. */
async function runScripts(run: Run, workshop: Workshop, current: number): Promise<void> {
  const session = run.present
  const { lab } = session.engine
  const parts = [
    { background: workshop.setup, foreground: undefined },
    ...workshop.pages.slice(0, current + 1),
  ]
  for (const [index, { background, foreground }] of parts.entries()) {
    if (!background && !foreground) continue
    const isSkipped = index <= current
    const started: StartedLine[] = []
    const isNew = await once(run, `scripts ${index}`, async () => {
      for (const [number, path] of [background, isSkipped && foreground].entries())
        if (path)
          started.push(await startScript(lab, scriptLine(workshop, path), `${index}-${number}`))
      if (foreground && !isSkipped) await typeUnasked(session, foregroundLine(workshop, foreground))
    })
    for (const script of started) await script.wait(skippedTime)
    if (isNew) await endSetup(run)
  }
}

// Updates the run's files after the workshop has changed, and asks about those that the user edited.
import { textOf } from '#engine/std/bytes'
import {
  checksumOf,
  type InstalledFile,
  installedFiles,
  readChecksum,
  replaceFile,
} from '#teaching/workshops/play/update'
import { Button } from '../../base/controls/button'
import { saveTabs } from '../../commands/shell/tab-files'
import type { Run } from '../../session/owners/run'
import type { Session } from '../../session/owners/session'
import { runStore } from '../../session/owners/stores'
import { updateWorkshopProgress, workshopStore } from '../../session/teaching/open-workshop'
import { notify } from '../../session/view/ui-state'
import { updateTab } from './files'
import { presentOf, useReading } from './reading'
import { filePart } from './updated-progress'

/** The changed files that await the user's answer. After a reload, `updateFiles` finds them again. */
const editedStore = runStore<{ readonly edited: readonly string[] }>(() => ({ edited: [] }))

export async function updateFiles(session: Session): Promise<void> {
  const { run } = session.page
  const { workshop, progress } = workshopStore(run).getState()
  const pending = Object.entries(progress?.earlierChecksums ?? {}).filter(
    ([location]) => progress?.preparedAt[filePart(location)] === undefined,
  )
  if (!workshop || pending.length === 0) return
  const files = installedFiles(workshop)
  const edited: string[] = []
  for (const [location, earlier] of pending) {
    await saveTabs(session)
    const file = files.get(location)
    const checksum = await readChecksum(session.engine.lab, location)
    const isUnedited = ['', ...earlier].some((other) => other === checksum)
    if (checksum === checksumOf(file)) await markDone(session, location)
    else if (isUnedited) await replace(session, location, file)
    else if (file) edited.push(location)
    else await markDone(session, location)
  }
  editedStore(run).setState({ edited })
}

async function replace(session: Session, location: string, file?: InstalledFile): Promise<void> {
  const error = await replaceFile(session.engine.lab, location, file)
  if (error) return notify(session.page, error, 'bad')
  if (file) updateTab(session, location, textOf(file.data))
  await markDone(session, location)
}

async function markDone({ page, engine }: Session, location: string): Promise<void> {
  markPrepared(page.run, filePart(location), (await engine.lab.state()).time)
}

export function markPrepared(run: Run, part: string, time: number): void {
  const { progress } = workshopStore(run).getState()
  updateWorkshopProgress(run, { preparedAt: { ...progress?.preparedAt, [part]: time } })
}

/** Asks about each edited file. The user can go on working, and look at the file first. */
export function EditedFiles() {
  const { run, workshop } = useReading()
  const { edited } = editedStore.use()
  const preparedAt = workshopStore.use(({ progress }) => progress?.preparedAt)
  const unanswered = edited.filter((location) => preparedAt?.[filePart(location)] === undefined)
  if (unanswered.length === 0) return null
  return (
    <div className="grid gap-1.5 px-2.5 pb-1.5 text-[13px]">
      <p className="text-amber">
        The workshop has new versions of files that you edited. Replacing a file deletes your edits.
      </p>
      {unanswered.map((location) => {
        const shown = location.replace(/^(?!\/|node01:)/, '~/')
        return (
          <div key={location} className="flex flex-wrap items-center gap-1.5">
            <code className="mr-auto wrap-anywhere">{shown}</code>
            <Button
              aria-label={`Keep mine: ${shown}`}
              onClick={() => markDone(presentOf(run), location)}
            >
              Keep mine
            </Button>
            <Button
              aria-label={`Replace file: ${shown}`}
              // The second click of a double click could land on another file's button.
              onClick={({ detail: clickCount }) =>
                clickCount < 2 &&
                replace(presentOf(run), location, installedFiles(workshop).get(location))
              }
            >
              Replace file
            </Button>
          </div>
        )
      })}
    </div>
  )
}

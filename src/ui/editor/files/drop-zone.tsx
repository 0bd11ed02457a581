import { FileDown } from 'lucide-react'
import { useEffect, useState } from 'react'
import { usePage, useSession } from '../../session/owners/contexts'
import { notify } from '../../session/view/ui-state'
import type { OpenOthers } from './open-chosen'

/**
 * Opens files and directories that are dropped anywhere on the page. Otherwise a drop that misses
 * the editor would make the browser navigate to the file.
 */
export function DropZone({ openOthers }: { readonly openOthers: OpenOthers }) {
  const page = usePage()
  const session = useSession()
  const [over, setOver] = useState(false)
  useEffect(() => {
    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false
    const onOver = (event: DragEvent) => {
      if (!hasFiles(event)) return
      event.preventDefault()
      event.stopPropagation()
      if (event.dataTransfer) event.dataTransfer.dropEffect = 'copy'
      setOver(true)
    }
    const onLeave = (event: DragEvent) => {
      if (event.relatedTarget === null) setOver(false)
    }
    const onDrop = (event: DragEvent) => {
      setOver(false)
      if (!hasFiles(event) || !event.dataTransfer) return
      event.preventDefault()
      event.stopPropagation()
      // The browser clears `dataTransfer` when the event ends.
      const { items, files } = event.dataTransfer
      const entries = [...items].flatMap((item) => item.webkitGetAsEntry?.() ?? [])
      const drop = { entries, files: [...files] }
      import('./open-chosen')
        .then(({ openDrop }) => openDrop(session, drop, openOthers))
        .catch((error: unknown) => {
          notify(page, `Couldn't read the files: ${String(error)}`, 'bad')
        })
    }
    addEventListener('dragover', onOver, true)
    addEventListener('dragleave', onLeave, true)
    addEventListener('drop', onDrop, true)
    return () => {
      removeEventListener('dragover', onOver, true)
      removeEventListener('dragleave', onLeave, true)
      removeEventListener('drop', onDrop, true)
    }
  }, [openOthers, session])
  if (!over) return null
  return (
    <div className="pointer-events-none fixed inset-3 z-50 grid place-items-center rounded-2xl border-2 border-dashed border-accent">
      <span className="flex items-center gap-3 rounded-xl border border-accent bg-accent-soft px-5 py-4 text-sm text-accent shadow-lg">
        <FileDown size={20} aria-hidden />
        Drop manifests, a folder, an archive, a course, a lesson or results to open them
      </span>
    </div>
  )
}

import { FileDown } from 'lucide-react'
import { useEffect, useState } from 'react'

/** The hint while files are dragged over the page. `capture-input.ts` receives the drop. */
export function DropZone() {
  const [over, setOver] = useState(false)
  useEffect(() => {
    const onOver = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return
      event.stopPropagation()
      event.dataTransfer.dropEffect = 'copy'
      setOver(true)
    }
    const onLeave = (event: DragEvent) => {
      if (event.relatedTarget === null) setOver(false)
    }
    const onDrop = (event: DragEvent) => {
      // Monaco would insert the files' names.
      if (event.dataTransfer?.types.includes('Files')) event.stopPropagation()
      setOver(false)
    }
    addEventListener('dragover', onOver, true)
    addEventListener('dragleave', onLeave, true)
    addEventListener('drop', onDrop, true)
    return () => {
      removeEventListener('dragover', onOver, true)
      removeEventListener('dragleave', onLeave, true)
      removeEventListener('drop', onDrop, true)
    }
  }, [])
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

import { BookOpen, FolderOpen, WrapText } from 'lucide-react'
import { useRef } from 'react'
import { openFiles } from './files/open-files'
import { useEditorRequests } from './requests'

/** The editor's toolbar, with the Examples, Open and Format buttons. */
export function EditorTools({ onFormat }: { onFormat(): void }) {
  const picker = useRef<HTMLInputElement>(null)
  const { setGallery } = useEditorRequests.getState()
  return (
    <div className="flex h-10 shrink-0 items-center gap-1.5 border-b border-line px-2">
      <h2 className="sr-only">Manifest</h2>
      <button
        type="button"
        className="btn h-7"
        onClick={() => setGallery(true)}
        title="Browse example manifests"
        data-testid="examples"
      >
        <BookOpen size={14} aria-hidden /> <span className="narrow-hidden">Examples</span>
      </button>
      <button
        type="button"
        className="btn h-7"
        onClick={() => picker.current?.click()}
        title="Open manifests or a Dockerfile. You can also drop files or folders here."
        data-testid="open-files"
      >
        <FolderOpen size={14} aria-hidden /> <span className="narrow-hidden">Open</span>
      </button>
      <input
        ref={picker}
        type="file"
        multiple
        className="hidden"
        tabIndex={-1}
        aria-hidden
        onChange={(event) => {
          const input = event.currentTarget
          void openFiles([...(input.files ?? [])]).then(() => {
            input.value = ''
          })
        }}
        data-testid="file-input"
      />
      <button
        type="button"
        className="btn ml-auto h-7"
        onClick={onFormat}
        title="Format the manifest (Shift+Alt+F)"
        data-testid="format"
      >
        <WrapText size={14} aria-hidden /> <span className="narrow-hidden">Format</span>
      </button>
    </div>
  )
}

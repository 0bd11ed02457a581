import { type FormEvent, useEffect, useRef, useState } from 'react'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { TextField } from '../../base/controls/fields'
import { usePage, useSession } from '../../session/owners/contexts'
import { openDialog } from '../../session/view/ui-state'
import { openUrl } from './open-url'

/** Asks for a URL, and opens its file in the editor. Closing the dialog aborts the download. */
export default function OpenUrlDialog() {
  const page = usePage()
  const session = useSession()
  const [url, setUrl] = useState('')
  const [error, setError] = useState<string>()
  const [isLoading, setIsLoading] = useState(false)
  const download = useRef<AbortController>(undefined)
  useEffect(() => () => download.current?.abort(), [])
  const close = () => openDialog(page, undefined)
  const submit = async (event: FormEvent) => {
    event.preventDefault()
    if (isLoading) return
    download.current = new AbortController()
    const { signal } = download.current
    setError(undefined)
    setIsLoading(true)
    const failure = await openUrl(session, url.trim(), signal)
    if (signal.aborted) return
    setIsLoading(false)
    setError(failure)
    if (failure === undefined) close()
  }
  return (
    <DialogFrame title="Open from URL" onClose={close}>
      <form className="grid gap-5 text-sm" onSubmit={submit}>
        <TextField
          label="URL"
          hint="a GitHub repository or folder, or a file or an archive on any site"
          value={url}
          error={error}
          autoFocus
          onChange={setUrl}
        />
        <div className="flex items-center gap-2">
          <span role="status" className="mr-auto text-muted">
            {isLoading && 'Downloading…'}
          </span>
          <Button className="h-9 px-4" onClick={close}>
            Cancel
          </Button>
          <Button type="submit" variant="primary" className="h-9 px-4" disabled={url.trim() === ''}>
            Open
          </Button>
        </div>
      </form>
    </DialogFrame>
  )
}

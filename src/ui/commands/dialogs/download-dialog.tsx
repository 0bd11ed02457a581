import { useRef, useState } from 'react'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import type { ConsentQuestion, FileQuestion, Prompt } from '../../session/downloads/prompts'
import { presenterStore } from '../../session/view/presenter-mode'

const URL_CLASS = 'max-h-24 overflow-auto break-all font-mono text-[13px]'

/** Asks whether a site may be contacted, or for the file if its download failed. */
export default function DownloadDialog({ prompt }: { readonly prompt: Prompt }) {
  return prompt.kind === 'consent' ? <ConsentDialog {...prompt} /> : <FileDialog {...prompt} />
}

/** No button has the focus, so that an Enter meant for the terminal can't give consent. */
function ConsentDialog(prompt: ConsentQuestion & Prompt) {
  const { url, site, server, isUserInitiated, isLinked, isWorkshop, answer } = prompt
  return (
    <DialogFrame title={`Download from ${site}?`} onClose={() => answer(false)}>
      <div className="grid gap-3 text-sm">
        {isWorkshop && <p>This opens a workshop. Its scripts run in a new simulated cluster.</p>}
        {isLinked && !isWorkshop && <p>This link opens files in the editor. It applies nothing.</p>}
        {!isUserInitiated && !isLinked && <p>A command in this lesson or run requests a file.</p>}
        <p className={URL_CLASS}>{url}</p>
        <p className="text-muted">
          {server === undefined
            ? "Kubarium's server fetches it from its mirror."
            : `Your browser requests it from ${server}, which sees your IP address. No cookies are sent.`}{' '}
          The file becomes part of this run and its links.
        </p>
        <p className="text-muted">The site stays allowed until you remove it in Settings.</p>
        <div className="mt-2 flex justify-end gap-2">
          <Button className="h-9 px-4" onClick={() => answer(false)}>
            Cancel
          </Button>
          <Button variant="primary" className="h-9 px-4" onClick={() => answer(true)}>
            Allow site
          </Button>
        </div>
      </div>
    </DialogFrame>
  )
}

function FileDialog({ url, reason, answer }: FileQuestion & Prompt) {
  const [text, setText] = useState('')
  const isPresenting = presenterStore.use((state) => state.on)
  const isArchive = /\.(tgz|gz|tar|zip)(\?|$)/.test(url)
  const picker = useRef<HTMLInputElement>(null)
  return (
    <DialogFrame
      title="Couldn't download the file"
      wide={isPresenting}
      onClose={() => answer(false)}
    >
      <div className="grid gap-3 text-sm">
        <p>{reason}</p>
        <a className={`link ${URL_CLASS}`} href={url} target="_blank" rel="noreferrer">
          {url}
        </a>
        <label className="grid gap-2">
          <span className="text-muted">
            Get the file from this link. Then {!isArchive && 'paste its text here, or '}drop the
            file on the page.
          </span>
          <textarea
            hidden={isArchive}
            className="h-32 resize-none field p-2 font-mono text-[13px]"
            spellCheck={false}
            wrap="off"
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
        </label>
        <input
          ref={picker}
          type="file"
          hidden
          onChange={({ target: { files } }) => files?.[0] && answer(files[0])}
        />
        <div className="mt-2 flex flex-wrap gap-2">
          <Button className="h-9 px-4" onClick={() => picker.current?.click()}>
            Choose file…
          </Button>
          <Button className="ml-auto h-9 px-4" onClick={() => answer(false)}>
            Cancel
          </Button>
          <Button
            variant="primary"
            className="h-9 px-4"
            hidden={isArchive}
            disabled={text === ''}
            onClick={() => answer(new Blob([text]))}
          >
            Use text
          </Button>
        </div>
      </div>
    </DialogFrame>
  )
}

import { type FormEvent, useState } from 'react'
import { homePath } from '#teaching/workshops/play/install'
import { Button } from '../../base/controls/button'
import { openFile, readFile, resolveName, saveFile } from './files'
import { presentOf, useReading } from './reading'

interface Outcome {
  readonly path: string
  readonly state: 'saved' | 'exists' | 'failed'
  readonly message: string
}

/** Saves a block in the terminal's directory. It asks before it replaces another text. */
export function SaveAs(props: { readonly name: string; readonly text: string }) {
  const { run, workshop, parsed } = useReading()
  const [name, setName] = useState(props.name)
  const [outcome, setOutcome] = useState<Outcome>()
  const save = async (event: FormEvent) => {
    event.preventDefault()
    const session = presentOf(run)
    const text = `${props.text.replaceAll('\u00a0', ' ')}\n`
    const path = await resolveName(session, name.trim(), homePath(workshop, parsed.directory))
    const shown = path.replace(/^(?!\/)/, '~/')
    const existing = (await readFile(session, path))?.trim()
    if (
      existing &&
      existing !== text.trim() &&
      !(outcome?.state === 'exists' && outcome.path === path)
    )
      return setOutcome({
        path,
        state: 'exists',
        message: `${shown} already exists, with other content.`,
      })
    const error = await saveFile(session, path, text)
    setOutcome({
      path,
      state: error ? 'failed' : 'saved',
      message: error ? `Couldn't save ${error}.` : `Saved ${shown}.`,
    })
  }
  return (
    <form
      className="grid grid-cols-[auto_1fr] items-center gap-x-1.5 border-b border-line p-1.5"
      onSubmit={save}
    >
      <Button type="submit" disabled={name.trim() === ''}>
        {outcome?.state === 'exists' ? 'Replace' : 'Save as'}
      </Button>
      <input
        className="h-7 w-full min-w-0 field px-2 font-mono text-[13px]"
        aria-label="File name"
        spellCheck={false}
        autoCapitalize="none"
        value={name}
        onChange={({ target }) => {
          setName(target.value)
          setOutcome(undefined)
        }}
      />
      <div role="status" className="col-span-2 px-1 text-[13px] not-empty:pt-1">
        {outcome && `${outcome.message} `}
        {outcome && outcome.state !== 'failed' && (
          <button
            type="button"
            className="link"
            onClick={() => openFile(presentOf(run), outcome.path)}
          >
            Open in editor
          </button>
        )}
      </div>
    </form>
  )
}

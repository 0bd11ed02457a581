// biome-ignore-all lint/suspicious/noArrayIndexKey: a page's text never changes order

import { Check, Copy, Hourglass, TriangleAlert, X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { LineOutcome } from '#engine/lab/inspections/lines'
import { type Block, commandsOf, type WorkshopCommand } from '#teaching/workshops/format/workshop'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { ManualLink } from '../../base/controls/manual-link'
import { copyText } from '../../base/sharing/clipboard'
import { workshopStore } from '../../session/teaching/open-workshop'
import { notify } from '../../session/view/ui-state'
import { BrowserLink } from '../browser-link'
import { InlineCode, Listing } from '../lesson-text'
import { NameChoices } from './name-choices'
import { presentOf, readingStore, useReading } from './reading'
import { SaveAs } from './save-as'
import { standInsOf } from './stand-ins'
import { commandKey, isEditedAtPrompt, runCommand, typingStore } from './typing'

/** `lab gaps` lists the others. */
const shownGapsMax = 3

/** A block with Run for each command, or with Save as if it is a file. */
export function CodeBlock({ block }: { readonly block: Block }) {
  const reading = useReading()
  const { run } = reading
  const { parts, text, file, isAnnotated } = block
  const commands = commandsOf([block])
  const copy = async () =>
    notify(run.page, (await copyText(text)) ? 'Copied.' : 'Select the text to copy it.')
  const runAll = () => {
    for (const command of commands) runCommand(presentOf(run), command)
  }
  return (
    <div className="lesson-block workshop-block" translate="no" lang="en">
      {file && <SaveAs name={file.name} text={text} />}
      {parts.length === 0 && (
        <div className="flex items-start">
          <Sample text={text} />
          <IconButton icon={Copy} label="Copy" onClick={copy} />
        </div>
      )}
      {parts.map((part, index) =>
        typeof part === 'string' ? (
          <Sample key={index} text={part} isMuted />
        ) : (
          <CommandRow key={index} command={part} />
        ),
      )}
      {isAnnotated &&
        commands.length > 1 &&
        commands.every(({ placeholders }) => placeholders.length === 0) && (
          <Button className="m-1.5 ml-auto flex" onClick={runAll}>
            Run all
          </Button>
        )}
      <StandIns images={standInsOf(reading, block)} />
    </div>
  )
}

/** Text that doesn't run. It scrolls, because wrapping would break its columns and indentation. */
function Sample({ text, isMuted }: { readonly text: string; readonly isMuted?: boolean }) {
  const isComment = isMuted && !/^ *[^#\s]|\S {3}/m.test(text)
  return (
    <pre
      className="lesson-listing workshop-sample"
      data-muted={isMuted}
      data-wraps={isComment}
      tabIndex={isComment ? undefined : 0}
    >
      {text
        .replace(/^\n+/, '')
        .trimEnd()
        .split(/^(https?:\/\/\S+)/m)
        .map((part, index) => (
          <BrowserLink key={index} url={part}>
            {part}
          </BrowserLink>
        ))}
    </pre>
  )
}

function CommandRow({ command }: { readonly command: WorkshopCommand }) {
  const { text, placeholders } = command
  const [edited, setEdited] = useState(
    placeholders.length > 0 && !isEditedAtPrompt(command) ? text : undefined,
  )
  return (
    <div data-testid="workshop-command">
      <div className="flex items-start gap-1.5 pr-1.5">
        {edited === undefined ? (
          <Listing text={text} marks={placeholders} />
        ) : (
          <textarea
            className="lesson-listing bg-surface"
            aria-label="Command"
            rows={text.split('\n').length}
            spellCheck={false}
            value={edited}
            onChange={({ target }) => setEdited(target.value)}
          />
        )}
        <RunButton command={command} edited={edited} />
      </div>
      {edited !== undefined && <Warning>Replace {placeholders.join(', ')} first.</Warning>}
      {edited && <NameChoices command={command} text={edited} onFill={setEdited} />}
      <CommandNotes command={command} />
    </div>
  )
}

export function InlineCommand({ block }: { readonly block: Block }) {
  const reading = useReading()
  const [command] = commandsOf([block])
  if (!command) return <InlineCode text={block.text} />
  return (
    <span data-testid="workshop-command" lang="en">
      <InlineCode text={command.text} /> <RunButton command={command} />
      <CommandNotes command={command} />
      <StandIns images={standInsOf(reading, block)} />
    </span>
  )
}

const firstLine = (text: string): string => text.split(/[\n\t]/)[0]!

/** Returns how the command's latest run ended. Undefined if it hasn't been run. */
function useOutcome(command: WorkshopCommand, start: string): LineOutcome | undefined {
  const after = workshopStore.use(
    ({ progress }) => progress?.typedAfter?.[commandKey(progress.page, command)],
  )
  return readingStore.use(({ lines }) =>
    lines.find(({ id, line }) => after !== undefined && id > after && line.startsWith(start)),
  )
}

function RunButton({
  command,
  edited,
}: {
  readonly command: WorkshopCommand
  readonly edited?: string | undefined
}) {
  const { run } = useReading()
  const isQueued = typingStore.use(({ queued }) => queued.includes(command))
  const start = firstLine(edited ?? command.text)
  const outcome = useOutcome(command, start)
  const code = outcome?.code
  const label = edited === undefined && command.placeholders.length > 0 ? 'Edit and run' : 'Run'
  const [Icon, state, tone] =
    isQueued || code === undefined
      ? [Hourglass, isQueued ? 'Queued' : 'Running', 'text-muted']
      : code === 0
        ? [Check, 'Succeeded', 'text-green']
        : [X, `Exited with ${code}`, 'text-red']
  return (
    <span className="workshop-run">
      <span className={`w-3.5 ${tone}`}>
        {(isQueued || outcome) && (
          <Icon size={14} role="img" aria-label={state}>
            <title>{state}</title>
          </Icon>
        )}
      </span>
      <Button
        aria-label={`${label}: ${start}`}
        onClick={({ detail: clickCount }) =>
          clickCount < 2 && runCommand(presentOf(run), command, edited)
        }
      >
        {label}
      </Button>
    </span>
  )
}

/** The command's gaps, the names that fit, and the choice while it waits for a busy terminal. */
function CommandNotes({ command }: { readonly command: WorkshopCommand }) {
  const foreseen = readingStore.use(({ gaps }) => gaps.get(command))
  const reached = useOutcome(command, firstLine(command.text))?.gaps ?? []
  // A stand-in has its own warning.
  const notices = reached
    .filter(({ kind }) => kind !== 'image')
    .map(({ notice }) => notice.replace(/\.?$/, '.'))
  const gap = foreseen ?? [...new Set(notices)].slice(0, shownGapsMax).join('\n')
  const choose = typingStore.use((state) =>
    state.queued[0] === command ? state.choose : undefined,
  )
  const isElsewhere = typingStore.use((state) => choose && state.isElsewhere)
  const { run } = useReading()
  const line = typingStore.use(({ offered }) => offered?.command === command && offered.line)
  return (
    <>
      {line && (
        <span ref={reveal} className="block">
          <NameChoices
            command={command}
            text={line}
            onFill={(text) => runCommand(presentOf(run), command, text)}
          />
        </span>
      )}
      {gap && (
        <Warning>
          {gap} <ManualLink topic="limits" />
        </Warning>
      )}
      {choose && (
        <span className="workshop-note flex-wrap items-center" role="alert" ref={reveal}>
          <span className="w-full">
            {isElsewhere
              ? 'The terminal is in a pod or on a node.'
              : "This command waits until the terminal's program ends."}
          </span>
          <Button variant="primary" onClick={() => choose('new')}>
            Run in new terminal
          </Button>
          <Button onClick={() => choose(isElsewhere ? 'here' : 'interrupt')}>
            {isElsewhere ? 'Run there' : 'Press Ctrl+C'}
          </Button>
          <Button onClick={() => choose('cancel')}>Cancel</Button>
        </span>
      )}
    </>
  )
}

const reveal = (element: Element | null): void => void element?.scrollIntoView({ block: 'nearest' })

function StandIns({ images }: { readonly images: readonly string[] }) {
  if (images.length === 0) return null
  return (
    <Warning>
      A stand-in runs in place of {images.join(', ')}. It won't behave like the real program.{' '}
      <ManualLink topic="standIns" />
    </Warning>
  )
}

export function Warning({ children }: { readonly children: ReactNode }) {
  return (
    <span className="workshop-note text-amber" translate="yes" data-testid="workshop-warning">
      <TriangleAlert size={14} aria-hidden className="h-[1lh] shrink-0" />
      <span className="min-w-0 whitespace-pre-line">{children}</span>
    </span>
  )
}

import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from 'react'
import { actsAsWorker } from '#engine/lab/machine-roles'
import { isExam } from '#engine/lab/spec/spec'
import { ModalDialog } from '../base/controls/modal-dialog'
import type { PageAction } from '../commands/action'
import { useAnswers } from '../commands/answers'
import { AnswerText } from '../marks/answer-text'
import { TermDefinition } from '../marks/term-definition'
import { useCapability } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import {
  type PaletteResult,
  preselectsFirst,
  recentIds,
  recordRecentCommand,
  searchCommands,
  withAnswers,
} from './find'
import { paletteStore } from './palette-state'
import { paletteTargets } from './targets'

interface Props {
  /** Returns the actions that the app shell and its features currently offer. */
  actions(): readonly PageAction[]
  /** Lazily loads additional palette actions, such as those that open the example manifests. */
  moreActions(): Promise<readonly PageAction[]>
}

/** The command palette, which answers questions and finds all actions, machines and objects. */
export default function Palette(props: Props) {
  const close = paletteStore.use((state) => state.close)
  const opener = useRef(document.activeElement)
  useEffect(
    () => () => {
      const { activeElement } = document
      const isLost = !activeElement || activeElement === document.body
      if (isLost && opener.current instanceof HTMLElement) opener.current.focus()
    },
    [],
  )
  return (
    <ModalDialog
      boxClassName="h-fit w-[min(640px,94vw)] overflow-hidden"
      onClose={close}
      placeClassName="z-50 justify-items-center pt-[9vh]"
      aria-label="Command palette"
      className="enlarged"
      data-testid="palette"
    >
      <Search {...props} onDone={close} />
    </ModalDialog>
  )
}

/** Returns the lazily loaded actions, or an empty list until they have loaded. */
function useLazyActions({ moreActions }: Props): readonly PageAction[] {
  const [more, setMore] = useState<readonly PageAction[]>([])
  useEffect(() => {
    let isUnmounted = false
    void moreActions().then((loaded) => isUnmounted || setMore(loaded))
    return () => {
      isUnmounted = true
    }
  }, [moreActions])
  return more
}

/**
 * Holds the palette's query and its results. The query starts with any keys typed before the
 * palette loaded.
 */
function usePaletteSearch(props: Props) {
  const page = usePage()
  const session = useSession()
  const [query, setQuery] = useState('')
  useEffect(() => setQuery((before) => before + paletteStore(page).getState().takeTypeAhead()), [])
  const more = useLazyActions(props)
  const { actions } = props
  const commands = useMemo(() => [...actions(), ...more], [actions, more])
  const targets = useMemo(() => paletteTargets(session), [session])
  const [recent] = useState(recentIds)
  const answers = useAnswers(query)
  const { term, isLoading, excuse } = answers
  const found = useMemo(() => {
    const additions = commands.filter(
      ({ addition }) => addition && addition.id === answers.addition,
    )
    const named = searchCommands(session, { commands, targets, query, recent })
    return withAnswers(page, named, { ...answers, additions })
  }, [session, commands, targets, query, recent, answers])
  const isCommand = found[0]?.isNamed === true
  return {
    query,
    setQuery,
    found,
    term,
    isLoading: isLoading && !isCommand,
    excuse: isCommand ? undefined : excuse,
  }
}

const NO_SELECTION = -1
const CHOICE_ADVICE = "Choose an action from the list, or add its object's name."

const STEPS: { readonly [key: string]: number } = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 10,
  PageUp: -10,
}

function Search({ onDone, ...props }: Props & { onDone(): void }) {
  const { query, setQuery, found, term, isLoading, excuse } = usePaletteSearch(props)
  const [selectedIndex, setSelectedIndex] = useState<number>()
  const id = useId()
  const { spec, lab } = useSession()
  const named = spec.installer && lab.get()?.machines.findLast(actsAsWorker)?.id
  const worker = named ?? (isExam(spec) ? 'node01' : 'worker-2')
  const example = useCapability('faults') ? `power off ${worker}` : 'go to web'
  const isPreselected = preselectsFirst(found, query)
  const current = Math.min(selectedIndex ?? (isPreselected ? 0 : NO_SELECTION), found.length - 1)
  const needsChoice = !isPreselected && query !== '' && !found[0]?.isDoubtful
  const advice = needsChoice ? CHOICE_ADVICE : excuse
  const run = (index: number) => {
    const { command, answer } = found[index] ?? {}
    if (!command || command.disabled) return
    if (!answer) recordRecentCommand(command.id)
    onDone()
    // Defer the command until the palette has closed and restored the focus.
    setTimeout(() => command.run(), 0)
  }
  // Enter waits for the index, if the user is quicker.
  const [isEntered, setIsEntered] = useState(false)
  useEffect(() => {
    if (!isEntered || isLoading) return
    setIsEntered(false)
    run(current)
  })
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key]
    if (step !== undefined) {
      event.preventDefault()
      setSelectedIndex(moveSelection(current, step, found.length))
    } else if (event.key === 'Enter') {
      event.preventDefault()
      if (isLoading) setIsEntered(true)
      else run(current)
    }
  }
  return (
    <>
      <input
        role="combobox"
        aria-label="Ask a question, or find an action or an object"
        aria-expanded="true"
        aria-autocomplete="list"
        aria-controls={id}
        aria-activedescendant={current === NO_SELECTION ? undefined : `${id}-${current}`}
        // biome-ignore lint/a11y/noAutofocus: the user opens the palette in order to type
        autoFocus
        spellCheck={false}
        autoComplete="off"
        placeholder={`Ask a question, or type an action such as “${example}”`}
        className="h-12 w-full border-b border-line bg-transparent px-4 text-[15px] outline-none placeholder:text-muted"
        value={query}
        onChange={(event) => {
          setQuery(event.target.value)
          setSelectedIndex(undefined)
          setIsEntered(false)
        }}
        onKeyDown={onKeyDown}
      />
      <p className={advice ? 'px-4 pt-3 text-sm text-muted' : 'sr-only'} role="status">
        {isLoading
          ? 'Searching…'
          : (advice ?? (found[0]?.isDoubtful ? found[0].heading : `${found.length} found`))}
      </p>
      <div aria-live="polite" className="px-1.5 pt-1.5 empty:p-0">
        {term && <TermDefinition term={term} />}
      </div>
      <Results
        id={id}
        found={found}
        isLoading={isLoading}
        current={current}
        onHover={setSelectedIndex}
        onRun={run}
      />
    </>
  )
}

/** Moves the selected index by `step`. Single steps wrap around; page steps stop at the ends. */
function moveSelection(current: number, step: number, count: number): number {
  if (count === 0) return 0
  if (current === NO_SELECTION) return step > 0 ? 0 : count - 1
  if (Math.abs(step) === 1) return (current + step + count) % count
  return Math.min(count - 1, Math.max(0, current + step))
}

interface ResultsProps {
  readonly id: string
  readonly found: readonly PaletteResult[]
  readonly isLoading: boolean
  readonly current: number
  onHover(index: number): void
  onRun(index: number): void
}

function Results({ id, found, isLoading, current, onHover, onRun }: ResultsProps) {
  const box = useRef<HTMLDivElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll again when the results change
  useEffect(() => {
    const option = box.current?.querySelector('[aria-selected="true"]')
    option?.scrollIntoView({ block: 'nearest' })
  }, [current, found])
  return (
    // The input keeps the focus and points to the selected option with `aria-activedescendant`.
    <div
      ref={box}
      id={id}
      role="listbox"
      aria-label="Results"
      aria-busy={isLoading}
      tabIndex={-1}
      className="h-[min(420px,60vh)] overflow-auto p-1.5 outline-none"
      onMouseDown={(event) => event.preventDefault()}
    >
      {found.length === 0 && (
        <p className="px-3 py-6 text-center text-sm text-muted">
          {isLoading
            ? 'Searching…'
            : 'No results. Try other words, or an action such as “scale” or “drain”.'}
        </p>
      )}
      {sectionsOf(found).map(({ heading, startIndex, members }) => (
        // biome-ignore lint/a11y/useSemanticElements: this groups options, not form fields
        <div key={startIndex} role="group" aria-labelledby={`${id}-heading-${startIndex}`}>
          <div
            id={`${id}-heading-${startIndex}`}
            role="presentation"
            className="px-2.5 pt-2 pb-1 text-xs font-semibold text-muted"
          >
            {heading}
          </div>
          {members.map((result, offset) => (
            <Option
              key={result.command.id}
              id={`${id}-${startIndex + offset}`}
              result={result}
              selected={startIndex + offset === current}
              onHover={() => onHover(startIndex + offset)}
              onRun={() => onRun(startIndex + offset)}
            />
          ))}
        </div>
      ))}
    </div>
  )
}

interface ResultSection {
  readonly heading: string
  /** The index of the section's first command among all results. */
  readonly startIndex: number
  readonly members: PaletteResult[]
}

function sectionsOf(found: readonly PaletteResult[]): readonly ResultSection[] {
  const sections: ResultSection[] = []
  for (const [index, result] of found.entries()) {
    const last = sections.at(-1)
    if (last?.heading === result.heading) last.members.push(result)
    else sections.push({ heading: result.heading, startIndex: index, members: [result] })
  }
  return sections
}

interface OptionProps {
  readonly id: string
  readonly result: PaletteResult
  readonly selected: boolean
  onHover(): void
  onRun(): void
}

function Option({ id, result, selected, onHover, onRun }: OptionProps) {
  const { command, answer, isDoubtful } = result
  const { label, keys, disabled, addition } = command
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the input handles the keyboard for all options
    <div
      id={id}
      role="option"
      tabIndex={-1}
      aria-selected={selected}
      aria-disabled={disabled !== undefined}
      data-command={command.id}
      data-add={addition?.id}
      data-target={addition?.target}
      data-answer={answer?.kind}
      data-title={answer?.title}
      data-doubtful={isDoubtful || undefined}
      className={`flex min-h-8 items-center gap-3 rounded-lg px-2.5 py-1 text-[13px] ${selected ? 'bg-accent-soft inset-ring inset-ring-accent' : ''} ${disabled ? 'text-muted' : 'text-ink'}`}
      onMouseMove={selected ? undefined : onHover}
      onClick={onRun}
    >
      {answer ? <AnswerText answer={answer} /> : <span className="min-w-0 truncate">{label}</span>}
      {disabled && <span className="ml-auto shrink-0 text-xs text-muted">{disabled}</span>}
      {addition && !disabled && (
        <span translate="no" className="ml-auto shrink-0 text-xs text-muted">
          {addition.term}
        </span>
      )}
      {keys && !disabled && (
        <kbd className="ml-auto shrink-0 rounded border border-line px-1.5 font-mono text-xs leading-5 text-muted">
          {keys}
        </kbd>
      )}
    </div>
  )
}

import { ChevronDown, FlaskConical, Package, Play, Plus } from 'lucide-react'
import type { HomeChart } from '#engine/lab/inspections/charts'
import { demoManifest } from '#teaching/lessons/demo/manifest'
import { Button } from '../base/controls/button'
import { MenuButton } from '../base/controls/menu-button'
import { Tip } from '../base/controls/tip'
import { useIsSlow } from '../base/loading/use-is-slow'
import { actionDialogStore } from '../commands/dialog-state'
import { reviewStore } from '../commands/review/review-state'
import { supported, supports } from '../session/capabilities'
import { useAutoPause } from '../session/engine/auto-state'
import { clockModeOf } from '../session/engine/clock-mode'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { hidesExplanations, spoilersOf } from '../session/teaching/spoilers'
import { addMenuStore, useIsAddOffered } from '../session/work/add-menu'
import { appliedTextStore } from '../session/work/latest-action'
import type { EditorAction } from './requests'
import type { Busy } from './run/use-exclusive-run'
import { activeTab, tabsStore } from './tabs/tabs'
import { KIND_NEEDS, type TextKind } from './text/text-kind'

export const APPLY_KEYS = /Mac|iPhone|iPad/.test(navigator.platform) ? '⌘⏎' : 'Ctrl ⏎'

/** The main button of each kind of text that can run. */
const BUTTONS = {
  manifest: { icon: Play, label: 'Apply', testId: 'apply' },
  dockerfile: { icon: Package, label: 'Build image…', testId: 'build-image' },
  script: { icon: Play, label: 'Run as controller', testId: undefined },
}

const HINTS: { readonly [kind in TextKind]?: string } = {
  values: "Pass these values to helm with -f and the file's name.",
  kustomization: "Pass this file's directory to kubectl apply -k.",
  file: 'A Dockerfile can copy this file by its name.',
}

interface Props {
  readonly busy?: Busy
  /** A label such as `2 of 5 documents`. Undefined if the buttons act on the whole tab. */
  readonly selected?: string
  readonly kind: TextKind
  /** The app that the buttons act on. Undefined if they act on the tab. */
  readonly app?: HomeChart | undefined
  /** Whether the tab has the first example, unedited. The page then suggests other first steps. */
  readonly isUntouched: boolean
  onStart(action: EditorAction): void
  onOpenLesson(): void
  onCancel(): void
}

/**
 * The editor's footer: the action buttons for the active tab, and the progress of a running action.
 */
export function EditorFooter({
  busy,
  selected,
  kind: textKind,
  app,
  isUntouched,
  onStart,
  onOpenLesson,
  onCancel,
}: Props) {
  const kind = supports(useSession(), KIND_NEEDS[textKind]) ? textKind : undefined
  const button =
    (kind === 'manifest' || kind === 'dockerfile' || kind === 'script') && BUTTONS[kind]
  const appliedText = appliedTextStore.use()
  const hasChanges = tabsStore.use((state) =>
    ['', appliedText].every((text) => text !== activeTab(state).text),
  )
  const hint = kind ? HINTS[kind] : 'Only manifests can be applied to a real cluster.'
  return (
    <div className="shrink-0">
      {busy ? (
        <Progress busy={busy} onCancel={onCancel} />
      ) : (
        selected &&
        kind === 'manifest' && (
          <p className="px-3 pt-1.5 text-xs text-muted" data-testid="selected">
            Applies to the {selected} you selected
          </p>
        )
      )}
      {app?.app && !busy && !selected && (
        <p className="px-3 pt-1.5 text-xs wrap-anywhere text-muted" data-testid="app-target">
          Applies {app.app.kind === 'kustomization' ? 'the kustomization' : 'every manifest'} in{' '}
          <span translate="no">{['~', app.path, app.app.path].filter(Boolean).join('/')}</span>
        </p>
      )}
      <div className="flex h-10 items-center gap-1.5 px-2 translated:h-auto translated:flex-wrap translated:py-2">
        {button && (
          <Button
            variant={isUntouched || (kind === 'manifest' && !hasChanges) ? undefined : 'primary'}
            icon={button.icon}
            title={`${button.label} (${APPLY_KEYS})`}
            onClick={() => onStart('apply')}
            disabled={busy !== undefined}
            data-testid={button.testId}
          >
            {button.label}
          </Button>
        )}
        {kind === 'manifest' && <ApplyMenu busy={busy !== undefined} onStart={onStart} app={app} />}
        {kind === 'manifest' && <AddButton />}
        {kind === 'lesson' && (
          <LessonButtons busy={busy !== undefined} onStart={onStart} onOpen={onOpenLesson} />
        )}
        {hint && <p className="px-1 text-xs text-muted">{hint}</p>}
      </div>
    </div>
  )
}

interface ButtonsProps {
  readonly busy: boolean
  onStart(action: EditorAction): void
}

function ApplyMenu({ busy, app, onStart }: ButtonsProps & Pick<Props, 'app'>) {
  const session = useSession()
  // The first screen has few controls, and its app is applied already.
  const hasOnlyDemo = tabsStore.use(({ tabs }) => tabs.every(({ text }) => text === demoManifest))
  const entry = (id: EditorAction, label: string) => ({
    id,
    label,
    isDisabled: busy,
    run: () => onStart(id),
  })
  const groups = () => [
    supported(session, [
      ...(hidesExplanations(spoilersOf(session.page))
        ? []
        : [{ ...entry('apply-and-follow', 'Apply step by step'), needs: 'clock' as const }]),
      { ...entry('dry-run', 'Dry run'), needs: 'directWrites' },
    ]),
    [entry('delete', app ? "Delete the app's objects…" : 'Delete these objects…')],
  ]
  if (hasOnlyDemo) return null
  return (
    <MenuButton label="More ways to apply" groups={groups} className="btn px-2" testId="apply-menu">
      <ChevronDown size={14} aria-hidden />
    </MenuButton>
  )
}

function AddButton() {
  const { page } = useSession()
  const isOpen = addMenuStore.use(({ request }) => request !== undefined && !request.id)
  const open = (opener: HTMLElement) => {
    const { left, top } = opener.getBoundingClientRect()
    addMenuStore(page).setState({ request: { x: left - 4, y: top - 4, opener } })
  }
  if (!useIsAddOffered()) return null
  return (
    <Button
      icon={Plus}
      aria-haspopup="menu"
      aria-expanded={isOpen}
      onClick={({ currentTarget }) => open(currentTarget)}
      data-testid="add"
    >
      Add
    </Button>
  )
}

function LessonButtons({ busy, onStart, onOpen }: ButtonsProps & { onOpen(): void }) {
  return (
    <>
      <Tip text="Play the solutions and mistakes in separate clusters">
        <Button
          variant="primary"
          icon={FlaskConical}
          onClick={() => onStart('apply')}
          disabled={busy}
          data-testid="test-lesson"
        >
          Test lesson
        </Button>
      </Tip>
      <Button onClick={onOpen} disabled={busy} data-testid="open-as-lesson">
        Open as lesson
      </Button>
    </>
  )
}

function Progress({ busy, onCancel }: { readonly busy: Busy; onCancel(): void }) {
  const { lab } = useSession()
  const paused = clockModeOf(useValue(lab)) === 'paused'
  const isInReview = reviewStore.use((state) => state.review !== undefined)
  const isHeld = useAutoPause() !== undefined
  const isSlow = useIsSlow(true)
  const isAsking = actionDialogStore.use(({ dialog }) => dialog?.kind === 'deletion')
  if (isAsking) return null
  const { action, done, total } = busy
  let text = 'Waiting for the API server…'
  if (action === 'build') text = 'Building the image…'
  else if (action === 'test-lesson') text = total ? `Play ${done + 1} of ${total}…` : 'Testing…'
  else if (isInReview) text = 'Waiting for your review…'
  else if (paused) text = 'The clock is paused. Resume it to get an answer.'
  else if (total > 1) text = `${done} of ${total} objects done`
  else if (isHeld) text = ''
  return (
    <div
      className="flex min-h-8 items-center gap-2 px-3 pt-1 text-xs text-muted"
      data-testid="progress"
    >
      <span role="status" className="min-w-0 flex-1">
        {isSlow && text}
      </span>
      {isSlow && total > 1 && (
        <progress
          className="w-16 shrink-0"
          value={done}
          max={total}
          aria-label={action === 'test-lesson' ? 'Plays done' : 'Objects done'}
        />
      )}
      {isSlow && action !== 'build' && (
        <Button className="h-6 px-2 text-xs" onClick={onCancel} data-testid="cancel">
          Cancel
        </Button>
      )}
    </div>
  )
}

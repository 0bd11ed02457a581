import { type ReactNode, useEffect, useRef } from 'react'
import type { KubeObject } from '#engine/api/object'
import { Button } from '../../base/controls/button'
import { ForbiddenHelp } from '../../commands/access/forbidden-help'
import { useSession } from '../../session/owners/contexts'
import type { LiveObjectState } from '../live-object'
import { focusIfLost } from '../restore-focus'
import { draftsStore, type YamlDraft } from './drafts'
import { type ApplyOutcome, useApply } from './use-apply'
import { changedFields, editableText } from './yaml-text'

interface Props {
  readonly path: string
  readonly draftKey: string
  readonly draft: YamlDraft
  readonly live: Exclude<LiveObjectState, { readonly state: 'loading' }>
}

const TEXT_AREA_CLASS =
  'min-h-72 flex-1 resize-y rounded-lg border border-line-strong bg-stage px-2.5 py-2 font-mono text-xs leading-[18px] whitespace-pre'

/** The inspector's YAML editor. Changes to the live object never overwrite the user's draft. */
export function YamlEditor({ path, draftKey, draft, live }: Props) {
  const session = useSession()
  const { save, discard } = draftsStore(session).getState()
  const { outcome, send, clear } = useApply(path, draftKey)
  const area = useRef<HTMLTextAreaElement>(null)
  useEffect(() => focusIfLost(area.current), [])
  const liveVersion = live.state === 'live' ? live.object : undefined
  const changes = useConcurrentChanges(draftKey, draft, liveVersion)
  const isDeleted = live.state !== 'live'
  const rebase = (text: string) => {
    if (liveVersion) save(draftKey, { text, base: liveVersion })
    clear()
    area.current?.focus()
  }
  const apply = () => {
    if (outcome.state !== 'sending' && !isDeleted) void send(draft)
  }
  const version = draft.base.metadata.resourceVersion
  return (
    <div className="flex h-full flex-col gap-2" data-testid="yaml-editor">
      <div className="flex flex-wrap items-center gap-1.5">
        <Button
          variant="primary"
          disabled={isDeleted}
          title="Ctrl/Cmd+Enter"
          onClick={apply}
          data-testid="yaml-apply"
        >
          {outcome.state === 'sending' ? 'Applying…' : 'Apply'}
        </Button>
        <Button onClick={() => discard(draftKey)} data-testid="yaml-discard">
          Discard
        </Button>
        <span className="ml-auto text-xs text-muted">version {version}</span>
      </div>
      {isDeleted && (
        <Notice tone="tone-grey">
          This object was deleted. Your changes are kept until you discard them.
        </Notice>
      )}
      {!isDeleted && (changes.length > 0 || outcome.state === 'conflict') && (
        <ConflictNotice
          changes={changes}
          outcome={outcome}
          onReload={() => liveVersion && rebase(editableText(liveVersion))}
          onKeep={() => rebase(draft.text)}
        />
      )}
      {outcome.state === 'refused' && (
        <Notice tone="tone-red">
          <span data-testid="yaml-refused">
            {outcome.errors.map((text) => (
              <span key={text} className="block">
                {text}
              </span>
            ))}
          </span>
          <ForbiddenHelp message={outcome.errors[0] ?? ''} />
        </Notice>
      )}
      <textarea
        ref={area}
        className={TEXT_AREA_CLASS}
        aria-label="Object as YAML. Press Ctrl+Enter or Cmd+Enter to apply."
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        wrap="off"
        value={draft.text}
        onChange={(event) => save(draftKey, { ...draft, text: event.target.value })}
        onKeyDown={(event) => {
          if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
            event.preventDefault()
            event.stopPropagation()
            apply()
          }
          if (event.key === 'Escape') event.stopPropagation()
        }}
        data-testid="yaml-text"
      />
      <p className="text-xs text-muted">
        After a reload, your changes are under Closed tabs in the editor's menu.
      </p>
    </div>
  )
}

/**
 * Returns the user-editable fields that changed in the cluster since the draft began. If only the
 * status or server-managed metadata changed, rebases the draft onto the new version.
 */
function useConcurrentChanges(
  draftKey: string,
  draft: YamlDraft,
  liveVersion: KubeObject | undefined,
): readonly string[] {
  const session = useSession()
  const isStale =
    liveVersion !== undefined &&
    liveVersion.metadata.resourceVersion !== draft.base.metadata.resourceVersion
  const changes = isStale && liveVersion ? changedFields(draft.base, liveVersion) : []
  const canRebase = isStale && changes.length === 0
  useEffect(() => {
    if (canRebase && liveVersion)
      draftsStore(session)
        .getState()
        .save(draftKey, { ...draft, base: liveVersion })
  }, [session, canRebase, liveVersion, draftKey, draft])
  return changes
}

interface ConflictNoticeProps {
  readonly changes: readonly string[]
  readonly outcome: ApplyOutcome
  onReload(): void
  onKeep(): void
}

function ConflictNotice({ changes, outcome, onReload, onKeep }: ConflictNoticeProps) {
  return (
    <Notice tone="tone-amber">
      <span data-testid="yaml-changed">
        <b className="font-semibold">
          {outcome.state === 'conflict' ? 'Conflict' : 'Changed by someone else'}
        </b>
        {outcome.state === 'conflict'
          ? `: ${outcome.message}`
          : '. Your changes are based on an older version.'}
      </span>
      {changes.length > 0 && (
        <ul className="my-1 font-mono text-xs">
          {changes.map((change) => (
            <li key={change} className="wrap-anywhere">
              {change}
            </li>
          ))}
        </ul>
      )}
      <span className="mt-1.5 flex flex-wrap gap-1.5">
        <Button onClick={onKeep} data-testid="yaml-keep">
          Keep my changes
        </Button>
        <Button onClick={onReload} data-testid="yaml-reload">
          Use latest version
        </Button>
      </span>
      <span className="mt-1 block text-xs">
        If you keep your changes, the next Apply overwrites the fields above.
      </span>
    </Notice>
  )
}

function Notice({ tone, children }: { readonly tone: string; readonly children: ReactNode }) {
  return (
    <div role="status" className={`${tone} rounded-lg px-3 py-2 text-[13px] wrap-anywhere`}>
      {children}
    </div>
  )
}

import { type FormEvent, useMemo, useState } from 'react'
import { type BehaviorKey, behaviorKeys, parseBehavior } from '#engine/lab/calls/behavior'
import { Button } from '../../base/controls/button'
import { TextField } from '../../base/controls/fields'
import { behaviorOf } from '../../kinds/graph/behavior-edit'
import { idOf } from '../../kinds/graph/node-id'
import { graphOf } from '../../kinds/graph/source'
import { useSession } from '../../session/owners/contexts'
import type { BehaviorEdit } from '../../session/owners/features'
import { useValue } from '../../session/sources/hooks'
import { editorLinkOf } from '../../session/work/editor-link'
import { Hint } from '../parts'

const FIELDS: { readonly [key in BehaviorKey]: readonly [label: string, placeholder: string] } = {
  cpu: ['CPU time per request', 'such as 50ms'],
  delay: ['Wait per request', 'such as 200ms'],
  start: ['Time to start', 'such as 20s'],
  memory: ['Memory in use', 'such as 200Mi'],
  leak: ['Leak per request', 'such as 100Ki'],
  errors: ['Requests that fail', 'such as 20%'],
  timeout: ['Timeout of a call', 'such as 1s'],
  retries: ['Retries of a call', 'such as 2'],
  connections: ['Connections per database', 'such as 10'],
  health: ['Probes depend on', 'calls'],
  sigterm: ['On SIGTERM', 'exit, finish or ignore'],
}

const PRESETS: readonly (readonly [label: string, values: BehaviorEdit['values']])[] = [
  ['Heavy', { cpu: '50ms' }],
  ['Slow to start', { start: '30s' }],
  ['Leaks memory', { leak: '1Mi' }],
  ['Retries', { timeout: '1s', retries: '3' }],
  ['Health check needs its database', { health: 'calls' }],
]

/** Edits the behavior of the workload with the ID `id`. It starts from the editor's text. */
export default function BehaviorForm({ id }: { readonly id: string }) {
  const session = useSession()
  const live = useValue(useMemo(() => graphOf(session).objectOf(id), [session, id]))
  const draft = useValue(editorLinkOf(session).drafts).find(({ object }) => idOf(object) === id)
  const [edits, setEdits] = useState<BehaviorEdit['values']>({})
  const [showsAll, setShowsAll] = useState(false)
  const workload = draft?.object ?? live
  const text = (workload && behaviorOf(workload)) ?? ''
  const { entries, errors } = parseBehavior(text)
  const textOf = (key: BehaviorKey) => edits[key] ?? entries.get(key) ?? ''
  const parse = (key: BehaviorKey) => parseBehavior(textOf(key).trim() && `${key}=${textOf(key)}`)
  const changed = behaviorKeys.filter((key) => textOf(key) !== (entries.get(key) ?? ''))
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const invalid = event.currentTarget.querySelector<HTMLElement>('[aria-invalid=true]')
    if (invalid || changed.length === 0) return invalid?.focus()
    const values = Object.fromEntries(
      changed.map((key) => [key, parse(key).entries.get(key) ?? '']),
    )
    await session.page.editor.editAnnotation({ from: id, values })
    setEdits({})
  }
  const shown = behaviorKeys.filter((key) => showsAll || key in edits || entries.has(key))
  return (
    <form className="grid gap-2.5" data-testid="behavior-form" onSubmit={submit}>
      {live && text !== (behaviorOf(live) ?? '') && <Hint>These settings aren't applied yet.</Hint>}
      {errors[0] && (
        <p className="tone-amber rounded-lg px-2.5 py-1.5 text-[13px] wrap-anywhere">{errors[0]}</p>
      )}
      <div className="flex flex-wrap gap-1.5">
        {PRESETS.map(([label, values]) => {
          const keys = Object.keys(values) as BehaviorKey[]
          const isOn = keys.every(textOf)
          const next = isOn ? Object.fromEntries(keys.map((key) => [key, ''])) : values
          return (
            <Button key={label} aria-pressed={isOn} onClick={() => setEdits({ ...edits, ...next })}>
              {label}
            </Button>
          )
        })}
      </div>
      {shown.map((key) => (
        <TextField
          key={key}
          label={FIELDS[key][0]}
          hint={key}
          placeholder={FIELDS[key][1]}
          value={textOf(key)}
          error={parse(key).errors[0]}
          onChange={(value) => setEdits({ ...edits, [key]: value })}
        />
      ))}
      <div className="flex flex-wrap justify-between gap-1.5">
        <Button variant="quiet" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Hide empty settings' : 'Show all settings'}
        </Button>
        {changed.length > 0 && (
          <Button type="submit" variant="primary">
            Write to manifest
          </Button>
        )}
      </div>
    </form>
  )
}

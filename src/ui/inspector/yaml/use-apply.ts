import { useEffect, useRef, useState } from 'react'
import type { Status } from '../../../api/generated/meta-v1'
import type { KubeObject } from '../../../api/object'
import { notifyWritten } from '../../commands/api-changes'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { partsOfPath } from '../../session/object-path'
import { useSession } from '../../session/session'
import { type Draft, useDrafts } from './drafts'
import { bodyOf, kubectlName, refusalTexts } from './yaml-text'

export type Outcome =
  | { readonly state: 'ready' }
  | { readonly state: 'sending' }
  /** The API server returned 409 Conflict, because the object changed after it was read. */
  | { readonly state: 'conflict'; readonly message: string }
  | { readonly state: 'refused'; readonly texts: readonly string[] }

interface Apply {
  readonly outcome: Outcome
  send(draft: Draft): Promise<void>
  clear(): void
}

/**
 * Saves a YAML draft with a PUT that carries its base `resourceVersion`, so that a concurrent
 * change causes a conflict.
 */
export function useApply(path: string, key: string): Apply {
  const session = useSession()
  const [outcome, setOutcome] = useState<Outcome>({ state: 'ready' })
  const manifest = useRef<ManifestClient>(undefined)
  useEffect(() => () => manifest.current?.close(), [])
  const send = async ({ text, base }: Draft) => {
    setOutcome({ state: 'sending' })
    manifest.current ??= new ManifestClient()
    const { documents, faults } = await manifest.current.parse(text)
    const texts = faults.map(({ message, range }) =>
      range ? `Line ${range.startLine}: ${message}` : message,
    )
    const edited = documents[0]?.value
    if (texts.length > 0 || !edited || documents.length > 1) {
      const many = 'Enter exactly one object.'
      setOutcome({ state: 'refused', texts: texts.length > 0 ? texts : [many] })
      return
    }
    const answer = await session.engine.transport.send<KubeObject>({
      method: 'PUT',
      path,
      body: bodyOf(edited, base),
    })
    if (answer.status === 200 || answer.status === 201) {
      const object = answer.body as KubeObject
      useDrafts.getState().drop(key)
      setOutcome({ state: 'ready' })
      const name = kubectlName({ ...base, ...object }, partsOfPath(path)?.group ?? '')
      const undoes = `restore ${name}`
      const changes = [{ name, before: { ...object, ...base }, after: { ...base, ...object } }]
      notifyWritten(session, { text: `${name} edited`, undoes, changes })
      return
    }
    const status = answer.body as Status | undefined
    const [message = ''] = refusalTexts(status, answer.status)
    if (answer.status === 409) setOutcome({ state: 'conflict', message })
    else setOutcome({ state: 'refused', texts: refusalTexts(status, answer.status) })
  }
  return { outcome, send, clear: () => setOutcome({ state: 'ready' }) }
}

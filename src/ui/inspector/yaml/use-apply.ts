import { useEffect, useRef, useState } from 'react'
import type { Status } from '#engine/api/generated/meta-v1'
import type { KubeObject } from '#engine/api/object'
import { notifyApiWrite } from '../../commands/api-changes'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { APPLY_QUESTION, confirmDataLoss } from '../../commands/objects/confirm-data-loss'
import { declinedResponse, sendAsUser } from '../../commands/requests'
import { DATA_IS_GONE } from '../../commands/undo-history'
import { partsOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { timeOf } from '../../session/owners/session'
import { draftsStore, type YamlDraft } from './drafts'
import { errorMessagesOf, kubectlName, updateBody } from './yaml-text'

export type ApplyOutcome =
  | { readonly state: 'ready' }
  | { readonly state: 'sending' }
  /** The API server returned 409 Conflict, because the object changed after it was read. */
  | { readonly state: 'conflict'; readonly message: string }
  | { readonly state: 'refused'; readonly errors: readonly string[] }

interface Apply {
  readonly outcome: ApplyOutcome
  send(draft: YamlDraft): Promise<void>
  clear(): void
}

/**
 * Saves a YAML draft with a PUT that carries its base `resourceVersion`, so that a concurrent
 * change causes a conflict.
 */
export function useApply(path: string, key: string): Apply {
  const session = useSession()
  const [outcome, setOutcome] = useState<ApplyOutcome>({ state: 'ready' })
  const client = useRef<ManifestClient>(undefined)
  useEffect(() => () => client.current?.close(), [])
  const send = async ({ text, base }: YamlDraft) => {
    setOutcome({ state: 'sending' })
    client.current ??= new ManifestClient()
    const { documents, errors: faults } = await client.current.parse(text)
    const errors = faults.map(({ message, range }) =>
      range ? `Line ${range.startLine}: ${message}` : message,
    )
    const edited = documents[0]?.value
    if (errors.length > 0 || !edited || documents.length > 1) {
      const notOneObject = 'Enter exactly one object.'
      setOutcome({ state: 'refused', errors: errors.length > 0 ? errors : [notOneObject] })
      return
    }
    const request = { method: 'PUT', path, body: updateBody(edited, base) } as const
    const written = {
      ...edited,
      apiVersion: base.apiVersion,
      kind: base.kind,
      metadata: base.metadata,
    }
    const consent = await confirmDataLoss(session, { written: [written] }, APPLY_QUESTION)
    if (consent === 'declined') return setOutcome({ state: 'ready' })
    const startedAt = timeOf(session)
    const response = await sendAsUser<KubeObject>(session, request, base)
    if (response === declinedResponse) return setOutcome({ state: 'ready' })
    if (response.status === 200 || response.status === 201) {
      const object = response.body as KubeObject
      const { drafts, save, discard } = draftsStore(session).getState()
      // The user may have typed on while the request was on its way.
      const latestText = drafts[key]?.text ?? text
      if (latestText === text) discard(key)
      else save(key, { text: latestText, base: { ...base, ...object } })
      setOutcome({ state: 'ready' })
      const name = kubectlName({ ...base, ...object }, partsOfPath(path)?.group ?? '')
      const undoes = `restore ${name}`
      const changes = [{ name, before: { ...object, ...base }, after: { ...base, ...object } }]
      const whyFinal = consent === 'confirmed' ? DATA_IS_GONE : undefined
      notifyApiWrite(session, { text: `${name} edited`, undoes, changes, startedAt, whyFinal })
      return
    }
    const status = response.body as Status | undefined
    const [message = ''] = errorMessagesOf(status, response.status)
    if (response.status === 409) setOutcome({ state: 'conflict', message })
    else setOutcome({ state: 'refused', errors: errorMessagesOf(status, response.status) })
  }
  return { outcome, send, clear: () => setOutcome({ state: 'ready' }) }
}

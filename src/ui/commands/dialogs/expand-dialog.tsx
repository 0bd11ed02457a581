import { useState } from 'react'
import type { PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import {
  addQuantity,
  compareQuantity,
  formatQuantity,
  mustQuantity,
  parseQuantity,
} from '#engine/api/machinery/quantity'
import { TextField } from '../../base/controls/fields'
import { namespaceSuffix } from '../../session/objects/listed-objects'
import { pathOf, subjectOf } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { type Session, timeOf } from '../../session/owners/session'
import { inNamespace, kubectl } from '../kubectl'
import { notifyDone } from '../undo-history'
import { PromptDialog } from './prompt-dialog'

/** Asks for a claim's new size, and suggests twice the present one. */
export function ExpandDialog({ claim }: { readonly claim: PersistentVolumeClaim }) {
  const session = useSession()
  const present = mustQuantity(claim.spec.resources?.requests?.storage ?? 0)
  const [size, setSize] = useState(formatQuantity(addQuantity(present, present)))
  const parsed = parseQuantity(size.trim())
  const isLarger = parsed.ok && compareQuantity(parsed.quantity, present) > 0
  return (
    <PromptDialog
      title={`Expand claim ${claim.metadata.name}${namespaceSuffix(session.cluster, pathOf(claim))}`}
      submitLabel="Expand"
      disabled={!isLarger}
      onSubmit={() => void expandClaim(session, claim, size.trim())}
    >
      <TextField
        label="Size"
        hint="2Gi, 500Mi"
        autoFocus
        value={size}
        error={isLarger ? undefined : `Enter a size larger than ${formatQuantity(present)}.`}
        onChange={setSize}
      />
      <p className="mt-3 text-sm text-muted">The files are kept. A disk can't shrink again.</p>
    </PromptDialog>
  )
}

async function expandClaim(session: Session, claim: PersistentVolumeClaim, storage: string) {
  const { name, namespace = 'default' } = claim.metadata
  const patch = JSON.stringify({ spec: { resources: { requests: { storage } } } })
  const before = timeOf(session)
  const args = ['patch', 'pvc', name, ...inNamespace(namespace), '-p', patch]
  if (!(await kubectl(session, args))) return
  notifyDone(session, {
    text: `persistentvolumeclaim/${name} patched`,
    subject: subjectOf(claim),
    final: { why: "A disk can't shrink.", before },
  })
}

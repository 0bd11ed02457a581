import { ExternalLink } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { CopyPlan } from '#engine/import-export/copy/plan'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { randomUuid } from '../../base/random-uuid'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { notify, openDialog } from '../../session/view/ui-state'
import { messageOf } from '../transfer-client'
import { CopyForm, type SourceReader } from './copy-form'
import { handoffUrl, offerCopy } from './handoff'
import { ClusterReader, type ReadProgress } from './read-cluster'

/** The namespaces of `--namespace`, or else those in which the page could list something. */
function knownNamespaces({ attachment, cluster }: Session): readonly string[] {
  if (attachment?.namespaces.length) return attachment.namespaces
  const listed = Object.values(cluster.access.get()).flatMap((access) =>
    access.state === 'partial' ? access.namespaces : [],
  )
  return [...new Set([attachment?.defaultNamespace ?? 'default', ...listed])]
}

function clusterReader(session: Session): SourceReader {
  return async ({ client, signal, onProgress }) => {
    const reader = new ClusterReader(session.engine.transport, {
      namespaces: knownNamespaces(session),
      signal,
      // If the worker has failed, the form's next call reports it.
      onObjects: (objects) => void client.call('add', objects).catch(() => undefined),
      onProgress: (progress) =>
        onProgress({ label: labelOf(progress), fraction: progress.fraction }),
    })
    await reader.list().catch((error) => {
      throw new Error(`Couldn't read the cluster: ${messageOf(error)}`)
    })
    return (namespaces) => reader.readSecrets(namespaces)
  }
}

function labelOf({ objects, retrySeconds }: ReadProgress): string {
  if (retrySeconds) return `The API server is busy. Retrying in ${retrySeconds} s…`
  return `Reading objects: ${objects.toLocaleString('en-US')}`
}

const close = (page: Page) => openDialog(page, undefined)

/** The dialog that copies the attached cluster into a simulator in a new tab. */
export default function ClusterCopyDialog() {
  const page = usePage()
  const session = useSession()
  const context = session.attachment?.context ?? ''
  const [read, setRead] = useState(() => clusterReader(session))
  return (
    <DialogFrame title="Copy into the simulator" wide onClose={() => close(page)}>
      <div className="grid gap-4 text-sm" data-testid="copy-dialog">
        <p className="text-muted wrap-anywhere">
          A simulated copy of <strong>{context}</strong> opens in a new tab. Nothing that you do
          there affects the real cluster.
        </p>
        <CopyForm read={read} renderStart={(plan) => <OpenLink plan={plan} source={context} />}>
          <Button onClick={() => close(page)}>Cancel</Button>
          <Button
            className="ml-auto"
            title="Reads the cluster again"
            onClick={() => setRead(() => clusterReader(session))}
          >
            Refresh
          </Button>
        </CopyForm>
      </div>
    </DialogFrame>
  )
}

/** A link rather than `window.open`, which a popup blocker could stop. */
function OpenLink({ plan, source }: { readonly plan: CopyPlan | undefined; source: string }) {
  const page = usePage()
  const [id] = useState(randomUuid)
  useEffect(() => {
    const onSent = () => {
      close(page)
      notify(page, 'The copy opened in a new tab', 'good')
    }
    return plan && offerCopy(id, { plan, source }, onSent)
  }, [id, plan, source])
  const label = (
    <>
      <ExternalLink size={15} aria-hidden /> Open copy
    </>
  )
  return plan ? (
    <a
      href={handoffUrl(id)}
      target="_blank"
      rel="noopener noreferrer"
      className="btn btn-primary"
      data-testid="copy-start"
    >
      {label}
    </a>
  ) : (
    <Button variant="primary" disabled>
      {label}
    </Button>
  )
}

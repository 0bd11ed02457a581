import './banner.css'
import {
  CircleAlert,
  EyeOff,
  FileInput,
  LoaderCircle,
  Lock,
  Pencil,
  Server,
  TriangleAlert,
} from 'lucide-react'
import { Suspense, useState } from 'react'
import { Button } from '../../base/controls/button'
import { lazyComponent } from '../../base/loading/lazy-component'
import { clockText } from '../../base/time'
import { formatCount } from '../../base/words'
import type { AttachedSession } from '../../session/attached/session'
import type { AccessByKind } from '../../session/objects/kind-access'
import { usePage } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { openDialog } from '../../session/view/ui-state'
import {
  blindSpotsSummary,
  connectionProblem,
  findBlindSpots,
  visibleNamespaces,
} from './banner-text'

const AccessDialog = lazyComponent(() => import('./access-dialog'))

/** More namespaces than this are counted instead of named. The tooltip names them all. */
const NAMED_NAMESPACES_MAX = 3

interface Props {
  readonly session: AttachedSession
}

/** The bar above the page that names the real cluster, in every mode and at every width. */
export function Banner({ session }: Props) {
  const page = usePage()
  const { attachment, cluster } = session
  const { context, server, allowsWrites } = attachment
  const access = useValue(cluster.access)
  const namespaces = visibleNamespaces(attachment, access)
  const ModeIcon = allowsWrites ? Pencil : Lock
  return (
    <section aria-label="Real cluster" className="enlarged shrink-0" data-testid="attach-banner">
      <div className="attach-banner" data-writes={allowsWrites}>
        <p className="attach-context">
          <Server size={15} aria-hidden className="shrink-0" />
          <span className="shrink-0">Real cluster</span>{' '}
          <strong title="The kubeconfig context" data-testid="attach-context">
            {context}
          </strong>
        </p>
        <p className="chip attach-mode" data-testid="attach-mode">
          <ModeIcon size={13} aria-hidden /> {allowsWrites ? 'Writes allowed' : 'Read-only'}
        </p>
        <p className="attach-details" title={`${server} ${namespaces.join(', ')}`}>
          {namespaces.length > 0 && `${namespacesText(namespaces)} · `}
          {server}
        </p>
        <Loading session={session} access={access} />
        <AccessButton access={access} namespaces={namespaces} />
        <Button
          className="attach-copy"
          aria-haspopup="dialog"
          data-testid="copy-open"
          onClick={() => openDialog(page, 'copy')}
        >
          <FileInput size={13} aria-hidden /> Copy into the simulator…
        </Button>
      </div>
      <Problem session={session} />
    </section>
  )
}

function namespacesText(namespaces: readonly string[]): string {
  if (namespaces.length > NAMED_NAMESPACES_MAX) return formatCount(namespaces.length, 'namespace')
  return `${namespaces.length === 1 ? 'Namespace' : 'Namespaces'} ${namespaces.join(', ')}`
}

function Loading({ session, access }: Props & { readonly access: AccessByKind }) {
  const isLive = useValue(session.connection.health).state === 'live'
  const isLoading = Object.values(access).some(({ state }) => state === 'loading')
  if (!isLive || !isLoading) return null
  return (
    <p className="flex items-center gap-1" data-testid="attach-loading">
      <LoaderCircle size={13} aria-hidden /> Loading objects…
    </p>
  )
}

interface AccessButtonProps {
  readonly access: AccessByKind
  readonly namespaces: readonly string[]
}

function AccessButton({ access, namespaces }: AccessButtonProps) {
  const [isOpen, setIsOpen] = useState(false)
  const blindSpots = findBlindSpots(access, namespaces)
  if (blindSpots.length === 0) return null
  return (
    <>
      <Button aria-haspopup="dialog" data-testid="attach-access" onClick={() => setIsOpen(true)}>
        <EyeOff size={13} aria-hidden /> {blindSpotsSummary(blindSpots)}
      </Button>
      <Suspense>
        {isOpen && <AccessDialog blindSpots={blindSpots} onClose={() => setIsOpen(false)} />}
      </Suspense>
    </>
  )
}

/** The live region stays mounted, so that screen readers announce a problem when it appears. */
function Problem({ session: { connection } }: Props) {
  const health = useValue(connection.health)
  const problem = connectionProblem(health, (ms) => clockText(ms * 1000, 0))
  const Icon = problem?.tone === 'amber' ? TriangleAlert : CircleAlert
  return (
    <div role="alert" data-testid="attach-health" data-state={health.state}>
      {problem && (
        <div className={`attach-problem tone-${problem.tone}`}>
          <Icon size={15} aria-hidden className="shrink-0" />
          <p className="line-clamp-3 min-w-0 flex-1 wrap-anywhere" title={problem.message}>
            <strong className="font-semibold">{problem.title}</strong> {problem.consequence}{' '}
            <span className="font-mono text-xs">{problem.message}</span>
          </p>
          {['lost', 'intercepted', 'unauthorized'].includes(health.state) && (
            <Button onClick={connection.retry}>Retry</Button>
          )}
        </div>
      )}
    </div>
  )
}

import { Suspense, useEffect } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { useCapability } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { dialogStore } from '../session/view/ui-state'
import { COPY_FRAGMENT_PREFIX, copyBuildStore } from './copy/copy-state'

const ExportDialog = lazyComponent(() => import('./export/export-dialog'))
const ClusterCopyDialog = lazyComponent(() => import('./copy/cluster-dialog'))
const FileCopyDialog = lazyComponent(() => import('./copy/file-dialog'))
const BuildDialog = lazyComponent(() => import('./copy/build-dialog'))
const ReportDialog = lazyComponent(() => import('./copy/report-dialog'))

/** The dialogs of Export and of Copy. Each is loaded when it opens. */
export function TransferDialogs() {
  const session = useSession()
  const dialog = dialogStore.use((state) => state.dialog)
  const request = copyBuildStore.use((state) => state.request)
  const isSimulator = useCapability('runs')
  useEffect(() => {
    const { hash, pathname, search } = location
    if (!isSimulator || !hash.startsWith(COPY_FRAGMENT_PREFIX)) return
    // Remove the fragment, so that a reload resumes the copy.
    history.replaceState(history.state, '', pathname + search)
    copyBuildStore(session).setState({
      request: { handoffId: hash.slice(COPY_FRAGMENT_PREFIX.length) },
    })
  }, [session, isSimulator])
  return (
    <Suspense>
      {dialog === 'export' && <ExportDialog />}
      {dialog === 'copy' && (isSimulator ? <FileCopyDialog /> : <ClusterCopyDialog />)}
      {dialog === 'copy-report' && <ReportDialog />}
      {request && <BuildDialog request={request} />}
    </Suspense>
  )
}
